using System.Diagnostics;
using System.Text.Json;
using EndToEnd.Tests.Live;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

public sealed class BroadcastCaptionTests(Platform platform)
{
    private const string Shown = "[...captions().activeCues].map(cue => cue.getCueAsHTML().textContent).join('|')";
    private const string Tracks = "[...video.textTracks].filter(track => ['captions', 'subtitles'].includes(track.kind))";

    /// <summary>Firefox gets normal latency.</summary>
    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Captions_that_begin_after_a_reconnect_are_shown_live_and_in_the_recording(Engine engine)
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var captioned = await CaptionedPush.MakeAsync(25);
        await using var watcher = await Watcher.OpenAsync(engine);
        var stream = await TestStream.ProvisionedAsync(
            platform,
            owner,
            metadata: engine == Engine.Firefox ? null : new { latency = "low" }
        );
        await LoopAsync(stream, await CaptionedPush.PlainAsync(25), async () =>
        {
            await WatchAsync(watcher, stream);
            Assert.False(watcher.Evaluate<bool>("isShown('media-captions-button')"));
        });
        await LoopAsync(stream, captioned, async () =>
        {
            await watcher.UntilAsync($"isShown('media-captions-button') && {Tracks}.length === 2");
            watcher.Click("media-captions-button");
            await UntilShownAsync(watcher, CaptionedPush.Second);
            await watcher.ShootAsync($"live-captions-{engine}");
            await watcher.UntilAsync(
                "video.api.latestLevelDetails.fragments.some(({ start }) => Math.abs(captions().cues[0].startTime - start - 0.55) < 0.25)"
            );
            await UntilShownAsync(watcher, CaptionedPush.First);
            await watcher.ChooseAsync("media-captions-menu", "CC3");
            await UntilShownAsync(watcher, string.Join('\n', CaptionedPush.Lines));
        });

        await OpenRecordingAsync(watcher, stream, "und-x-cc3");
        Assert.Equal(2, watcher.Evaluate<int>($"{Tracks}.length"));
        await UntilShownAsync(watcher, CaptionedPush.Lines[1]);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Captions_from_OBS_are_shown_live_and_in_the_recording()
    {
        const string Script = """
            local count = 0
            obslua.timer_add(function()
              local output = obslua.obs_frontend_get_streaming_output()
              if output == nil then return end
              count = count + 1
              obslua.obs_output_output_caption_text2(output, count .. ": Grüße to all of you in the lecture hall, and at home", 1)
              obslua.obs_output_release(output)
            end, 1700)
            """;
        const string IsWhole = $@"/^\d+: Grüße to all of you in the lecture hall, and at home$/.test({Shown}.replaceAll('\n', ' '))";
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        await using var watcher = await Watcher.OpenAsync(Engine.Chromium);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        await using (new Obs(await stream.PushUrlAsync(), await CaptionedPush.PlainAsync(25), keyFrameSeconds: 2, Script))
        {
            await WatchAsync(watcher, stream);
            await watcher.UntilAsync("isShown('media-captions-button')");
            watcher.Click("media-captions-button");
            await watcher.UntilAsync(IsWhole);
            var health = await RealEncoders.HealthAsync(stream);
            Assert.True(health.GetProperty("passthrough").GetBoolean(), $"{health}");
        }

        await OpenRecordingAsync(watcher, stream, "und");
        await watcher.UntilAsync(IsWhole);
    }

    private static Task UntilShownAsync(Watcher watcher, string text) =>
        watcher.UntilAsync($"{Shown} === {JsonSerializer.Serialize(text)}");

    private static async Task LoopAsync(TestStream stream, string clip, Func<Task> watch)
    {
        string[] input = [.. "-nostdin -v error -re -stream_loop -1 -i".Split(' '), clip];
        using var encoder = Process.Start("ffmpeg", [.. input, .. "-an -c copy -f flv".Split(' '), await stream.PushUrlAsync()]);
        try
        {
            await watch();
        }
        finally
        {
            encoder.Kill();
            await encoder.WaitForExitAsync(Ct);
        }
    }

    private async Task WatchAsync(Watcher watcher, TestStream stream)
    {
        await stream.StatusAsync("LIVE", Timely.Within(60));
        await watcher.GoAsync(platform, $"/live/{stream.Id}");
        await watcher.UntilAsync("secondsOf(video.played) > 0.5");
    }

    /// <summary>Pauses within the second cue of the track that the viewer has chosen during the broadcast.</summary>
    private async Task OpenRecordingAsync(Watcher watcher, TestStream stream, string language)
    {
        await watcher.Browser.Navigate().GoToUrlAsync("about:blank");
        var manifest = await stream.RecordedAsync();
        await Poll.UntilAsync(
            () => platform.Http.GetStringAsync(manifest, Ct),
            text => text.Contains($"captions-{language}", StringComparison.Ordinal),
            Timely.Within(60),
            "the recording's captions"
        );
        await watcher.GoAsync(platform, $"/embed/{(await stream.GetAsync()).GetProperty("videoId")}");
        await watcher.PlayAsync();
        await watcher.UntilAsync($"captions().language === '{language}' && captions().cues.length > 1");
        watcher.Run("video.pause(); video.currentTime = captions().cues[1].startTime + 0.2;");
    }
}
