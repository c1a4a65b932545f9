using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.Time.Testing;
using Storage.Protocol;
using Storage.Protocol.Chunks;

namespace Storage.Tests.Chunks;

/// <summary>One request to a node that sends a byte at a time, on a clock that only its pauses advance.</summary>
public sealed class ChunkFetchTests
{
    private static readonly byte[] _chunk = Sample.Bytes(20);

    private readonly FakeTimeProvider _time = new();
    private readonly RecentDurations _recent = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private readonly List<TransferSample> _samples = [];

    [Fact]
    public async Task A_node_that_keeps_sending_has_thirty_seconds()
    {
        Assert.Equal(_chunk, await FetchAsync(_chunk, pauseMilliseconds: 1500));

        Assert.Empty(_failures);
        Assert.Equal(new TransferSample("http://node", TimeSpan.FromSeconds(30), 20, true), Assert.Single(_samples));
    }

    [Theory]
    [InlineData(1900, 16, "16 bytes of 20, then the request timed out")]
    [InlineData(2000, 0, "no data for 2 s")]
    public async Task A_node_that_is_slower_is_given_up(int pauseMilliseconds, int bytes, string reason)
    {
        Assert.Null(await FetchAsync(_chunk, pauseMilliseconds));

        Assert.Equal([$"http://node: {reason}"], _failures);
        Assert.Equal([(bytes, false)], _samples.Select(sample => (sample.Bytes, sample.Succeeded)));
    }

    [Fact]
    public async Task Each_wrong_answer_has_its_own_reason()
    {
        Assert.Null(await FetchAsync(_chunk, status: HttpStatusCode.PartialContent));
        Assert.Null(await FetchAsync(_chunk, declared: 21));
        Assert.Null(await FetchAsync(_chunk[..5]));
        Assert.Null(await FetchAsync([.. _chunk, 0]));
        Assert.Null(await FetchAsync(new byte[20]));

        Assert.Equal(
            [
                "http://node: status 206",
                "http://node: 21 bytes instead of 20",
                "http://node: 5 bytes of 20, then the connection was closed",
                "http://node: more than 20 bytes",
                "http://node: wrong checksum",
            ],
            _failures
        );
    }

    [Fact]
    public async Task Finished_reads_and_slow_cancelled_ones_set_the_time_of_the_hedge()
    {
        for (var i = 0; i < 20; i++)
        {
            await FetchAsync(_chunk, pauseMilliseconds: 2);
        }

        Assert.Equal(TimeSpan.FromMilliseconds(40), _recent.HedgeAfter());

        for (var i = 0; i < 2; i++)
        {
            using CancellationTokenSource outrun = new(TimeSpan.FromMilliseconds(300), _time);
            Assert.Null(await FetchAsync(_chunk, pauseMilliseconds: 100, ct: outrun.Token));
        }

        Assert.Equal(TimeSpan.FromMilliseconds(300), _recent.HedgeAfter());
        Assert.Empty(_failures);
    }

    private async Task<byte[]?> FetchAsync(
        byte[] sent,
        int pauseMilliseconds = 0,
        HttpStatusCode status = HttpStatusCode.OK,
        long? declared = null,
        CancellationToken ct = default
    )
    {
        await using Trickle body = new(sent, () => _time.Advance(TimeSpan.FromMilliseconds(pauseMilliseconds)));
        using HttpClient http = new(new StreamingNode(body, status, declared));
        Wanted wanted = new("http://node", Sample.ChunkId, _chunk.Length, Checksum.HexOf(_chunk));
        return await new ChunkFetch(http, _time, _samples.Add).GetAsync(wanted, _recent, _failures, ct);
    }

    private sealed class Trickle(byte[] bytes, Action pause) : MemoryStream(bytes)
    {
        public override bool CanSeek => false; // otherwise the response would declare the length

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (Position < Length)
            {
                pause();
            }

            return base.ReadAsync(buffer[..1], cancellationToken);
        }
    }
}
