using System.Diagnostics;
using System.Net.Http.Json;
using EndToEnd.Tests.Live;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

public sealed class PlaybackTests(Platform platform)
{
    /// <summary>CI runs this beside other assemblies, so it waits only for states that last.</summary>
    [Theory]
    [Trait("Category", "BrowserSmoke")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task An_upload_plays_to_its_end_with_captions_and_again_after_a_seek_in_another_rendition(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/watch/{video}");
        await watcher.UntilAsync("video.readyState > 0 && isShown('media-captions-button')");
        watcher.Click("media-captions-button");
        await watcher.PlayAsync();
        await watcher.UntilAsync("video.ended");
        Assert.InRange(watcher.Evaluate<double>("secondsOf(video.played)"), 0.97 * Lectures.Seconds, Lectures.Seconds + 0.2);
        Assert.Equal(360, watcher.Evaluate<int>("video.videoHeight"));

        watcher.Click("media-time-range", share: 0.25);
        await watcher.UntilAsync($"!video.seeking && Math.abs(video.currentTime - {Lectures.Seconds / 4}) < 0.5");
        await watcher.UntilAsync("captions().activeCues[0].text === 'Good morning'");
        await watcher.ChooseAsync("media-rendition-menu", "240p");
        watcher.Click("media-control-bar media-play-button");
        await watcher.UntilAsync("video.ended && video.videoHeight === 240");
    }

    [Theory]
    [Trait("Category", "Browser")]
    [InlineData("5")]
    [InlineData("24")]
    [InlineData("25")]
    [InlineData("30000/1001")]
    [InlineData("60")]
    [InlineData(Flashes.Variable)]
    public async Task WebKit_buffers_every_rendition_in_one_range(string rate)
    {
        var video = await platform.Http.UploadAsync(await Flashes.MakeAsync(rate, size: "640x360"));
        await platform.EndsAsync(video, "READY");
        var hls = await HlsVideo.OpenAsync(platform.ManifestOf(video));
        HlsChecks.CheckTiming(hls);
        await using var watcher = await Watcher.OpenAsync(Engine.WebKit);
        await watcher.VisitAsync(platform, "<body>");
        Assert.Equal(2, hls.Video.Count());
        SourceBuffers.AssertWhole(watcher.Browser, hls, 0.11);
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_lecture_of_repeated_frames_is_buffered_whole_and_plays_after_a_seek(Engine engine)
    {
        var video = await platform.Http.UploadAsync(await StillLecture.MakeAsync(StillLecture.Vp8));
        await platform.EndsAsync(video, "READY");
        const string Repeats = "select (output #>> '{result,video,repeatsStills}')::bool from tasks where video_id = $1 and kind = 'plan'";
        Assert.True(await platform.Store.ScalarAsync<bool>(Repeats, video));
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.VisitAsync(platform, "<body>");
        SourceBuffers.AssertWhole(watcher.Browser, await HlsVideo.OpenAsync(platform.ManifestOf(video)), 0.15);

        await watcher.GoAsync(platform, $"/watch/{video}");
        await watcher.PlayAsync();
        await watcher.UntilAsync("video.currentTime > 2");
        watcher.Run("video.currentTime = 16.5;");
        await watcher.UntilAsync("video.currentTime > 17 && !video.seeking");
        await watcher.ShootAsync($"repeats-{engine}");
        await watcher.UntilAsync("video.ended");

        Assert.InRange(watcher.Evaluate<double>("video.played.start(video.played.length - 1)"), 16.3, 16.8);
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public Task A_trimmed_video_plays_across_its_cuts(Engine engine) => PlayEditedAsync(engine, new { start = 3.7, end = 13.15 }, 9.45);

    /// <summary>The first join lies between two frames of a few milliseconds, and the last within a segment of the new version.</summary>
    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public Task A_video_with_cuts_from_its_middle_plays_across_its_joins(Engine engine)
    {
        double[][] cuts =
        [
            [2.505, 3.495],
            [6, 8],
            [10.3, 10.9],
            [11.4, 11.71],
        ];
        return PlayEditedAsync(engine, new { cuts = cuts.Select(cut => new { start = cut[0], end = cut[1] }) }, 10.1);
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_private_video_plays_from_a_linked_moment_with_its_captions_only_by_a_token(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await Lectures.MakePrivateAsync(owner, video);
        var token = (await owner.PostAsync($"/api/v1/videos/{video}/playback-tokens", new { })).GetProperty("token");
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/watch/{video}");
        await watcher.UntilAsync("!video && document.body.innerText.includes('Sign in to continue')");
        await watcher.GoAsync(platform, $"/watch/{video}?token={token}&t=5");
        await watcher.UntilAsync("video.currentTime === 5 && !video.seeking");
        await watcher.PlayAsync();
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("captions().cues[0].text === 'Good morning' && video.ended");
    }

    /// <summary>No click precedes it, so the page may not play sound. WebKit stops for good only now and then, hence the rounds.</summary>
    [Fact]
    [Trait("Category", "Browser")]
    public async Task WebKit_keeps_a_muted_video_silent_and_playing_when_its_speed_changes()
    {
        const string IsSilent = "video.muted && (video.nativeEl.muted || video.nativeEl.volume === 0)";
        await using var watcher = await Watcher.OpenAsync(Engine.WebKit);
        await ShowLectureAsync(watcher);
        watcher.Run("video.muted = true; video.play();");
        for (var round = 1; round <= 4; round++)
        {
            await watcher.UntilAsync($"video.currentTime > {round} && !video.paused && {IsSilent}", 10);
            watcher.Run($"video.playbackRate = 1 - {round} / 10;");
        }

        await watcher.UntilAsync($"video.currentTime > 5 && {IsSilent}", 10);
        watcher.Click("media-control-bar media-mute-button");
        await watcher.UntilAsync("!video.nativeEl.muted && video.nativeEl.volume === 1", 10);
    }

    [Fact]
    [Trait("Category", "Browser")]
    public async Task WebKit_stays_paused_if_it_is_paused_during_a_seek()
    {
        await using var watcher = await Watcher.OpenAsync(Engine.WebKit);
        await ShowLectureAsync(watcher);
        await watcher.PlayAsync();

        watcher.Run("video.currentTime = 1; setTimeout(() => { video.pause(); setTimeout(() => (window.isLater = true), 2500); });");

        await watcher.UntilAsync("window.isLater");
        Assert.True(watcher.Evaluate<bool>("video.paused && video.currentTime < 3"));
    }

    /// <summary>WebKit starts by itself only on a busy machine, so the test does it in WebKit's place.</summary>
    [Fact]
    [Trait("Category", "Browser")]
    public async Task WebKit_stays_paused_after_a_seek_from_the_end()
    {
        await using var watcher = await Watcher.OpenAsync(Engine.WebKit);
        await ShowLectureAsync(watcher);
        await watcher.PlayAsync();
        await watcher.UntilAsync("video.ended && player.hasAttribute('mediaended')");

        watcher.Run("video.addEventListener('seeked', () => (window.start ??= video.nativeEl.play())); video.currentTime = 1;");

        await watcher.UntilAsync("window.start && video.paused");
        Assert.InRange(watcher.Evaluate<double>("video.currentTime"), 0.9, 3);
    }

    /// <summary>hls.js seeks like this in a broadcast that has just begun. WebKit hangs only now and then, hence the rounds.</summary>
    [Fact]
    [Trait("Category", "Browser")]
    public async Task WebKit_ends_a_seek_that_is_asked_for_before_the_first_frame()
    {
        await using var watcher = await Watcher.OpenAsync(Engine.WebKit);
        await ShowLectureAsync(watcher);
        watcher.Run(
            """
            video.addEventListener('hls', ({ detail: api }) => api.on('hlsBufferAppended', () => {
              if (!window.target || !video.buffered.length) return;
              api.media.currentTime = window.target;
              window.target = 0;
            }));
            """
        );
        for (var round = 1; round <= 15; round++)
        {
            watcher.Run($"window.target = {round} / 16; video.load();");
            await watcher.UntilAsync($"video.readyState > 1 && !video.seeking && Math.abs(video.currentTime - {round} / 16) < 0.01", 10);
        }
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_broadcast_with_B_frames_plays_without_holes(Engine engine)
    {
        await using var live = await LiveAsync(engine, "normal");
        await live.Watcher.UntilAsync("secondsOf(video.played) > 8");
        Assert.Equal(1, live.Watcher.Evaluate<int>("video.buffered.length"));
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Low_latency_returns_to_the_edge_after_a_stall_but_not_after_a_pause(Engine engine)
    {
        const string Behind = "video.api.liveSyncPosition - video.currentTime";
        await using var live = await LiveAsync(engine, "low");
        var watcher = live.Watcher;
        await watcher.UntilAsync($"secondsOf(video.played) > 3 && video.api.latestLevelDetails.partTarget && {Behind} < 1");

        TaskCompletionSource stall = new();
        live.Network.Hold(stall.Task);
        await watcher.UntilAsync("video.api.latestLevelDetails.age > 8");
        var stalledAt = watcher.Evaluate<double>("video.currentTime");
        stall.SetResult();
        await watcher.UntilAsync($"video.currentTime > {stalledAt} + 7 && !video.seeking && video.api.latency < 4", seconds: 15);

        watcher.Click("media-control-bar media-play-button");
        await watcher.UntilAsync($"video.paused && {Behind} > 4");
        var pausedAt = watcher.Evaluate<double>("video.currentTime");
        watcher.Run(
            """
            let position = video.currentTime;
            window.skipped = 0;
            video.addEventListener('timeupdate', () => video.seeking || (position = video.currentTime));
            video.addEventListener('seeking', () => (window.skipped += Math.abs(video.currentTime - position)));
            // WebKit also sends this during a pause, so one can be queued ahead of the play event.
            player.addEventListener('mediaplayrequest', () => video.dispatchEvent(new Event('timeupdate')));
            """
        );
        watcher.Click("media-control-bar media-play-button");
        await watcher.UntilAsync($"video.currentTime > {pausedAt} + 1 && !video.seeking");
        Assert.InRange(watcher.Evaluate<double>("window.skipped"), 0, 1);
    }

    [Fact]
    [Trait("Category", "Browser")]
    public async Task WebKit_keeps_the_buffer_of_a_paused_broadcast_when_its_quality_changes()
    {
        await using var live = await LiveAsync(Engine.WebKit, "normal");
        var watcher = live.Watcher;
        await watcher.UntilAsync("secondsOf(video.played) > 2");
        watcher.Click("media-control-bar media-play-button");
        await watcher.UntilAsync("video.paused && video.buffered.end(video.buffered.length - 1) > video.currentTime + 6");
        var buffered = watcher.Evaluate<double>("video.buffered.end(video.buffered.length - 1)");
        watcher.Run("video.api.on('hlsBufferFlushing', (_, { endOffset }) => (window.isFlushed ||= endOffset > video.currentTime));");

        watcher.Run("player.dispatchEvent(new CustomEvent('mediarenditionrequest', { detail: '0' }));");

        await watcher.UntilAsync("video.api.manualLevel === 0");
        Assert.False(watcher.Evaluate<bool>("!!window.isFlushed"));
        watcher.Click("media-control-bar media-play-button");
        await watcher.UntilAsync($"video.currentTime > {buffered} + 2");
    }

    private async Task PlayEditedAsync(Engine engine, object edit, double seconds)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await owner.Http.UploadAsync(await Flashes.MakeAsync("24", size: "640x360"));
        await platform.EndsAsync(video, "READY");
        (await owner.Http.PutAsJsonAsync($"/api/v1/videos/{video}/trim", edit, Ct)).Dispose();
        await Poll.UntilAsync(
            () => platform.Store.ScalarAsync<bool>("select version = 2 from videos where id = $1", video),
            Timely.Within(60),
            "the trim"
        );
        const string Tasks = "select count(*) from tasks t join jobs j on j.id = t.job_id where j.video_id = $1 and j.version = 2";
        Assert.Equal(1, await platform.Store.ScalarAsync<long>(Tasks, video));
        var hls = await HlsVideo.OpenAsync(platform.ManifestOf(video));
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.VisitAsync(platform, "<body>");
        SourceBuffers.AssertWhole(watcher.Browser, hls, 0.11);

        await watcher.GoAsync(platform, $"/watch/{video}");
        await watcher.PlayAsync();
        await watcher.UntilAsync("video.ended");

        Assert.Equal(seconds, watcher.Evaluate<double>("secondsOf(video.played)"), 0.25);
        Assert.Equal(1, watcher.Evaluate<int>("video.buffered.length"));
        await watcher.ShootAsync($"trimmed-{engine}");
    }

    /// <summary>Uploads a lecture, and waits on its page until the first frame is decoded.</summary>
    private async Task ShowLectureAsync(Watcher watcher)
    {
        using var owner = await Account.NewAsync(platform);
        await watcher.GoAsync(platform, $"/watch/{await Lectures.UploadAsync(platform, owner)}");
        await watcher.UntilAsync("video.readyState > 1");
    }

    /// <summary>Starts a broadcast that is passed through, and watches it through a network that can be stopped.</summary>
    private async Task<Watched> LiveAsync(Engine engine, string latency)
    {
        using var owner = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner, metadata: new { latency });
        var watcher = await Watcher.OpenAsync(engine);
        Watched live = new(watcher, Push(await stream.PushUrlAsync()), new("127.0.0.1", platform.Http.BaseAddress!.Port));
        try
        {
            await stream.StatusAsync("LIVE", Timely.Within(60));
            await watcher.Browser.Navigate().GoToUrlAsync($"http://127.0.0.1:{live.Network.Port}/live/{stream.Id}");
            return live;
        }
        catch
        {
            await live.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sends B-frames, as OBS does.</summary>
    private static Process Push(string url) =>
        Process.Start(
            "ffmpeg",
            [
                .. "-nostdin -v fatal -re".Split(' '),
                .. Sources.Inputs(Sources.Picture("30", 180), Sources.Sine(180)),
                .. $"-c:v libx264 -preset superfast -bf 3 -g 60 -pix_fmt yuv420p -c:a aac -f flv {url}".Split(' '),
            ]
        );

    private sealed record Watched(Watcher Watcher, Process Encoder, TcpProxy Network) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await Watcher.DisposeAsync();
            Encoder.Kill();
            Encoder.Dispose();
            await Network.DisposeAsync();
        }
    }
}
