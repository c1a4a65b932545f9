using System.Text.Json;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class EmbedTests(Platform platform)
{
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task An_embed_fits_a_narrow_column_and_plays_in_the_sandbox_of_WordPress(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner, "Cells \"<&>\"");
        var answer = await OEmbedAsync(video);
        Assert.Equal((640, 360), (answer.GetProperty("thumbnail_width").GetInt32(), answer.GetProperty("thumbnail_height").GetInt32()));
        var code = $"{answer.GetProperty("html")}"
            .Replace("<iframe ", "<iframe sandbox=\"allow-scripts\" ")
            .Replace($"{video}\"", $"{video}#?secret=1\"");
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.VisitAsync(platform, $"<div style='width:480px'>{code}</div>");
        Assert.Equal(
            "480 270 Cells \"<&>\"",
            watcher.Evaluate<string>(
                "(({ clientWidth, clientHeight, title }) => `${clientWidth} ${clientHeight} ${title}`)(document.querySelector('iframe'))"
            )
        );

        watcher.EnterFrame();
        Assert.Equal("null", watcher.Evaluate<string>("origin"));
        await watcher.PlayAsync();
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("captions().cues[0].text === 'Good morning'");
        await watcher.UntilAsync("[...video.textTracks].find(track => track.label === 'thumbnails').cues.length && video.ended");
        await watcher.ChooseAsync("media-captions-menu", "Deutsch");
        await watcher.UntilAsync("captions().language === 'de'");
        await Poll.UntilAsync(
            () => owner.GetAsync($"/api/v1/videos/{video}/analytics"),
            figures => figures.GetRawText().Contains("\"embedded_views\":1", StringComparison.Ordinal),
            Timely.Within(30),
            "the frame's beacon"
        );
    }

    /// <summary>The page is fetched again with the link's secret, as it is for a new token.</summary>
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_share_link_plays_a_private_video_in_a_sandbox_until_it_is_revoked(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await Lectures.MakePrivateAsync(owner, video);
        var link = await owner.PostAsync("/api/v1/share-links", new { video_id = video });
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.VisitAsync(
            platform,
            $"<iframe sandbox=allow-scripts width=640 height=360 src='{link.GetProperty("embed")}'></iframe>"
        );
        watcher.EnterFrame();
        await watcher.PlayAsync();

        using var revoked = await owner.Http.DeleteAsync($"/api/v1/share-links/{link.GetProperty("id")}", Ct);
        revoked.EnsureSuccessStatusCode();
        await watcher.UntilAsync("isShown('[data-why=withdrawn]')", seconds: 70);
        await watcher.UntilAsync("video.paused && !video.nativeEl.srcObject && !video.readyState && !video.buffered.length", seconds: 3);
    }

    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_page_controls_an_embed_with_player_js_and_learns_nothing_of_a_private_video(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var videos = await Task.WhenAll(Lectures.UploadAsync(platform, owner), Lectures.UploadAsync(platform, owner));
        await Lectures.MakePrivateAsync(owner, videos[1]);
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        await using var watcher = await Watcher.OpenAsync(engine);
        await watcher.VisitAsync(
            platform,
            $$"""
            <script>{{await File.ReadAllTextAsync(Path.Combine(folder, "node_modules/player.js/dist/player-0.1.0.min.js"), Ct)}}</script>
            {{(await OEmbedAsync(videos[0])).GetProperty("html")}}
            <iframe src="{{platform.Http.BaseAddress}}embed/{{videos[1]}}" width=480 height=270></iframe>
            <script>
              window.seen = { leaked: 0 };
              addEventListener('message', ({ source }) => (seen.leaked += source === frames[1]));
              window.embed = new playerjs.Player(document.querySelector('iframe'));
              for (const event of ['ready', 'play', 'pause', 'timeupdate', 'ended']) {
                embed.on(event, value => (seen[event] = value ?? true));
              }
            </script>
            """
        );
        await watcher.UntilAsync("seen.ready");
        watcher.Run("embed.getDuration(value => (seen.duration = value)); embed.play()");
        await watcher.UntilAsync($"seen.play && seen.timeupdate.seconds > 0.3 && Math.abs(seen.duration - {Lectures.Seconds}) < 0.2");
        watcher.Run("embed.pause(); embed.setCurrentTime(6); embed.setVolume(40); embed.getVolume(value => (seen.volume = value))");
        watcher.Run("embed.getPaused(value => (seen.paused = value)); embed.getCurrentTime(value => (seen.time = value))");
        await watcher.UntilAsync("seen.pause && seen.paused && seen.volume === 40 && Math.abs(seen.time - 6) < 0.1");
        watcher.Run(
            "for (const method of ['addEventListener', 'getDuration'])"
                + " frames[1].postMessage(JSON.stringify({ context: 'player.js', method, value: 'ready' }), '*'); embed.play()"
        );
        await watcher.UntilAsync("seen.ended");
        Assert.Equal(0, watcher.Evaluate<int>("seen.leaked"));

        await watcher.ShootAsync($"embeds-{engine}");
        watcher.EnterFrame(1);
        Assert.Equal(
            $"{platform.Http.BaseAddress}watch/{videos[1]}",
            watcher.Evaluate<string>("document.querySelector('a[target=_blank]').href")
        );
    }

    private async Task<JsonElement> OEmbedAsync(Guid video)
    {
        using var answer = await platform.Http.GetAsync($"/oembed?url={platform.Http.BaseAddress}watch/{video}", Ct);
        return await answer.JsonAsync();
    }
}
