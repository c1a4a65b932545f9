using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class ControlTests(Platform platform)
{
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Captions_speed_and_volume_stay_for_the_next_video_and_the_transcript_follows(Engine engine)
    {
        const string Transcript = "document.querySelector('.transcript li').textContent";
        using var owner = await Account.NewAsync(platform);
        var videos = await Task.WhenAll(Lectures.UploadAsync(platform, owner), Lectures.UploadAsync(platform, owner));
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/watch/{videos[0]}");
        await watcher.UntilAsync($"video.readyState > 0 && {Transcript}.includes('Guten Morgen') && !captions()");
        await watcher.ChooseAsync("media-captions-menu", "English");
        await watcher.UntilAsync($"{Transcript}.includes('Good morning')");
        await watcher.ChooseAsync("media-playback-rate-menu", "1.25");
        watcher.Click("media-volume-range");
        await watcher.UntilAsync("video.volume < 0.7");

        await watcher.GoAsync(platform, $"/watch/{videos[1]}");
        await watcher.UntilAsync($"captions().cues[0].text === 'Good morning' && {Transcript}.includes('Good morning')");
        await watcher.UntilAsync("video.playbackRate === 1.25 && video.volume < 0.7");
        await watcher.ChooseAsync("media-captions-menu", "Deutsch");
        await watcher.UntilAsync($"{Transcript}.includes('Guten Morgen')");
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("!captions()");

        await watcher.GoAsync(platform, $"/watch/{videos[0]}");
        await watcher.PlayAsync();
        Assert.False(watcher.Evaluate<bool>("!!captions()"));
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("captions().language === 'de'");
    }

    /// <summary>A decoding error causes a reset. WebKit loses cues that load early, but only on a busy machine.</summary>
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Captions_outlast_a_reset_of_the_media(Engine engine)
    {
        const string HasCue = "captions().cues[0].text === 'Good morning'";
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/watch/{video}?t=2");
        await watcher.UntilAsync("video.currentTime === 2 && !video.seeking");
        await watcher.ChooseAsync("media-captions-menu", "English");
        await watcher.UntilAsync(HasCue);
        watcher.Run("video.api.on('hlsMediaAttached', () => (window.loadsEarly = video.api.subtitleTrack >= 0));");

        watcher.Run("video.api.recoverMediaError();");

        await watcher.UntilAsync($"video.currentTime > 1 && !video.seeking && {HasCue}");
        Assert.False(watcher.Evaluate<bool>("window.loadsEarly"));
    }

    /// <summary>No script can see where a browser draws a cue, so this looks for it in a screenshot.</summary>
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Captions_grow_with_the_player_and_stay_above_its_controls(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/embed/{video}");
        await watcher.PlayAsync();
        watcher.Run("video.pause(); video.currentTime = 0.5; document.body.style = '--media-tooltip-display: none'");
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("captions().activeCues.length && !video.seeking");
        foreach (var height in new[] { 200, 540 })
        {
            watcher.Run($"document.querySelector('.embed').style = 'margin: 0; width: {height * 16 / 9}px; height: {height}px'");
            var controls = watcher.Evaluate<double>("document.querySelector('media-time-range').getBoundingClientRect().top");
            var font = Math.Max(14, 0.05 * height);
            await Poll.UntilAsync(
                async () => await TextRowsAsync(await watcher.ShootAsync($"captions-{engine}-{height}"), height, controls),
                rows => rows.Count >= 0.7 * font && rows.Count <= 1.3 * font && rows[^1] < controls && rows[^1] > controls - (4 * font),
                Timely.Within(10),
                $"captions of {font} px above {controls}"
            );
        }
    }

    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task Every_item_of_a_menu_shows_on_a_phone(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.GoAsync(platform, $"/embed/{video}");
        await watcher.UntilAsync("video.readyState > 0 && isShown('media-captions-button')");
        watcher.Run("document.querySelector('.embed').style = 'margin: 0; width: 328px; height: 185px'");
        watcher.Click("media-settings-menu-button");
        await AllShowAsync("document.querySelectorAll('media-settings-menu > *')", 5, "settings");
        watcher.Click("media-settings-menu-button");
        await watcher.SettledAsync();
        await watcher.OpenMenuAsync("media-playback-rate-menu");
        await AllShowAsync(
            "document.querySelector('media-playback-rate-menu').shadowRoot.querySelectorAll('media-chrome-menu-item')",
            6,
            "speed"
        );

        async Task AllShowAsync(string items, int count, string name)
        {
            await watcher.SettledAsync();
            await watcher.ShootAsync($"menu-{engine}-{name}");
            await watcher.UntilAsync(
                $$"""
                (menu => [...{{items}}].map(item => item.getBoundingClientRect()).filter(({ top, bottom, left, right, height }) =>
                  height >= 24 && top >= Math.max(0, menu.top) && bottom <= menu.bottom
                  && left >= menu.left - 1 && right <= menu.right + 1).length
                )(document.querySelector('media-settings-menu').getBoundingClientRect()) === {{count}}
                """,
                seconds: 5
            );
        }
    }

    /// <summary>Returns the rows of the player's middle third that have white pixels, down to the seek bar.</summary>
    private static async Task<List<int>> TextRowsAsync(string screenshot, int height, double controls)
    {
        var (width, pixels) = (height * 16 / 9 / 3, Path.Combine(Sources.NewFolder("pixels"), "gray"));
        await Tool.CheckedAsync(
            "ffmpeg",
            ["-v", "error", "-i", screenshot, "-vf", $"format=gray,crop={width}:{height}:{width}:0", "-f", "rawvideo", pixels]
        );
        var rows = (await File.ReadAllBytesAsync(pixels, Ct)).Chunk(width).Index();
        return [.. rows.Where(row => row.Index < controls + 8 && row.Item.Any(level => level > 160)).Select(row => row.Index)];
    }
}
