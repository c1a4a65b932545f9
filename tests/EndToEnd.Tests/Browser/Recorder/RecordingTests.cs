using System.Net.Http.Json;
using EndToEnd.Tests.Browser.Engines;
using OpenQA.Selenium;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>Records the <see cref="Classroom"/> in Chromium and Firefox, and watches the video.</summary>
[Trait("Category", "Browser")]
public sealed class RecordingTests(Platform platform) : IAsyncLifetime
{
    private readonly Classroom _classroom = new();
    private Account _owner = null!;

    public async ValueTask InitializeAsync()
    {
        await _classroom.OpenAsync();
        _owner = await Account.NewAsync(platform);
    }

    public async ValueTask DisposeAsync()
    {
        _owner?.Dispose();
        await _classroom.DisposeAsync();
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task Frames_and_beeps_stay_together_after_pauses_and_in_a_hidden_tab(Engine engine)
    {
        await using Teacher teacher = new(platform, _classroom, engine);
        await teacher.RecordAsync(_owner);
        List<double> pauses = [];
        foreach (var seconds in (double[])[1.3, 2.4])
        {
            await Teacher.TalkAsync(3);
            pauses.Add(await teacher.PauseAsync(seconds));
        }

        teacher.HideTab();
        await Teacher.TalkAsync(6);
        Assert.InRange(await teacher.ShowTabAsync(), 5, 30);
        var lesson = await Lesson.WatchAsync(platform, _owner, await teacher.StopAsync());

        lesson.AssertFrames(pauses);
        lesson.AssertSync();
        Assert.Equal(teacher.Seconds, lesson.Seconds, 0.7);
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task The_audio_catches_up_after_the_computer_has_stalled_also_in_a_hidden_tab(Engine engine)
    {
        await using Teacher teacher = new(platform, _classroom, engine);
        await teacher.RecordAsync(_owner);
        await Teacher.TalkAsync(2);
        await teacher.StallAsync();
        teacher.HideTab();
        await Teacher.TalkAsync(2);
        await teacher.StallAsync();
        var stalledUntil = teacher.Seconds;
        await Teacher.TalkAsync(11);
        await teacher.ShowTabAsync();

        // Firefox's own times need about four seconds to settle.
        (await Lesson.WatchAsync(platform, _owner, await teacher.StopAsync())).AssertSync(fromBeep: (int)stalledUntil + 6);
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task A_computer_that_loses_sound_gets_a_warning_until_it_recovers(Engine engine)
    {
        await using Teacher teacher = new(platform, _classroom, engine);
        bool Warns() => teacher.Browser.FindElements(By.CssSelector("[data-warning=gaps]")).Count > 0;
        await teacher.RecordAsync(_owner);
        await Teacher.TalkAsync(5);
        Assert.False(Warns());

        await teacher.StallAsync(1);

        await teacher.ShowsAsync("[data-warning=gaps]", "The sound has gaps");
        await Poll.UntilAsync(() => !Warns(), Timely.Within(40), "the warning's end, 30 s after the last gap");
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task The_screen_and_the_camera_in_its_corner_go_on_in_a_hidden_tab(Engine engine)
    {
        await using Teacher teacher = new(platform, _classroom, engine) { NeedsCamera = true };
        await teacher.RecordAsync(_owner, "both");
        teacher.HideTab();
        await Teacher.TalkAsync(6);
        Assert.InRange(await teacher.ShowTabAsync(), 5, 30);
        var lesson = await Lesson.WatchAsync(platform, _owner, await teacher.StopAsync());

        lesson.AssertFrames();
        Assert.InRange(lesson.MaxCornerStillSeconds, 0, 1);
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task A_killed_browser_sends_the_rest_for_its_owner_only_and_says_so(Engine engine)
    {
        using var other = await Account.NewAsync(platform);
        await using Teacher teacher = new(platform, _classroom, engine);
        await teacher.RecordAsync(_owner);
        await Teacher.TalkAsync(3);
        teacher.Network.Cut();
        await Teacher.TalkAsync(7); // so that the server alone lacks more than is allowed
        await teacher.KillAsync();
        teacher.Network.Mend();

        await teacher.StartAsync();
        teacher.SignIn(other.Token);
        await teacher.OpenAsync("/record");
        await teacher.ShowsAsync("[data-phase=setup]");
        await Teacher.TalkAsync(1);
        Assert.DoesNotContain("Recording of", teacher.Browser.PageSource);
        Assert.InRange(teacher.StoredBytes, 1, long.MaxValue);
        Assert.Equal(0, await UploadsOfAsync(other));

        teacher.SignIn(_owner.Token);
        await teacher.OpenAsync("/library");
        await teacher.ShowsAsync(".leftover", "was interrupted, and has been saved");
        var video = Assert.Single((await _owner.GetAsync("/api/v1/videos")).GetProperty("videos").EnumerateArray());
        var lesson = await Lesson.WatchAsync(platform, _owner, video.GetProperty("id").GetGuid());
        lesson.AssertFrames();
        TestContext.Current.TestOutputHelper!.WriteLine($"{engine}: {teacher.Seconds - lesson.Seconds:F1} s are missing");
        Assert.InRange(teacher.Seconds - lesson.Seconds, -0.7, 5);
        Assert.Equal(0, teacher.StoredBytes);
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task Nothing_is_missing_after_a_cut_network_an_expired_login_and_a_killed_api(Engine engine)
    {
        using var other = await Account.NewAsync(platform);
        var email = (await _owner.GetAsync("/api/v1/auth/me")).GetProperty("email").GetString();
        var again = await platform.Http.PostForJsonAsync("/api/v1/auth/login", new { email, password = Account.Password });
        await using Teacher teacher = new(platform, _classroom, engine);
        await teacher.RecordAsync(_owner);
        teacher.Network.Cut();
        await teacher.ShowsAsync("[data-warning=network]", "kept in this browser");
        teacher.Network.Mend();

        using var ended = await _owner.Http.PostAsJsonAsync("/api/v1/auth/logout", new { }, Ct);
        await teacher.ShowsAsync("[data-warning=login]", "Sign in again");
        teacher.SignIn(other.Token);
        await Teacher.TalkAsync(5.5); // the longest wait between two attempts
        await teacher.ShowsAsync("[data-warning=login]");
        _owner.Http.DefaultRequestHeaders.Authorization = new("Bearer", $"{again.GetProperty("token")}");
        teacher.SignIn($"{again.GetProperty("token")}");
        await teacher.ShowsAsync(".recorder:not(:has([data-warning=login]))");

        await Task.WhenAll(Platform.UploadReplicas.Select(platform.KillAsync));
        var lesson = await Lesson.WatchAsync(platform, _owner, await teacher.StopAsync());

        Assert.Empty(lesson.Jumps);
        Assert.Equal(teacher.Seconds, lesson.Seconds, 0.7);
        Assert.Equal((1, 0), (await UploadsOfAsync(_owner), await UploadsOfAsync(other)));
    }

    [Theory]
    [MemberData(nameof(Teacher.Engines), MemberType = typeof(Teacher))]
    public async Task Discard_without_a_network_empties_the_browser_now_and_the_server_later(Engine engine)
    {
        await using Teacher teacher = new(platform, _classroom, engine);
        await teacher.RecordAsync(_owner);
        await Teacher.TalkAsync(2.5);
        teacher.Network.Cut();
        await Teacher.TalkAsync(2);
        Assert.InRange(teacher.StoredBytes, 1, long.MaxValue);
        await teacher.ClickAsync("[data-do=discard]");
        await teacher.ClickAsync("#ask [value=yes]");
        await teacher.ShowsAsync("[data-part=status]", "was discarded");
        Assert.Equal((0, 1), (teacher.StoredBytes, await UploadsOfAsync(_owner)));

        await teacher.Browser.Navigate().GoToUrlAsync("about:blank");
        teacher.Network.Mend();
        await teacher.OpenAsync("/library");
        await Poll.UntilAsync(() => UploadsOfAsync(_owner), count => count == 0, Timely.Within(20), "the recording's removal");
    }

    /// <summary>Counts unfinished uploads too.</summary>
    private async Task<long> UploadsOfAsync(Account account) =>
        await platform.Store.ScalarAsync<long>(
            "select count(*) from videos where owner_id = $1",
            (await account.GetAsync("/api/v1/auth/me")).GetProperty("id").GetGuid()
        );
}
