using System.Collections.Concurrent;
using System.Net.Http.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>The steps of docs/using/courses.md, in Chromium. Screenshots go to artifacts/test-results/course.</summary>
[Trait("Category", "Browser")]
public sealed class CourseTests(Platform platform)
{
    private const string Password = "green leaves";
    private const string Description = "Slides: https://example.com/biology\n\n0:00 Introduction\n0:12 The membrane\n0:28 Energy";

    private static readonly string[] _lectures = ["Cells", "Genes", "Evolution"];

    private static readonly byte[] _subtitles =
    [
        .. "1\r\n00:00:00,000 --> 00:00:12,000\r\nWelcome to the lecture.\r\n\r\n"u8,
        .. "2\r\n00:00:12,000 --> 00:00:28,000\r\nA membrane surrounds every cell.\r\n\r\n"u8,
        .. "3\r\n00:00:28,000 --> 00:00:59,000\r\nMitochondria supply its energy.\r\n"u8,
    ];

    private readonly List<string> _findings = [];

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_teacher_shares_three_lectures_and_sees_that_a_student_has_watched(Device device)
    {
        using var account = await Account.NewAsync(platform);
        await using var teacher = await Visitor.OpenAsync(platform, account, device);
        await teacher.Page.GotoAsync("/account");
        await teacher.TypeAsync(teacher.Page.GetByLabel("Publish as"), "Biology Department");
        await teacher.PressAsync("Save");
        await teacher.FollowAsync("Your public page");
        await Expect(teacher.Page.GetByText("Nothing public yet")).ToBeVisibleAsync();
        var first = await UploadAsync(teacher, account);
        var link = await ArrangeAsync(teacher);
        var editor = teacher.Page.Url;

        await using var student = await Visitor.OpenAsync(platform, device: device);
        ConcurrentQueue<string> sent = [];
        student.Page.Request += (_, request) => sent.Enqueue($"{request.Url.Split('#')[0]} {request.Headers.GetValueOrDefault("referer")}");
        Assert.Equal(404, (await student.Page.GotoAsync($"/watch/{first}"))!.Status);
        await WatchAsync(student, link);
        Assert.DoesNotContain(sent, line => line.Contains(link.Split('#')[1]));

        await teacher.Page.GotoAsync($"/videos/{first}?tab=analytics");
        await Expect(teacher.Page.Locator("[data-figure=views]")).ToHaveTextAsync("1", new() { Timeout = Visitor.WithinMilliseconds });
        await InspectAsync(teacher, "figures");

        await teacher.Page.GotoAsync(editor);
        await teacher.PressAsync("Share");
        await teacher.PressAsync("Revoke");
        await teacher.ConfirmAsync();
        await Expect(teacher.Page.GetByText("The link was revoked.")).ToBeVisibleAsync();
        await student.Page.ReloadAsync();
        await Expect(student.Page.GetByText("This link does not work")).ToBeVisibleAsync();
        Assert.Empty(teacher.Errors.Concat(student.Errors));
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    [Fact]
    public async Task An_embed_on_another_site_needs_no_storage_renews_its_token_and_plays_the_next_video()
    {
        using var account = await Account.NewAsync(platform);
        Guid[] videos = [await account.Http.UploadAsync(await SourceAsync()), await account.Http.UploadAsync(await SourceAsync())];
        foreach (var id in videos)
        {
            await platform.EndsAsync(id, "READY");
            using var hidden = await account.Http.PatchAsJsonAsync($"/api/v1/videos/{id}", new { visibility = "private" }, Ct);
        }

        var playlist = await account.PostAsync("/api/v1/playlists", new { title = "Biology 101", video_ids = videos });
        var link = await account.PostAsync("/api/v1/share-links", new { playlist_id = playlist.GetProperty("id"), password = Password });
        await using var school = LocalServer.Create();
        var html = $"<iframe src='{link.GetProperty("embed")}?t=0m7s' width=640 height=360 allow=autoplay></iframe>";
        school.MapGet("/", () => Results.Content(html, "text/html"));
        await school.StartAsync(Ct);

        await using var student = await Visitor.OpenAsync(platform);
        var page = student.Page;
        await page.AddInitScriptAsync("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied'); } })");
        await page.GotoAsync(
            new UriBuilder(school.Urls.First())
            {
                Host = platform.Http.BaseAddress!.Host == "localhost" ? "127.0.0.1" : "localhost",
            }.ToString()
        );
        var frame = page.MainFrame.ChildFrames[0];
        await frame.GetByLabel("Password").FillAsync(Password);
        await frame.GetByLabel("Password").PressAsync("Enter");
        await UntilAsync("video.readyState > 1 && video.currentTime === 7 && video.buffered.end(video.buffered.length - 1) < 50");

        // The tab was paused for a day, and its token is no longer accepted.
        var expired = await frame.Locator("[data-player]").GetAttributeAsync("data-token");
        await page.RouteAsync(url => url.Contains(expired!), route => route.FulfillAsync(new() { Status = 404 }));
        await frame.EvaluateAsync("() => { const now = Date.now; Date.now = () => now() + 864e5; }");
        await frame.Locator("hls-video").EvaluateAsync("video => { video.currentTime = 58; video.play(); }");

        await UntilAsync($"video.src.includes('{videos[1]}') && video.currentTime > 0.5");
        Assert.Equal(new Uri($"{link.GetProperty("embed")}").Fragment, await frame.EvaluateAsync<string>("location.hash"));
        Assert.Empty(await page.Context.CookiesAsync());
        Assert.Empty(student.Errors);

        Task UntilAsync(string condition) =>
            frame.WaitForFunctionAsync(
                $"() => {{ const video = document.querySelector('hls-video'); return video?.api && {condition}; }}",
                null,
                new() { Timeout = Visitor.WithinMilliseconds }
            );
    }

    /// <returns>The first lecture, which gets chapters.</returns>
    private async Task<Guid> UploadAsync(Visitor teacher, Account account)
    {
        var (page, video) = (teacher.Page, await File.ReadAllBytesAsync(await SourceAsync(), Ct));
        await page.GotoAsync("/upload");
        await page.GetByLabel("New videos are").SelectOptionAsync("private");
        var control = page.Locator(teacher.Device == Device.Mouse ? "label.drop" : "input[type=file]");
        var chooser = await page.RunAndWaitForFileChooserAsync(() => teacher.PressAsync(control));
        await chooser.SetFilesAsync(
            _lectures.SelectMany(name => new[] { Payload($"{name}.mp4", video), Payload($"{name}.en.srt", _subtitles) })
        );
        await Expect(page.GetByText("Captions added.")).ToHaveCountAsync(3, new() { Timeout = Visitor.WithinMilliseconds });
        var ready = await Poll.UntilAsync(
            async () => (await account.GetAsync("/api/v1/videos?status=ready&sort=title")).GetProperty("videos"),
            videos => videos.GetArrayLength() == 3,
            Timely.Within(240),
            "three ready lectures"
        );
        await InspectAsync(teacher, "upload");

        var first = ready[0].GetProperty("id").GetGuid();
        await page.GotoAsync($"/videos/{first}");
        await teacher.TypeAsync(page.Locator("textarea[name=description]"), Description);
        await teacher.PressAsync("Save");
        await Expect(page.GetByText("Saved.")).ToBeVisibleAsync();
        await teacher.FollowAsync("Chapters");
        await Expect(page.Locator(".chapters li")).ToHaveCountAsync(3);
        await InspectAsync(teacher, "chapters");
        return first;

        static FilePayload Payload(string name, byte[] content) =>
            new()
            {
                Name = name,
                MimeType = "application/octet-stream",
                Buffer = content,
            };
    }

    /// <returns>The share link.</returns>
    private async Task<string> ArrangeAsync(Visitor teacher)
    {
        var page = teacher.Page;
        await teacher.FollowAsync("Courses");
        await page.ArrivesAsync("/courses");
        await teacher.PressAsync("Create a course");
        await InspectAsync(teacher, "playlists");
        await teacher.TypeAsync(page.GetByLabel("Title"), "Biology 101");
        await teacher.PressAsync("Create");
        await page.ArrivesAsync("/playlists/.+/edit");
        await teacher.PressAsync("Add videos");
        foreach (var name in _lectures.Order())
        {
            await teacher.ReachAsync(page.GetByRole(AriaRole.Checkbox, new() { Name = name }));
            if (teacher.Device == Device.Keyboard)
            {
                await page.Keyboard.PressAsync("Space");
            }
        }

        await teacher.PressAsync("Add to the course");
        await teacher.PressAsync("Move Evolution down");
        await Expect(page.Locator(".order .name")).ToHaveTextAsync(_lectures);
        await Expect(page.GetByLabel("Move Evolution down")).ToBeFocusedAsync();

        await teacher.PressAsync("Share");
        await teacher.PressAsync(page.GetByText("Note, password and expiry"));
        await teacher.TypeAsync(page.GetByLabel("Note (optional)"), "Spring term");
        await teacher.TypeAsync(page.GetByLabel("Password (optional)"), Password);
        await teacher.PressAsync("Create a share link");
        var link = await page.GetByLabel("Share link", new() { Exact = true }).InputValueAsync();
        await InspectAsync(teacher, "editor");
        return link;
    }

    private async Task WatchAsync(Visitor student, string link)
    {
        var page = student.Page;
        await page.GotoAsync(link);
        await student.TypeAsync(page.GetByLabel("Password"), "a wrong guess");
        await student.PressAsync("Open");
        await Expect(page.GetByText("That password is wrong.")).ToBeVisibleAsync();
        await InspectAsync(student, "password");
        await student.TypeAsync(page.GetByLabel("Password"), Password);
        await student.PressAsync("Open");
        await Expect(page.Locator(".entries .name")).ToHaveTextAsync(_lectures);
        await InspectAsync(student, "overview");

        await page.Locator(".top [name=q]").FillAsync("mitochondria");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator(".playlist .moments").First).ToContainTextAsync("Mitochondria supply");
        await InspectAsync(student, "search");
        await student.FollowAsync("Clear the search");
        await Expect(page.Locator(".entries .name")).ToHaveTextAsync(_lectures);

        await student.FollowAsync("Play all");
        await student.VideoAsync("!video.paused && video.currentTime > 0.5");
        await page.Keyboard.PressAsync("k");
        await student.PressAsync(page.Locator("media-captions-button"));
        await (student.Device == Device.Keyboard ? student.PressAsync("Transcript") : Task.CompletedTask); // a phone has tabs
        await student.TypeAsync(page.GetByLabel("Find in the transcript"), "mitochondria");
        await student.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "Mitochondria supply" }));
        await student.VideoAsync("[...video.textTracks].some(each => each.mode === 'showing' && /Mito/.test(each.activeCues[0]?.text))");
        await student.VideoAsync("video.played.length === 2 && Math.abs(video.played.start(1) - 28) < 0.1");
        await page.Keyboard.PressAsync("k");
        await Expect(page.Locator(".chapters [aria-current]")).ToContainTextAsync("Energy");
        await Expect(page.Locator("media-time-range #segments-clipping rect")).ToHaveCountAsync(3);
        await Expect(page.Locator(".author")).ToHaveTextAsync("Biology Department");
        await page.GetByLabel("Find in the transcript").ClearAsync();
        await InspectAsync(student, "watch");

        await student.FollowAsync("0:12");
        await student.VideoAsync("video.currentTime >= 12 && video.currentTime < 28");
        await page.Keyboard.PressAsync("k");
        await student.FollowAsync("Next: Genes");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Genes");
    }

    private async Task InspectAsync(Visitor visitor, string name) => _findings.AddRange(await visitor.InspectAsync($"course/{name}"));

    internal static Task<string> SourceAsync() =>
        Sources.ClipAsync(
            "web-lecture",
            "mp4",
            Sources.Picture("5", 60, size: "320x180"),
            Sources.Sine(60),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );
}
