using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using Aspire.Hosting.ApplicationModel;

namespace EndToEnd.Tests.Streaming;

/// <summary>Tests that playback continues while parts of the platform are unavailable.</summary>
public sealed class Availability(Platform platform)
{
    private const int Players = 8;

    [Fact]
    [Trait("Category", "Long")]
    public async Task With_a_replica_killed_every_later_request_succeeds_and_those_in_flight_resume()
    {
        var video = await platform.NewReadyAsync(await Library.NoisyClipAsync());
        await GatewayCachesAsync(false);
        try
        {
            var url = (await SegmentsAsync(video))[0];
            var (whole, tag) = await WholeAsync(url);
            Assert.True(whole.Length > 500_000, $"{whole.Length} bytes do not stay in flight");

            using var served = await platform.Http.GetAsync(url, Ct);
            var replica = served.Headers.GetValues("X-Served-By").Single().Split('/')[0]; // all requests for a track go to this one
            TaskCompletionSource killed = new(TaskCreationOptions.RunContinuationsAsynchronously);
            var inFlight = Enumerable.Range(0, Players).Select(_ => ReadOverAsync(url, tag, killed.Task)).ToList();
            var victim = platform.Pid(replica);
            Process.GetProcessById(victim).Kill();
            killed.SetResult();

            // These requests continue until the replica is back.
            var back = platform.HealthyAgainAsync(replica, victim);
            var later = Enumerable
                .Range(0, Players)
                .Select(async _ =>
                {
                    var requests = 0;
                    do
                    {
                        Assert.Equal(whole, (await WholeAsync(url)).Bytes);
                        requests++;
                    } while (!back.IsCompleted);
                    return requests;
                });
            Assert.All(await Task.WhenAll(later), requests => Assert.True(requests > 0));
            await back;
            foreach (var bytes in await Task.WhenAll(inFlight))
            {
                Assert.Equal(whole, bytes);
            }
        }
        finally
        {
            await GatewayCachesAsync(true);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Category", "Long")]
    public async Task With_Postgres_and_S3_stopped_a_video_that_was_played_plays_on(bool gatewayCaches)
    {
        var video = await platform.NewReadyAsync(await Library.ShortClipAsync());
        var unplayed = (await SegmentsAsync(await platform.NewReadyAsync(await Library.ShortClipAsync())))[^1];
        await GatewayCachesAsync(gatewayCaches);
        // Several rounds, because playlists come from either replica.
        List<byte[]> played = [];
        for (var round = 0; round < 4; round++)
        {
            played = await PlayAsync(video);
        }

        foreach (var store in (string[])["minio", "postgres"])
        {
            await platform.CommandAsync(store, KnownResourceCommands.StopCommand);
        }

        try
        {
            for (var round = 0; round < 4; round++)
            {
                // A segment that no replica has cached is refused. This must not affect the cached ones.
                using var refused = await platform.Http.GetAsync(unplayed, Ct);
                Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
                Assert.Equal(played, await PlayAsync(video));
            }
        }
        finally
        {
            foreach (var store in (string[])["postgres", "minio"])
            {
                await platform.CommandAsync(store, KnownResourceCommands.StartCommand);
                await platform.HealthyAsync(store);
            }

            platform.Store.Database.Source.Clear(); // its pooled connections are broken
            await GatewayCachesAsync(true);
        }
    }

    private async Task GatewayCachesAsync(bool caches)
    {
        if (platform.GatewayCaches != caches)
        {
            platform.GatewayCaches = caches;
            await platform.RestartAsync("gateway");
        }
    }

    /// <summary>Loads everything that a player of the first rendition requests, in order.</summary>
    private async Task<List<byte[]>> PlayAsync(Guid video)
    {
        List<byte[]> played = [await platform.Http.GetByteArrayAsync($"/stream/{video}/manifest", Ct)];
        foreach (var segment in await SegmentsAsync(video))
        {
            played.Add((await WholeAsync(segment)).Bytes);
        }

        return played;
    }

    private async Task<List<Uri>> SegmentsAsync(Guid video)
    {
        Uri media = new(platform.Http.BaseAddress!, (await platform.Http.PathsAsync(video)).Media);
        return
        [
            .. (await platform.Http.GetStringAsync(media, Ct))
                .Split('\n')
                .Where(line => line is [not '#', ..])
                .Select(line => new Uri(media, line)),
        ];
    }

    private async Task<(byte[] Bytes, EntityTagHeaderValue Tag)> WholeAsync(Uri url)
    {
        using var answer = await platform.Http.GetAsync(url, Ct);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return (await answer.Content.ReadAsByteArrayAsync(Ct), answer.Headers.ETag!);
    }

    /// <summary>Reads on after the kill. If the connection broke, a Range request continues from there.</summary>
    private async Task<byte[]> ReadOverAsync(Uri url, EntityTagHeaderValue tag, Task killed)
    {
        using MemoryStream read = new();
        var buffer = new byte[16 << 10];
        long? length = null;
        while (length is null || read.Length < length)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, url)
            {
                Headers = { IfRange = new(tag), Range = new(read.Length, null) },
            };
            try
            {
                using var answer = await platform.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Ct);
                Assert.Equal(HttpStatusCode.PartialContent, answer.StatusCode);
                length = answer.Content.Headers.ContentRange!.Length;
                await using var body = await answer.Content.ReadAsStreamAsync(Ct);
                while (await body.ReadAsync(buffer, Ct) is var bytes and not 0)
                {
                    read.Write(buffer, 0, bytes);
                    await killed;
                }
            }
            catch (Exception broken) when (broken is HttpRequestException or IOException && killed.IsCompleted)
            {
                // The replica was killed during this request.
            }
        }

        return read.ToArray();
    }
}
