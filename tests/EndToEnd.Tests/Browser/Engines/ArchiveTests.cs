using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class ArchiveTests(Platform platform)
{
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_trimmed_private_archive_plays_and_the_player_changes_to_the_renditions_that_this_brings_back(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await UploadAsync(owner);
        await Lectures.MakePrivateAsync(owner, video);
        await ArchiveAsync(owner, video);
        (await owner.Http.PutAsJsonAsync($"/api/v1/videos/{video}/trim", new { start = 2 }, Ct)).EnsureSuccessStatusCode().Dispose();
        Assert.Equal(1, (await VersionAsync(owner, video, 3)).GetProperty("renditions").GetArrayLength());
        var token = (await owner.PostAsync($"/api/v1/videos/{video}/playback-tokens", new { })).GetProperty("token");
        await using var watcher = await Watcher.OpenAsync(engine);

        await watcher.GoAsync(platform, $"/embed/{video}?token={token}");
        await watcher.UntilAsync("video.readyState > 0");
        Assert.False(watcher.Evaluate<bool>("performance.getEntriesByType('resource').some(({ name }) => /00002.m4s/.test(name))"));
        watcher.Run("video.playbackRate = 0.5");
        await watcher.PlayAsync();
        await watcher.UntilAsync("document.querySelector('.archived').textContent.includes('better quality')");
        await watcher.UntilAsync("document.querySelector('hls-video').api.levels.length > 1 && !video.paused && video.currentTime > 3", 90);

        Assert.False((await VersionAsync(owner, video, 4)).TryGetProperty("is_archived", out _));
    }

    [Fact]
    public async Task A_viewer_keeps_the_large_rendition_while_the_video_is_archived()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await UploadAsync(owner);
        await using var viewer = await Visitor.OpenAsync(platform);
        await viewer.Page.GotoAsync($"/embed/{video}");
        await viewer.VideoAsync("video.readyState > 0");
        await viewer.Page.EvaluateAsync("() => { document.querySelector('hls-video').api.stopLoad(); }");

        await ArchiveAsync(owner, video);

        await viewer.Page.EvaluateAsync(
            """
            () => {
              const v = document.querySelector('hls-video');
              v.api.currentLevel = 1; v.api.startLoad(); v.playbackRate = 8; v.muted = true; v.play();
            }
            """
        );
        await viewer.VideoAsync("video.ended && video.videoHeight === 360");
        Assert.Empty(viewer.Errors);
        const string Removed = "select catalogue ->> 'removedRenditions' from video_versions where video_id = $1 and version = 2";
        Assert.Equal("[\"360p\"]", await platform.Store.ScalarAsync<string>(Removed, video));
    }

    [Fact]
    public async Task A_damaged_file_is_not_archived()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        await platform.Store.ExecuteAsync("update videos set source_sha256 = sha256('other bytes') where id = $1", video);

        await owner.PostAsync($"/api/v1/videos/{video}/archive");

        await Poll.UntilAsync(
            () => owner.Http.GetStringAsync($"/api/v1/jobs?video_id={video}", Ct),
            jobs => jobs.Contains("missing or damaged"),
            Timely.Within(30),
            "the refusal"
        );
        Assert.Equal(2, (await owner.GetAsync($"/api/v1/videos/{video}")).GetProperty("renditions").GetArrayLength());
    }

    [Fact]
    public async Task A_download_says_that_it_is_reduced_and_brings_back_the_full_quality()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        (await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { allow_download = true }, Ct))
            .EnsureSuccessStatusCode()
            .Dispose();
        await ArchiveAsync(owner, video);
        using HttpRequestMessage crawl = new(HttpMethod.Get, $"/api/v1/videos/{video}/download?quality=full")
        {
            Headers = { { "User-Agent", "Googlebot/2.1" } },
        };
        using var refused = await platform.Http.SendAsync(crawl, Ct);
        Assert.Equal(
            (HttpStatusCode.Conflict, 0),
            (refused.StatusCode, await platform.Store.ScalarAsync<long>("select count(*) from video_uses where video_id = $1", video))
        );
        using var reduced = await platform.Http.GetAsync($"/api/v1/videos/{video}/download", Ct);
        Assert.Equal("Lecture (reduced quality).mp4", reduced.Content.Headers.ContentDisposition!.FileNameStar);

        await using var viewer = await Visitor.OpenAsync(platform);
        await viewer.Page.GotoAsync($"/watch/{video}");
        var download = await viewer.Page.RunAndWaitForDownloadAsync(
            () => viewer.PressAsync("Get the full quality"),
            new() { Timeout = Visitor.WithinMilliseconds }
        );

        Assert.Equal("Lecture.mp4", download.SuggestedFilename);
    }

    internal static async Task ArchiveAsync(Account owner, Guid video)
    {
        await owner.PostAsync($"/api/v1/videos/{video}/archive");
        Assert.True((await VersionAsync(owner, video, 2)).GetProperty("is_archived").GetBoolean());
    }

    private static Task<JsonElement> VersionAsync(Account owner, Guid video, int number) =>
        Poll.UntilAsync(
            () => owner.GetAsync($"/api/v1/videos/{video}"),
            found => found.TryGetProperty("version", out var version) && version.GetInt32() == number,
            Timely.Within(60),
            $"version {number}"
        );

    private async Task<Guid> UploadAsync(Account owner)
    {
        var video = await owner.Http.UploadAsync(await Flashes.MakeAsync("24", 40, "640x360"));
        await platform.EndsAsync(video, "READY");
        return video;
    }
}
