using System.Text;
using Microsoft.Playwright;
using VideoPlatform.ServiceDefaults.Languages;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>A school's first week, in German and without mail. Screenshots go to artifacts/test-results/school.</summary>
[Trait("Category", "Browser")]
public sealed class SchoolTests(Platform platform) : IAsyncDisposable
{
    private const string School = "Gesamtschule Süd";
    private const string Course = "Biologie 7";

    private readonly string _class = $"Klasse {$"{Guid.NewGuid():N}"[..4]}";
    private readonly string _pupilEmail = $"jürgen.{Guid.NewGuid():N}@schüle.example";
    private readonly List<string> _findings = [];

    public ValueTask DisposeAsync() => new BrandingTests(platform).DisposeAsync();

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_class_gets_a_course_of_a_teacher_and_an_assistant_and_a_removed_pupil_s_playback_ends(Device device)
    {
        using var account = await Account.NewAsync(platform);
        await using var admin = await Visitor.OpenAsync(platform, device: device, locale: "de-DE");
        await using var teacher = await Visitor.OpenAsync(platform, account, device, locale: "de-DE");
        await using var assistant = await Visitor.OpenAsync(platform, device: device, locale: "de-AT");
        await using var pupil = await Visitor.OpenAsync(platform, device: device, locale: "de");
        await JoinAsync(pupil, await FillClassAsync(admin));
        var lecture = await UploadAsync(teacher, "Die Zelle", startsCourse: true);
        Assert.Equal(404, (await pupil.Page.GotoAsync($"/watch/{lecture}"))!.Status);
        await JoinAsync(assistant, await ShareAsync(teacher));
        await UploadAsync(assistant, "Im Labor", startsCourse: false);
        await CorrectAsync(assistant, lecture);
        await teacher.Page.ReloadAsync();
        await InspectAsync(teacher, "course-editor");
        await teacher.Page.GotoAsync($"/videos/{lecture}?tab=share");
        await Expect(teacher.Page.Locator(".audience-list")).ToContainTextAsync(Course);
        await InspectAsync(teacher, "share");
        await admin.Page.ReloadAsync();
        await WatchAsync(pupil);

        await admin.PressAsync(De("Actions for {0}", "Größe; eins"));
        await admin.PressAsync(De("Remove {0}", "Größe; eins"));
        await pupil.VideoAsync("!video.paused");
        await admin.ConfirmAsync();
        await Expect(pupil.Page.GetByText(De("This video is no longer available to you."))).ToBeVisibleAsync(new() { Timeout = 60_000 });
        await Expect(pupil.Page.Locator("hls-video")).ToHaveJSPropertyAsync("paused", true);
        await InspectAsync(pupil, "removed");
        await pupil.Page.GotoAsync("/");
        await Expect(pupil.Page.GetByText(Course)).ToHaveCountAsync(0);
        _findings.AddRange(new[] { admin, teacher, assistant, pupil }.SelectMany(visitor => visitor.Errors));
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    private static string De(string english, params object[] values) => SiteLanguages.Find("de")!.Say(english, values);

    private static Task TypeAsync(Visitor visitor, string label, string text) =>
        visitor.TypeAsync(visitor.Page.GetByLabel(De(label)), text);

    private static FilePayload Payload(string name, byte[] content) =>
        new()
        {
            Name = name,
            MimeType = "application/octet-stream",
            Buffer = content,
        };

    /// <returns>The pupil's link.</returns>
    private async Task<string> FillClassAsync(Visitor admin)
    {
        var page = admin.Page;
        await page.GotoAsync("/sign-in?next=/admin/site");
        await TypeAsync(admin, "Email", Platform.AdminEmail);
        await TypeAsync(admin, "Password", Platform.AdminPassword);
        await admin.PressAsync(De("Sign in"));
        await page.ArrivesAsync("/admin/site");
        await TypeAsync(admin, "Name of the site", School);
        await TypeAsync(admin, "Imprint", "https://schule.example/impressum");
        await admin.PressAsync(De("Save"));
        await Expect(page.GetByText(De("Saved."))).ToBeVisibleAsync();

        await admin.FollowAsync(De("Groups"));
        await page.ArrivesAsync("/groups");
        await admin.PressAsync(De("Create group"));
        await TypeAsync(admin, "Name of the new group", _class);
        await admin.PressAsync(De("Create"));
        await page.ArrivesAsync("/groups/.+");
        await admin.PressAsync(De("Add people"));
        var csv = $"Schüler;E-Mail\r\n\"Größe; eins\";{_pupilEmail}\r\nzwei;{Account.NewEmail()}\r\n";
        await page.GetByLabel(De("Or an Excel or CSV file")).SetInputFilesAsync(Payload("klasse.csv", Encoding.Latin1.GetBytes(csv)));
        await admin.PressAsync(De("Check the list"));
        await Expect(page.Locator("[data-add-members] .roster")).ToContainTextAsync("Größe; eins");
        await page.EvaluateAsync("dispatchEvent(new Event('refreshed'))"); // as every 15 s; the suggested columns must stay
        await InspectAsync(admin, "class-list");
        await admin.PressAsync(De("Add {0} person|Add {0} people", 2));
        var link = await page.GetByLabel(De("Copy link for {0}", _pupilEmail)).GetAttributeAsync("data-copy");
        await InspectAsync(admin, "class");
        return link!;
    }

    private async Task JoinAsync(Visitor newcomer, string link)
    {
        await newcomer.Page.GotoAsync(link);
        await Expect(newcomer.Page.Locator("[data-link-message]")).Not.ToBeEmptyAsync();
        await TypeAsync(newcomer, "New password", Account.Password);
        await InspectAsync(newcomer, "invitation");
        await newcomer.PressAsync(De("Create your account"));
        await newcomer.Page.ArrivesAsync("/(groups|playlists)/.+");
    }

    private async Task<Guid> UploadAsync(Visitor owner, string title, bool startsCourse)
    {
        var page = owner.Page;
        await page.GotoAsync("/upload");
        await page.GetByLabel(De("New videos are")).SelectOptionAsync("private");
        await page.Locator("input[type=file]")
            .SetInputFilesAsync([
                Payload($"{title}.mp4", await File.ReadAllBytesAsync(await CourseTests.SourceAsync(), Ct)),
                Payload($"{title}.de.srt", [.. "1\n00:00:00,000 --> 00:00:59,000\nJede Zelle hat eine Mambran.\n"u8]),
            ]);
        await Expect(page.GetByText(De("Captions added."))).ToBeVisibleAsync(new() { Timeout = Visitor.WithinMilliseconds });
        var video = Guid.Parse(await page.Locator("[name=ids]:checked").InputValueAsync());
        await Poll.UntilAsync(
            () => platform.Store.ScalarAsync<string>("select state from videos where id = $1", video),
            state => state == "READY",
            Timely.Within(120),
            title
        );
        await owner.PressAsync(page.Locator(".add-to-playlist summary"));
        await (
            startsCourse
                ? TypeAsync(owner, "Name of the new course", Course)
                : page.Locator("select[name=playlist]").SelectOptionAsync(new SelectOptionValue { Index = 1 })
        );
        await InspectAsync(owner, "upload");
        await owner.PressAsync(De("Add"));
        await Expect(page.GetByText(De("Added {0} video to {1}.|Added {0} videos to {1}.", 1, Course))).ToBeVisibleAsync();
        return video;
    }

    /// <returns>The assistant's link.</returns>
    private async Task<string> ShareAsync(Visitor teacher)
    {
        var (page, email) = (teacher.Page, Account.NewEmail());
        await page.GotoAsync("/playlists");
        await teacher.PressAsync(page.Locator("a[href$='/edit']").First);
        await page.ArrivesAsync("/playlists/.+/edit");
        await teacher.PressAsync(De("Share"));
        foreach (var (name, role) in ((string, string)[])[(_class, "viewer"), (email, "editor")])
        {
            await TypeAsync(teacher, "Email address or group", name);
            await page.Locator("select[name=role]").SelectOptionAsync(role);
            await teacher.PressAsync(De("Add"));
            await Expect(page.Locator(".audience-list")).ToContainTextAsync(name);
        }

        return await page.GetByLabel(De("Invitation link for {0}", email)).InputValueAsync();
    }

    private async Task CorrectAsync(Visitor assistant, Guid lecture)
    {
        var page = assistant.Page;
        await page.GotoAsync($"/videos/{lecture}?tab=captions&edit=de");
        await assistant.TypeAsync(page.Locator("caption-editor textarea"), "Jede Zelle hat eine Membran.");
        await assistant.PressAsync(De("Save"));
        await Expect(page.GetByText(De("Saved. Players get the change when they are loaded again."))).ToBeVisibleAsync();
        await Expect(page.Locator("#share")).ToHaveCountAsync(0);
        await InspectAsync(assistant, "captions");
        foreach (var tab in (string[])["", "chapters", "edit", "analytics"])
        {
            Assert.Equal(200, (await page.GotoAsync($"/videos/{lecture}?tab={tab}"))!.Status);
        }
    }

    private async Task WatchAsync(Visitor pupil)
    {
        var page = pupil.Page;
        await page.GotoAsync("/?q=Membran");
        await Expect(page.Locator("#videos")).ToContainTextAsync("Die Zelle");
        await InspectAsync(pupil, "search");
        await page.GotoAsync("/");
        await Expect(page.Locator(".brand")).ToHaveAccessibleNameAsync(School);
        await pupil.FollowAsync(Course);
        await Expect(page.Locator(".entries .name")).ToHaveTextAsync(["Die Zelle", "Im Labor"]);
        await InspectAsync(pupil, "course");
        await pupil.FollowAsync(De("Play all"));
        await pupil.VideoAsync("!video.paused && video.currentTime > 0.5");
        await page.Locator("hls-video").EvaluateAsync("video => { video.currentTime = 15; }");
        await pupil.VideoAsync("video.currentTime > 15.5");
        await InspectAsync(pupil, "watch");

        await page.GotoAsync("/");
        var unfinished = page.Locator("[data-unfinished] a", new() { HasText = "Die Zelle" }).First;
        await Expect(unfinished).ToBeVisibleAsync();
        await InspectAsync(pupil, "front");
        await pupil.PressAsync(unfinished);
        await pupil.VideoAsync("video.currentTime >= 15");
        await page.Locator("hls-video").EvaluateAsync("video => { video.playbackRate = 0.25; video.play(); }"); // it outlasts the test
    }

    private async Task InspectAsync(Visitor visitor, string name)
    {
        await Expect(visitor.Page.Locator("html")).ToHaveAttributeAsync("lang", "de");
        _findings.AddRange(await visitor.InspectAsync($"school/{name}"));
    }
}
