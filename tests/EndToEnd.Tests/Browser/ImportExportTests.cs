using System.Net.Http.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class ImportExportTests(Platform platform)
{
    /// <summary>Plays to the end, and returns the tracks that dash.js offered and the cues that were shown.</summary>
    private const string PlayDash = """
        address => new Promise((resolve, reject) => {
            const video = document.querySelector('video'), player = dashjs.MediaPlayer().create(), cues = new Set();
            player.on('error', event => reject(new Error(event.error.message)));
            setTimeout(() => reject(new Error(`stuck at ${video.currentTime}`)), 90000);
            video.ontimeupdate = () => [...video.textTracks].flatMap(track => [...(track.activeCues ?? [])])
                .forEach(cue => cues.add(`${cue.startTime} ${cue.text}`));
            player.on('playbackEnded', () => resolve([video.videoHeight, Math.round(video.currentTime),
                player.getTracksFor('audio').map(track => track.lang), [...cues]].join('|')));
            player.initialize(video, address, true);
        })
        """;

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_video_is_imported_watched_and_downloaded_and_its_owner_sees_the_views(Device device)
    {
        var file = await LectureAsync(hasVideo: true);
        await using var server = LocalServer.Create();
        server.MapGet("/talk.mkv", () => Results.File(file));
        await server.StartAsync(Ct);
        using var account = await Account.NewAsync(platform);
        await using var owner = await Visitor.OpenAsync(platform, account, device);
        var page = owner.Page;

        await page.GotoAsync("/imports");
        await Expect(page.GetByText("No imports yet")).ToBeVisibleAsync();
        foreach (var (name, outcome) in ((string, string)[])[("missing.mkv", "status 404"), ("talk.mkv", "Done")])
        {
            await owner.TypeAsync(page.GetByLabel("Address of the file"), $"{server.Urls.Single()}/{name}");
            await owner.PressAsync("Import");
            await Expect(page.Locator("main .list")).ToContainTextAsync(outcome, new() { Timeout = Visitor.WithinMilliseconds });
        }

        var id = (await account.GetAsync("/api/v1/imports")).GetProperty("imports")[0].GetProperty("video_id").GetGuid();
        await platform.EndsAsync(id, "READY");
        await page.GotoAsync($"/videos/{id}?tab=download");
        var original = await page.RunAndWaitForDownloadAsync(() => owner.PressAsync(page.Locator("a[href$='/source']")));
        Assert.Equal(await File.ReadAllBytesAsync(file, Ct), await File.ReadAllBytesAsync(await original.PathAsync(), Ct));
        await page.GetByLabel("Viewers can download").PressAsync("Space");
        await owner.PressAsync(page.Locator("form[action$='/allow-download'] button"));
        await Expect(page.GetByText("Saved.")).ToBeVisibleAsync();

        await page.GotoAsync($"/embed/{id}");
        var beacon = await page.RunAndWaitForRequestFinishedAsync(
            owner.PlayAsync,
            new() { Predicate = request => request.Url.EndsWith("/beacon", StringComparison.Ordinal) }
        );
        Assert.Null(await beacon.HeaderValueAsync("cookie"));
        await page.GotoAsync($"/watch/{id}");
        await owner.PlayAsync();
        await owner.VideoAsync("video.ended");
        Assert.Equal("talk.mp4", (await page.RunAndWaitForDownloadAsync(() => owner.FollowAsync("Download"))).SuggestedFilename);

        var figures = await Poll.UntilAsync(
            () => account.GetAsync($"/api/v1/videos/{id}/analytics"),
            body =>
                body.GetProperty("retention").GetProperty("parts")[99].GetInt32() > 0
                && body.GetProperty("total").GetProperty("views").GetInt32() == 2,
            TimeSpan.FromSeconds(60),
            "both views"
        );
        Assert.Equal(1, figures.GetProperty("total").GetProperty("embedded_views").GetInt32());
        await page.GotoAsync($"/videos/{id}?tab=analytics");
        await Expect(page.Locator("[data-figure=views]")).ToHaveTextAsync("2");
        Assert.Equal("talk views.csv", (await page.RunAndWaitForDownloadAsync(() => owner.FollowAsync("Days as CSV"))).SuggestedFilename);
        Assert.Empty(owner.Errors);
    }

    [Theory]
    [InlineData(true, "180|8|en,de|1.5 Hello")]
    [InlineData(false, "0|8|en,de|1.5 Hello")]
    public async Task Dash_js_plays_a_private_video_with_its_audio_tracks_and_captions(bool hasVideo, string expected)
    {
        using var account = await Account.NewAsync(platform);
        var id = await account.Http.UploadAsync(await LectureAsync(hasVideo));
        await platform.EndsAsync(id, "READY");
        using var captions = await account.Http.PutAsync(
            $"/api/v1/videos/{id}/captions/en",
            new StringContent("WEBVTT\n\n00:01.500 --> 00:07.000\nHello\n"),
            Ct
        );
        using var hidden = await account.Http.PatchAsJsonAsync($"/api/v1/videos/{id}", new { visibility = "private" }, Ct);
        Assert.True(captions.IsSuccessStatusCode && hidden.IsSuccessStatusCode);
        var token = await account.PostAsync($"/api/v1/videos/{id}/playback-tokens", new { });
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser/Dash");
        await NodePackages.InstallAsync(folder);
        await using var site = LocalServer.Create();
        site.MapGet("/", () => Results.Content("<!doctype html><video></video>", "text/html"));
        await site.StartAsync(Ct);
        await using var visitor = await Visitor.OpenAsync(platform);

        await visitor.Page.GotoAsync(site.Urls.Single());
        await visitor.Page.AddScriptTagAsync(new() { Path = Path.Combine(folder, "node_modules/dashjs/dist/modern/umd/dash.all.min.js") });

        Assert.Equal(
            expected,
            await visitor.Page.EvaluateAsync<string>(PlayDash, token.GetProperty("playback").GetProperty("dash").GetString())
        );
    }

    private static Task<string> LectureAsync(bool hasVideo) =>
        Sources.MakeAsync(
            $"bilingual-{hasVideo}",
            "mkv",
            [
                .. Sources.Inputs(Sources.Sine(8), Sources.Picture("10", 8, size: "320x180")),
                .. (hasVideo ? "-map 1 -c:v mpeg4" : "-vn").Split(' '),
                .. "-map 0 -map 0 -c:a flac -metadata:s:a:0 language=eng -metadata:s:a:1 language=deu".Split(' '),
            ]
        );
}
