using System.Net;
using Microsoft.Playwright;
using Testing.Lti;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>Works the recorder's page in Chromium, with its fake camera, screen and microphone.</summary>
[Trait("Category", "Browser")]
public sealed class RecorderPageTests(Platform platform)
{
    /// <summary>Lets a test reach the devices' tracks, and makes their frames small enough for a busy machine.</summary>
    private const string KeepTracks = """
        for (const name of navigator.mediaDevices ? ['getUserMedia', 'getDisplayMedia'] : []) {
          const open = navigator.mediaDevices[name]?.bind(navigator.mediaDevices);
          navigator.mediaDevices[name] &&= async wanted => {
            const stream = await open({ ...wanted, video: wanted.video && { ...wanted.video, width: 640, height: 360 } });
            window[name === 'getDisplayMedia' ? 'sharedScreen' : wanted.video ? 'camera' : 'microphone'] = stream.getTracks().at(-1);
            return stream;
          };
        }
        window.unplug = track => [track.stop(), track.dispatchEvent(new Event('ended'))];
        """;

    private static readonly LocatorAssertionsToContainTextOptions _patiently = new() { Timeout = 30_000 };

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_recording_is_private_and_is_watched_cut_and_shared_on_one_page(Device device)
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account, device);
        var page = visitor.Page;
        if (device == Device.Keyboard) // as on a phone
        {
            await page.AddInitScriptAsync("navigator.mediaDevices.getDisplayMedia = undefined");
        }

        await page.GotoAsync("/library");
        await visitor.FollowAsync("Record");
        await Expect(page.GetByText("records only the camera")).ToBeVisibleAsync(new() { Visible = device == Device.Keyboard });
        await (device == Device.Mouse ? page.GetByLabel("Screen and camera").CheckAsync() : Task.CompletedTask);
        await visitor.TypeAsync(page.GetByLabel("Title"), "Cells <b>&</b> über");
        var findings = (await visitor.InspectAsync("record-setup")).ToList();
        await StartAsync(visitor);
        await page.WaitForFunctionAsync("() => document.querySelector('meter').value > 0.3");
        await RecordedAsync(page, "0:03");
        findings.AddRange(await visitor.InspectAsync("record-recording"));
        await visitor.PressAsync("Stop");
        await Expect(page.Locator("h1")).ToContainTextAsync("Cells <b>&</b> über", _patiently);
        await visitor.PlayAsync();
        var video = VideoOf(page);
        Assert.NotEqual(HttpStatusCode.OK, await PlayAnonymouslyAsync());

        await visitor.TypeAsync(page.Locator("[data-trim] input[name=start]"), "1");
        findings.AddRange(await visitor.InspectAsync("record-saved"));
        await page.Keyboard.PressAsync("Enter");
        await page.Locator("[action$='/untrim']").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        await visitor.PressAsync("Share");
        await page.GetByLabel("Visible to").SelectOptionAsync("unlisted");
        await visitor.PressAsync("Apply");
        await Poll.UntilAsync(PlayAnonymouslyAsync, status => status == HttpStatusCode.OK, Timely.Within(20), "the shared video");
        Assert.Empty(findings.Concat(visitor.Errors));

        async Task<HttpStatusCode> PlayAnonymouslyAsync()
        {
            using var response = await platform.Http.GetAsync(platform.ManifestOf(video), Ct);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Silence_and_a_frozen_camera_get_warnings_and_lost_devices_keep_the_recording()
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account);
        var (page, warnings) = (visitor.Page, visitor.Page.Locator("[data-part=warnings]"));
        await page.GotoAsync("/record");
        await page.GetByLabel("Camera", new() { Exact = true }).First.CheckAsync();
        await StartAsync(visitor);
        await page.EvaluateAsync("camera.enabled = microphone.enabled = false");
        await Expect(warnings).ToContainTextAsync("No sound is arriving", _patiently);
        await Expect(warnings).ToContainTextAsync("frozen");
        Assert.StartsWith("⚠", await page.TitleAsync());
        Assert.Empty(await visitor.InspectAsync("record-warnings"));

        await page.EvaluateAsync("camera.enabled = true; unplug(microphone)");
        await Expect(warnings).ToContainTextAsync("The microphone was disconnected");
        await page.Locator("[name=microphone]").SelectOptionAsync(new SelectOptionValue { Index = 2 });
        await Expect(warnings).ToBeEmptyAsync();
        var seconds = await SecondsAsync(page);
        await page.EvaluateAsync("unplug(camera)");

        await Expect(page.Locator("main")).ToContainTextAsync("It is saved up to then", _patiently);
        Assert.InRange(await DurationAsync(account, VideoOf(page)), seconds - 0.5, seconds + 2);
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task A_recording_gets_a_warning_before_the_quota_ends_there_and_is_kept()
    {
        using var account = await Account.NewAsync(platform);
        var id = (await account.GetAsync("/api/v1/auth/me")).GetProperty("id").GetGuid();
        await platform.Store.ExecuteAsync("insert into storage_quotas values ($1, 500000)", id);
        await using var visitor = await OpenAsync(account);
        var page = visitor.Page;
        await page.GotoAsync("/record");
        await StartAsync(visitor);
        await Expect(page.Locator("[data-warning=limit]")).ToContainTextAsync("within 1 min");
        await Expect(page.Locator("main")).ToContainTextAsync("ended at the limit", new() { Timeout = 60_000 });
        Assert.InRange(await DurationAsync(account, VideoOf(page)), 1, 60);

        await platform.Store.ExecuteAsync("update storage_quotas set bytes = 1 where owner_id = $1", id);
        await visitor.FollowAsync("Record another");
        await visitor.PressAsync("Start the preview");
        await visitor.PressAsync("Start recording");
        await Expect(page.Locator("[data-part=status]")).ToContainTextAsync("quota is used up");
    }

    [Fact]
    public async Task A_recording_that_the_server_has_ended_is_continued_until_the_sharing_stops()
    {
        using var account = await Account.NewAsync(platform);
        await using TcpProxy network = new("127.0.0.1", platform.Http.BaseAddress!.Port);
        await using var visitor = await OpenAsync(account, network: network);
        var page = visitor.Page;
        await page.GotoAsync("/record");
        await StartAsync(visitor);
        await RecordedAsync(page, "0:04");
        network.Cut();
        var video = await Poll.UntilAsync(
            async () =>
            {
                await platform.Store.ExecuteAsync("update upload_sessions set ends_at = now() where ends_at is not null");
                return (await account.GetAsync("/api/v1/videos?status=ready")).GetProperty("videos").EnumerateArray().ToList();
            },
            videos => videos.Count == 1,
            Timely.Within(60),
            "the abandoned recording's video"
        );
        network.Mend();
        var seconds = await SecondsAsync(page);
        await page.EvaluateAsync("unplug(sharedScreen)");

        await Expect(page.Locator("main")).ToContainTextAsync("because the sharing was stopped", _patiently);
        Assert.Equal(video[0].GetProperty("id").GetGuid(), VideoOf(page));
        await Poll.UntilAsync(
            () => DurationAsync(account, VideoOf(page)),
            length => length > seconds - 0.5,
            Timely.Within(60),
            "all of it"
        );
    }

    [Fact]
    public async Task Signing_out_in_another_tab_warns_and_then_ends_and_clears_the_recording()
    {
        const string Stored = """
            () => new Promise(done => indexedDB.open('recordings').onsuccess = async ({ target: { result } }) => {
                const count = name => new Promise(counted => result.transaction(name).objectStore(name).count().onsuccess = counted);
                done((await count('recordings')).target.result + (await count('slices')).target.result);
            })
            """;
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account);
        await visitor.Page.RouteAsync("**/web/recordings/*", route => route.AbortAsync());
        await visitor.Page.GotoAsync("/record");
        await StartAsync(visitor);
        await RecordedAsync(visitor.Page, "0:02");
        var tab = await visitor.Page.Context.NewPageAsync();
        await tab.GotoAsync("/account");
        var signOut = tab.Locator("main").GetByRole(AriaRole.Button, new() { Name = "Sign out", Exact = true }).First;
        await signOut.ClickAsync();
        await Expect(tab.Locator("#ask")).ToContainTextAsync("not completely uploaded");
        await tab.Locator("#ask [value=no]").ClickAsync();
        Assert.InRange(await tab.EvaluateAsync<int>(Stored), 2, 100);

        await signOut.ClickAsync();
        await tab.Locator("#ask [value=yes]").ClickAsync();
        await Expect(visitor.Page.Locator("[data-part=status]")).ToContainTextAsync("The recording has ended");
        await Expect(tab.GetByRole(AriaRole.Link, new() { Name = "Sign in" }).First).ToBeVisibleAsync();
        Assert.Equal(0, await tab.EvaluateAsync<int>(Stored));
        Assert.Equal("ended", await visitor.Page.EvaluateAsync<string>("sharedScreen.readyState"));
    }

    [Fact]
    public async Task A_backlog_that_cannot_be_read_for_a_while_is_still_sent()
    {
        const string FailReads = """
            () => {
              const read = IDBObjectStore.prototype.getAll;
              window.failures = 3;
              IDBObjectStore.prototype.getAll = function (...query) {
                if (this.name === 'slices' && failures-- > 0) throw new DOMException('', 'UnknownError');
                return read.apply(this, query);
              };
            }
            """;
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account);
        var page = visitor.Page;
        await page.GotoAsync("/record");
        await StartAsync(visitor);
        await RecordedAsync(page, "0:02");
        await page.EvaluateAsync(FailReads);
        await page.WaitForFunctionAsync("() => failures < 0");
        var seconds = await SecondsAsync(page);
        await visitor.PressAsync("Stop");

        await page.WaitForURLAsync("**/record?video=*");
        Assert.DoesNotContain("ended=", page.Url, StringComparison.Ordinal);
        Assert.InRange(await DurationAsync(account, VideoOf(page)), seconds - 0.5, seconds + 2);
    }

    [Fact]
    public async Task What_cannot_be_sent_goes_to_the_disk_and_not_into_memory()
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account);
        var page = visitor.Page;
        var devTools = await page.Context.NewCDPSessionAsync(page);
        await page.RouteAsync("**/web/recordings/*", route => route.AbortAsync());
        await page.GotoAsync("/record");
        await StartAsync(visitor);
        var (before, after) = (await MeasureAsync("0:04"), await MeasureAsync("0:14"));

        TestContext.Current.TestOutputHelper!.WriteLine($"Bytes on the disk and in memory: {before}, then {after}");
        Assert.InRange(after.Disk - before.Disk, 300_000, double.MaxValue);
        Assert.InRange(after.Memory - before.Memory, double.MinValue, (after.Disk - before.Disk) / 2);

        async Task<(double Disk, double Memory)> MeasureAsync(string time)
        {
            await RecordedAsync(page, time);
            await devTools.SendAsync("HeapProfiler.collectGarbage");
            var buffers = (await devTools.SendAsync("Runtime.getHeapUsage"))!.Value.GetProperty("backingStorageSize").GetDouble();
            return (await page.EvaluateAsync<double>("async () => (await navigator.storage.estimate()).usage"), buffers);
        }
    }

    [Theory]
    [InlineData("Object.defineProperty(window, 'isSecureContext', { value: false })", "only on sites with HTTPS")]
    [InlineData("delete window.MediaRecorder", "This browser cannot record")]
    public async Task A_browser_that_cannot_record_says_what_to_do(string lack, string advice)
    {
        using var account = await Account.NewAsync(platform);
        await using var visitor = await OpenAsync(account);
        await visitor.Page.AddInitScriptAsync(lack);
        await visitor.Page.GotoAsync("/record");
        await Expect(visitor.Page.GetByText(advice)).ToBeVisibleAsync();
        await Expect(visitor.Page.Locator("[data-recorder]")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_picker_opens_the_recorder_in_a_new_window_and_links_its_result()
    {
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var visitor = await OpenAsync(null);
        var (page, frame) = (visitor.Page, visitor.Page.FrameLocator("iframe"));
        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("teacher", "a")));
        var window = await page.RunAndWaitForPopupAsync(() => frame.GetByText("Record a video").ClickAsync());
        await window.Locator("[data-do=preview]").First.ClickAsync();
        await window.GetByText("Start recording").ClickAsync();
        await RecordedAsync(window, "0:02");
        await window.ScreenshotAsync(new() { Path = Repository.PathOf("artifacts/test-results/record-lti.png") });
        await window.Locator("[data-do=stop]").ClickAsync();
        await Expect(window.GetByText("The recording is saved")).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindingsAsync(window));
        await window.GetByText("Add to this course").ClickAsync();
        var link = await frame.Locator("pre").InnerTextAsync();
        await Poll.UntilAsync(() => window.IsClosed, Timely.Within(5), "the window's end");

        await page.GotoAsync(lms.PageOf(lms.ClaimsOf("pupil", "a", link)));
        await frame.Locator("media-controller[mediaduration]").WaitForAsync(new() { Timeout = Visitor.WithinMilliseconds });
        Assert.Empty(visitor.Errors);
    }

    private static async Task StartAsync(Visitor visitor)
    {
        await visitor.PressAsync("Start the preview");
        await visitor.PressAsync("Start recording");
        await Expect(visitor.Page.Locator("[data-part=status]")).ToHaveTextAsync("Recording.");
    }

    private static async Task RecordedAsync(IPage page, string time) =>
        await page.WaitForFunctionAsync("time => document.querySelector('[role=timer]').textContent >= time", time);

    private static Task<int> SecondsAsync(IPage page) =>
        page.EvaluateAsync<int>("document.querySelector('[role=timer]').textContent.split(':').reduce((sum, part) => sum * 60 + +part, 0)");

    private static Guid VideoOf(IPage page) => Guid.Parse(page.Url.Split("?video=")[1][..36]);

    private async Task<double> DurationAsync(Account owner, Guid video)
    {
        Assert.Equal("READY", await platform.EndStateAsync(video, viewer: owner.Http));
        return (await owner.GetAsync($"/api/v1/videos/{video}")).GetProperty("duration").GetDouble();
    }

    private async Task<Visitor> OpenAsync(Account? account, Device device = Device.Mouse, TcpProxy? network = null)
    {
        var visitor = await Visitor.OpenAsync(platform, account, device, network);
        await visitor.Page.Context.AddInitScriptAsync(KeepTracks);
        return visitor;
    }
}
