using EndToEnd.Tests.Live;
using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class LowLatencyPlaybackTests(Platform platform)
{
    [Fact]
    public async Task Parts_play_without_an_error_while_a_replica_is_killed_and_ffmpeg_plays_whole_segments()
    {
        using var account = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, account, metadata: new { latency = "low" });
        await using var visitor = await Visitor.OpenAsync(platform);
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        await stream.StatusAsync("LIVE", Timely.Within(60));
        await visitor.Page.GotoAsync($"/live/{stream.Id}");
        await visitor.VideoAsync("!video.paused && video.played.length");
        var player = visitor.Page.Locator("hls-video");
        await player.EvaluateAsync(
            """
            video => {
              Object.assign(window, { parts: 0, failures: [] });
              video.currentTime = video.api.liveSyncPosition;
              video.api.on('hlsFragBuffered', (_, loaded) => parts += loaded.part ? 1 : 0);
              video.api.on('hlsError', (_, { fatal, details }) => (fatal || /LoadError|Parsing/.test(details)) && failures.push(details));
            }
            """
        );
        await visitor.VideoAsync("parts > 20");

        await platform.KillAsync("streaming-api-1");
        await visitor.VideoAsync(
            $"parts > 80 && video.currentTime > {await player.EvaluateAsync<double>("video => video.currentTime") + 10}"
        );
        Assert.Empty(await player.EvaluateAsync<string[]>("() => failures"));
        Assert.Empty(visitor.Errors);

        await Tool.CheckedAsync("ffmpeg", "-v", "error", "-i", $"{stream.Manifest}.m3u8", "-t", "6", "-f", "null", "-");
        await broadcaster.FinishAsync();
        await platform.HealthyAsync();
        await stream.RecordedAsync();
    }

    /// <summary>hls.js alone hangs in most such starts but not in all, hence the rounds.</summary>
    [Fact]
    public async Task The_player_starts_although_its_first_audio_playlist_is_late()
    {
        await Pool.IdleAsync(platform);
        using var account = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, account, metadata: new { latency = "low" });
        await using var visitor = await Visitor.OpenAsync(platform);
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        await stream.StatusAsync("LIVE", Timely.Within(60));

        for (var round = 0; round < 3; round++)
        {
            await visitor.Page.RouteAsync("**/manifest/audio*", route => DelayAsync(route, 5000), new() { Times = 1 });
            await visitor.Page.RouteAsync("**/segment/*p-*", route => DelayAsync(route, 150));
            await visitor.Page.GotoAsync($"/live/{stream.Id}");
            await visitor.VideoAsync("video.played.length && !video.seeking && video.currentTime > video.played.start(0) + 3");
            await visitor.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
            await visitor.Page.GotoAsync("about:blank");
        }

        Assert.Empty(visitor.Errors);
        await broadcaster.FinishAsync();
        await stream.RecordedAsync();

        static async Task DelayAsync(IRoute route, int milliseconds)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(milliseconds), TimeProvider.System, Ct);
            await route.ContinueAsync();
        }
    }

    [Fact]
    public async Task The_player_continues_after_a_reconnect_that_follows_a_very_short_segment()
    {
        await Pool.IdleAsync(platform);
        using var account = await Account.NewAsync(platform);
        var clip = await CaptionedPush.PlainAsync(25);
        var stream = await TestStream.ProvisionedAsync(platform, account, metadata: new { latency = "low" });
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.RouteAsync("**/manifest/audio*", HoldUntilTheVideoContinuesAsync);

        var first = PushAsync(frames: 304); // six segments and four frames
        await stream.StatusAsync("LIVE", Timely.Within(60));
        await visitor.Page.GotoAsync($"/live/{stream.Id}");
        await first;
        await PushAsync(frames: 250);

        await visitor.VideoAsync("video.currentTime > 18 && video.played.start(0) < 12");
        await visitor.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await stream.RecordedAsync();

        async Task PushAsync(int frames)
        {
            string[] output = [.. $"-frames:v {frames} -an -c copy -f flv".Split(' '), await stream.PushUrlAsync()];
            await Tool.CheckedAsync("ffmpeg", [.. "-nostdin -v error -re -stream_loop -1 -i".Split(' '), clip, .. output]);
        }

        async Task HoldUntilTheVideoContinuesAsync(IRoute route)
        {
            var playlist = await (await route.FetchAsync()).TextAsync();
            if (playlist.Contains("#EXT-X-DISCONTINUITY\n", StringComparison.Ordinal))
            {
                await visitor.VideoAsync("video.api.latestLevelDetails.fragments.some(each => each.cc && each.elementaryStreams.video)");
            }

            await route.ContinueAsync();
        }
    }
}
