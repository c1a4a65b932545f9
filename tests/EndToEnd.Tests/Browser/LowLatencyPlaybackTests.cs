using EndToEnd.Tests.Live;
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
}
