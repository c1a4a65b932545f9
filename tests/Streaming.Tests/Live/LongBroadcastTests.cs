using System.Globalization;
using System.Net;
using Lifecycle.Store.Live;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using VideoPlatform.Data;

namespace Streaming.Tests.Live;

/// <summary>A long broadcast, written as fast as possible. Viewers can seek in a sliding window, and afterwards in all of it.</summary>
public sealed class LongBroadcastTests(LiveStack stack) : IClassFixture<LiveStack>
{
    private const int WindowSeconds = 10;

    [Theory]
    [InlineData(10, Traits = ["Category", "Thorough"])]
    [InlineData(70, Traits = ["Category", "Long"])]
    [InlineData(12 * 60, Traits = ["Category", "Soak"])]
    public async Task Playlists_stay_as_large_as_the_window_and_the_replay_has_the_whole_length(int minutes)
    {
        ObjectStore objects = stack.Store.Get<ObjectStore>();
        LiveStreamCleanup cleanup = new(
            stack.Store.Database,
            objects,
            Options.Create(new StreamOptions { DvrSeconds = WindowSeconds }),
            NullLogger<LiveStreamCleanup>.Instance
        );
        var broadcast = await stack.BeginAsync();
        Random random = new(1);
        var (last, checks) = (-1L, 0);
        for (var second = 0; second < minutes * 60; second += 2)
        {
            if (second % 1800 == 0)
            {
                await broadcast.ConnectAsync(away: 3, "240p", "audio"); // the input reconnects every half hour
            }

            // Other segments are rows without objects, because a store handles only 200 PUTs per second.
            var isSeen = second % 240 >= 200;
            Encoded[] segments = [new("240p", isSeen ? [1, 2, 3] : []), new("audio", isSeen ? [4, 5] : [])];
            await broadcast.AddAsync(segments);
            if (second % 240 != 238)
            {
                continue;
            }

            await cleanup.PassAsync(Ct);
            checks++;
            var playlist = await TextAsync(broadcast, "manifest/240p");
            var sequence = long.Parse(playlist.Split("#EXT-X-MEDIA-SEQUENCE:")[1].Split('\n')[0], CultureInfo.InvariantCulture);
            Assert.True(sequence > last);
            last = sequence;
            Assert.InRange(playlist.Length, 100, 900);
            var listed = playlist.Split('\n').Where(line => line.EndsWith(".m4s", StringComparison.Ordinal)).ToList();
            Assert.Equal(WindowSeconds / 2, listed.Count);
            var wanted = listed[random.Next(listed.Count)].Replace("../", "", StringComparison.Ordinal);
            Assert.Equal(
                [1, 2, 3],
                await stack.Replica.Client.GetByteArrayAsync(new Uri($"{broadcast.Path}/{wanted}", UriKind.Relative), Ct)
            );

            // Players on an older playlist can still load earlier segments.
            using var older = await stack.Replica.Client.GetAsync(
                new Uri($"{broadcast.Path}/segment/v{broadcast.Generation}-240p-{sequence - 4:00000}.m4s", UriKind.Relative),
                Ct
            );
            Assert.Equal(HttpStatusCode.OK, older.StatusCode);
        }

        Assert.Equal(minutes / 4, checks);
        await broadcast.EndAsync();
        Assert.Contains("manifest/replay-240p", await TextAsync(broadcast, "manifest"), StringComparison.Ordinal);
        Assert.Equal(minutes * 30, (await TextAsync(broadcast, "manifest/replay-240p")).AsSpan().Count("#EXTINF"));
        Assert.Equal(HttpStatusCode.OK, await stack.Replica.StatusAsync($"{broadcast.Path}/segment/v1-240p-00100.m4s"));
    }

    private Task<string> TextAsync(Broadcast broadcast, string name) =>
        stack.Replica.Client.GetStringAsync(new Uri($"{broadcast.Path}/{name}", UriKind.Relative), Ct);
}
