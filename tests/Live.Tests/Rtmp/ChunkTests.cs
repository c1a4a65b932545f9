using System.Buffers;
using Live.Ingest.Rtmp;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

public sealed class ChunkTests
{
    private const int Limit = 8192;

    private readonly Random _random = RunOrder.NewRandom();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Interleaved_messages_are_read_whole_wherever_the_input_is_cut(bool repeatsExtendedTime)
    {
        for (var round = Amount.Of(200, 5000); round > 0; round--)
        {
            var (messages, bytes) = Interleave(new() { RepeatsExtendedTime = repeatsExtendedTime });
            AssertSame(messages, Read(bytes));
        }
    }

    [Fact]
    public void Written_messages_are_read_back()
    {
        RtmpMessage[] messages =
        [
            .. ServerMessages.Settings,
            .. from timestamp in (uint[])[0, 0xFFFFFE, 0xFFFFFF, 0x1000000, uint.MaxValue, 5]
            from length in (int[])[0, 1, 4095, 4096, 4097, 8192]
            select Video(timestamp, "", length),
        ];
        ArrayBufferWriter<byte> output = new();
        Array.ForEach(messages, message => RtmpWriter.Write(output, message));
        AssertSame(messages, Read(output.WrittenSpan.ToArray()));
    }

    [Fact]
    public void Damaged_input_is_refused_or_read_within_the_limit()
    {
        var (rounds, refused) = (Amount.Of(2000, 100_000), 0);
        for (var round = 0; round < rounds; round++)
        {
            try
            {
                Assert.All(Read(Damage(Interleave(new()).Bytes, _random)), message => Assert.InRange(message.Body.Length, 0, Limit));
            }
            catch (InvalidDataException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, 1, rounds - 1);
    }

    [Fact]
    public void A_header_without_fields_repeats_the_last_delta() =>
        AssertSame(
            [Video(1000, "AA", 0), Video(1020, "BB", 0), Video(1040, "CC", 0)],
            Read(Hex("03 0003E8 000001 09 01000000 AA  83 000014 BB  C3 CC"))
        );

    [Fact]
    public void An_aborted_message_frees_its_chunk_stream_and_its_memory()
    {
        Chunker chunker = new();
        var abort = Control(RtmpType.Abort, 4);
        var aborted = Enumerable.Range(0, 3).SelectMany(_ => chunker.Cut(Video(0, "", Limit), 4).First().Concat(chunker.Join(abort)));
        AssertSame([abort, abort, abort, Video(40)], Read([.. aborted.ToArray(), .. chunker.Join(Video(40))]));
    }

    [Theory]
    [InlineData("04 000000 002001 09 01000000", "A message has 8193 bytes")]
    [InlineData("44 000000 002000 09 AA  45 000000 002000 09 AA  46 000000 000001 09", "Unfinished messages have 16385 bytes")]
    [InlineData("44 000000 000002 09 AA  44 000000 000001 09", "A message begins before")]
    [InlineData("C2 00 C2 00 C2 00 C2 00", "The chunk size is 0")]
    [InlineData("C2 FF C2 FF C2 FF C2 FF", "The chunk size is -1")]
    [InlineData("42 000000 000001 01 AA", "A SetChunkSize message has 1 bytes")]
    public void Invalid_chunks_are_refused(string chunksOfOneByte, string reason)
    {
        byte[] bytes = [.. new Chunker().Join(Control(RtmpType.SetChunkSize, 1)), .. Hex(chunksOfOneByte)];
        Assert.StartsWith(reason, Assert.Throws<InvalidDataException>(() => Read(bytes)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_number_of_chunk_streams_is_limited()
    {
        Assert.Equal(RtmpReader.MaxChunkStreams, Read(OnStreams(RtmpReader.MaxChunkStreams)).Count);
        var refusal = Assert.Throws<InvalidDataException>(() => Read(OnStreams(RtmpReader.MaxChunkStreams + 1)));
        Assert.Equal("The client uses more than 64 chunk streams.", refusal.Message);

        static byte[] OnStreams(int count) => [.. Enumerable.Range(300, count).SelectMany(id => new Chunker().Cut(Video(0), id).Single())];
    }

    /// <returns>Random messages in the order in which they end, and their chunks.</returns>
    private (List<RtmpMessage> Messages, byte[] Bytes) Interleave(Chunker chunker)
    {
        List<RtmpMessage> messages = [Control(RtmpType.SetChunkSize, Pick(4u, 50u, 128u, (uint)int.MaxValue))];
        List<byte> bytes = [.. chunker.Join(messages)];
        Dictionary<int, (RtmpMessage Message, Queue<byte[]> Chunks)> streams = [];
        while (messages.Count < 20)
        {
            var id = Pick(3, 63, 64, 319, 320, 65599);
            if (!streams.TryGetValue(id, out var stream) || stream.Chunks.Count == 0)
            {
                var timestamp = stream.Message.Timestamp + (uint)Pick(0, 40, 40, 40, -8000, 0xFFFFFE, 0xFFFFFF, int.MaxValue);
                var next = Video(timestamp, "", Pick(0, 8, 8, 8, 128, 260)) with { StreamId = Pick(1u, 1u, 1u, 2u) };
                streams[id] = stream = (next, new(chunker.Cut(next, id)));
            }

            bytes.AddRange(stream.Chunks.Dequeue());
            if (stream.Chunks.Count == 0)
            {
                messages.Add(stream.Message);
            }
        }

        return (messages, [.. bytes]);
    }

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    private List<RtmpMessage> Read(byte[] bytes)
    {
        RtmpReader reader = new(Limit);
        List<RtmpMessage> messages = [];
        for (var (start, end) = (0, 0); end < bytes.Length; )
        {
            end = Math.Min(bytes.Length, end + Pick(1, 1, 3, 17, 200));
            ReadOnlySequence<byte> input = new(bytes, start, end - start);
            while (reader.Read(ref input) is { } message)
            {
                messages.Add(message);
            }

            Assert.True(input.Length < 18, "More than a part of a header was left in the connection's buffer.");
            start = end - (int)input.Length;
        }

        return messages;
    }
}
