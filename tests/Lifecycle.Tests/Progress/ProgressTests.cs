using System.Text.Json;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Groups;
using VideoPlatform.Client;
using VideoPlatform.Management.Progress;

namespace Lifecycle.Tests.Progress;

/// <summary>Each test has a private course of two lectures of 100 s, which its teacher has shared with a pupil's class.</summary>
public sealed partial class ProgressTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestGroup _class = null!;
    private Person _teacher = null!;
    private Person _pupil = null!;
    private Guid _first;
    private Guid _second;
    private Guid _course;

    public async ValueTask InitializeAsync()
    {
        _host = await shared.HostAsync();
        _class = await TestGroup.CreateAsync(_host);
        (_teacher, _pupil) = (await Person.UnverifiedAsync(_host), await PupilAsync());
        (_first, _second) = (await LectureAsync("Cells"), await LectureAsync("=Genes"));
        _course = (await _teacher.Client.CreatePlaylistAsync(new("Biology", VideoIds: [_first, _second]), Ct)).Id;
        await _class.Admin.ExpectAsync($"PUT playlists/{_course}/access/{_class.Id}", new { role = "viewer" }, "200");
    }

    public ValueTask DisposeAsync()
    {
        Array.ForEach([_teacher.Http, _pupil.Http, _class.Admin, _class.Manager.Http], http => http.Dispose());
        return default;
    }

    [Fact]
    public async Task A_viewer_continues_with_another_login_and_no_other_account_sees_it()
    {
        Assert.False(await WatchAsync(_first, (0, 40)));

        using var phone = _host.Client((await _host.LoginAsync(_pupil.Email, Ct)).Token);
        var kept = Assert.Single((await (_pupil with { Http = phone }).Client.GetProgressAsync(ct: Ct)).Videos);
        Assert.Equal((_first, 40, false, _course), (kept.VideoId, kept.Position, kept.IsFinished, kept.PlaylistId!.Value));
        foreach (var other in (HttpClient[])[_teacher.Http, _class.Admin, _class.Manager.Http])
        {
            Assert.Equal("[]", (await other.ExpectAsync($"GET progress?playlist_id={_course}", null, "200")).Field("videos"));
        }

        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from completions where user_id = $1", _pupil.Id));
    }

    [Fact]
    public async Task Nine_tenths_finish_a_video_and_neither_a_skip_nor_a_repetition_counts()
    {
        Assert.False(await WatchAsync(_first, (0, 50), (95, 100)));
        Assert.False(await WatchAsync(_first, (0, 84)));
        Assert.True(await WatchAsync(_first, (84, 85)));
        Assert.True(await WatchAsync(_first, (0, 1)));
    }

    [Fact]
    public async Task A_position_follows_a_trim_and_a_new_file_keeps_only_the_tick()
    {
        await WatchAsync(_first, (0, 60));
        await _teacher.Http.ExpectAsync($"PUT videos/{_first}/trim", new { start = 20, end = 70 }, "202");
        await PublishAsync(50);
        Assert.Equal((40, false), await StateOfAsync(_first));
        Assert.True((await _pupil.Client.RecordProgressAsync(_first, 46, new(50, [new(40, 46)]), ct: Ct)).IsFinished);

        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0a video"u8.ToArray()), "file", "new.mp4" } };
        var token = await _teacher.Http.ExpectAsync("POST upload-tokens", new { replaces = _first }, "201");
        using var sent = await _host.Http.PostAsync(token.Field("upload_url"), form, Ct);
        sent.EnsureSuccessStatusCode();
        await PublishAsync(200);

        Assert.Equal((0, true), await StateOfAsync(_first));
    }

    [Fact]
    public async Task A_position_follows_a_cut_and_what_was_cut_neither_counts_as_played_nor_is_missed()
    {
        await WatchAsync(_second, (0, 20), (60, 100));
        await WatchAsync(_first, (0, 70));
        foreach (var video in new[] { _first, _second })
        {
            await _teacher.Client.TrimAsync(video, new TrimEdit(Cuts: [new(20, 60)]), Ct);
            await PublishAsync(60);
        }

        Assert.Equal((30, false), await StateOfAsync(_first));
        Assert.True((await StateOfAsync(_second)).IsFinished);
        await _pupil.Client.ForgetProgressAsync(_first, Ct);
        Assert.False((await _pupil.Client.RecordProgressAsync(_first, 52, new(60, [new(0, 52)]), ct: Ct)).IsFinished);

        await _teacher.Client.UndoTrimAsync(_first, Ct);
        await PublishAsync(100);
        Assert.Equal((92, false), await StateOfAsync(_first));
    }

    [Fact]
    public async Task A_trim_finishes_a_video_for_those_who_have_watched_the_rest_until_it_is_undone()
    {
        await AskAsync();
        await WatchAsync(_first, (0, 80));
        await StudyAsync(_pupil, _first, 80);
        await _teacher.Http.ExpectAsync($"PUT videos/{_first}/trim", new { start = 10, end = 80 }, "202");
        await PublishAsync(70);
        Assert.Equal((true, 1, 1), await TicksAsync());

        await _teacher.Http.ExpectAsync($"DELETE videos/{_first}/trim", null, "202");
        await PublishAsync(100);
        Assert.Equal((false, 0, 0), await TicksAsync());

        async Task<(bool, int, int)> TicksAsync()
        {
            var list = await _teacher.Client.GetCompletionAsync(_course, ct: Ct);
            return ((await StateOfAsync(_first)).IsFinished, (await CardAsync(_pupil)).Finished, list.Learners[0].Finished.Count);
        }
    }

    [Fact]
    public async Task Progress_is_forgotten_cleared_and_turned_off_by_its_viewer()
    {
        await WatchAsync(_first, (0, 40));
        await WatchAsync(_second, (0, 40));
        var page = await _pupil.Http.ExpectAsync("GET progress?limit=1", null, "200");
        Assert.Equal($"{_second}", page.Field("next"));
        Assert.Contains($"{_first}", $"{await _pupil.Http.ExpectAsync($"GET progress?after={_second}", null, "200")}");

        await _pupil.Client.ForgetProgressAsync(_second, Ct);
        Assert.Equal([_first], await KeptAsync());
        await _pupil.Client.ClearProgressAsync(Ct);
        Assert.Empty(await KeptAsync());

        await WatchAsync(_first, (0, 40));
        await _pupil.Client.SwitchProgressAsync(false, Ct);
        await _pupil.Http.ExpectAsync($"POST progress/{_first}", new { position = 1, duration = 100 }, "403 forbidden");
        Assert.Empty(await KeptAsync());

        await _pupil.Client.SwitchProgressAsync(true, Ct);
        await WatchAsync(_first, (0, 40));
        Assert.Equal([_first], await KeptAsync());
    }

    [Fact]
    public async Task Nothing_is_recorded_while_the_site_keeps_no_progress()
    {
        await _class.Admin.ExpectAsync("PATCH site/setup", new { keeps_progress = false }, "200");
        var (outcome, _) = await _pupil.Http.TryAsync($"POST progress/{_first}", new { position = 1, duration = 100 });
        var progress = await _pupil.Client.GetProgressAsync(ct: Ct);
        await _class.Admin.ExpectAsync("PATCH site/setup", new { keeps_progress = true }, "200");

        Assert.Equal(("403 forbidden", false, true, 0), (outcome, progress.IsOffered, progress.IsOn, progress.Videos.Count));
    }

    [Fact]
    public async Task Progress_expires_after_13_months()
    {
        await WatchAsync(_first, (0, 40));
        await WatchAsync(_second, (0, 40));
        const string Age = "update viewer_progress set updated_at = now() - interval '13 months' + $2 where video_id = $1";
        await _store.ExecuteAsync(Age, _first, TimeSpan.FromHours(1));
        await _store.ExecuteAsync(Age, _second, TimeSpan.FromHours(-1));
        Assert.Equal([_first], await _pupil.Client.ListProgressAsync(Ct).Select(video => video.VideoId).ToListAsync(Ct));

        await _host.Get<ProgressStore>().DeleteExpiredAsync(Ct);

        Assert.Equal([_first], await KeptAsync());
    }

    [Fact]
    public async Task A_deleted_video_s_progress_returns_with_it_and_is_removed_with_it()
    {
        await AskAsync();
        await WatchAsync(_first, (0, 40));
        await StudyAsync(_pupil, _first, 100);
        await _teacher.Http.ExpectAsync($"DELETE videos/{_first}", null, "204");
        Assert.Empty((await _pupil.Client.GetProgressAsync(ct: Ct)).Videos);
        await _teacher.Http.ExpectAsync($"POST videos/{_first}/restore", null, "200");
        Assert.Equal((40, false), await StateOfAsync(_first));

        await _teacher.Http.ExpectAsync($"DELETE videos/{_first}", null, "204");
        await _store.ExecuteAsync("delete from restorable_videos where video_id = $1", _first);

        Assert.Equal((0, 0), ((await KeptAsync()).Count, await RecordedAsync()));
    }

    [Theory]
    [InlineData("""{"duration":100}""")]
    [InlineData("""{"position":-1,"duration":100}""")]
    [InlineData("""{"position":1}""")]
    [InlineData("""{"position":1,"duration":100,"played":[null]}""")]
    [InlineData("""{"position":1,"duration":100,"played":[{"start":2,"end":1}]}""")]
    public async Task An_impossible_report_is_refused(string report)
    {
        await _pupil.Http.ExpectAsync($"POST progress/{_first}", JsonElement.Parse(report), "400 invalid-field");
        Assert.Empty(await KeptAsync());
    }

    [Fact]
    public async Task A_course_s_card_counts_what_the_viewer_can_watch_and_has_a_cover_that_opens()
    {
        await _store.ExecuteAsync("""update video_versions set summary = '{"renditions":[],"poster":true}' where video_id = $1""", _first);
        var card = await CardAsync(_pupil);
        Assert.Equal((2, 2, 0, false), (card.Lessons, card.NewLessons, card.Finished, card.Editable));
        Assert.Contains($"/stream/{_first}/poster?token=", card.Cover, StringComparison.Ordinal);

        await WatchAsync(_first, (0, 100));
        card = await CardAsync(_pupil);
        Assert.Equal((1, 1), (card.NewLessons, card.Finished));

        await _teacher.Client.UpdatePlaylistAsync(_course, new(Visibility: "public"), Ct);
        await _teacher.Http.ExpectAsync($"PATCH videos/{_second}", new { visibility = "unlisted" }, "200");
        card = await CardAsync(_pupil with { Http = _host.Http });
        Assert.Equal((1, 0), (card.Lessons, card.Finished));
        Assert.DoesNotContain($"{_first}", card.Cover ?? "", StringComparison.Ordinal);
        Assert.True((await CardAsync(_teacher)).Editable);
    }

    [Fact]
    public async Task An_owner_s_list_says_which_private_videos_a_class_watches()
    {
        await _teacher.Client.RemoveFromPlaylistAsync(_course, _second, Ct);
        Assert.Equal([$"{_first}"], await SharedAsync(_teacher, "own"));
        Assert.Empty(await SharedAsync(_pupil, "shared"));

        await _teacher.Client.CreateShareLinkAsync(videoId: _second, ct: Ct);
        Assert.Equal([$"{_second}", $"{_first}"], await SharedAsync(_teacher, "own"));

        static async Task<IEnumerable<string>> SharedAsync(Person reader, string scope) =>
            from video in (await reader.Http.ExpectAsync($"GET videos?views=true&scope={scope}", null, "200"))
                .GetProperty("videos")
                .EnumerateArray()
            where video.TryGetProperty("is_shared", out _)
            select video.Field("id");
    }

    private ValueTask<CourseInfo> CardAsync(Person viewer) =>
        viewer.Client.ListCoursesAsync(ct: Ct).FirstAsync(course => course.Id == $"{_course}", Ct);

    /// <returns>Whether it is finished.</returns>
    private async Task<bool> WatchAsync(Guid video, params (double From, double To)[] ranges)
    {
        PlayedReport report = new(100, [.. ranges.Select(range => new PlayedSpan(range.From, range.To))]);
        return (await _pupil.Client.RecordProgressAsync(video, ranges[^1].To, report, _course, Ct)).IsFinished;
    }

    private async Task<(double Position, bool IsFinished)> StateOfAsync(Guid video)
    {
        var kept = Assert.Single((await _pupil.Client.GetProgressAsync(video, ct: Ct)).Videos);
        return (kept.Position, kept.IsFinished);
    }

    private Task<List<Guid>> KeptAsync() =>
        _store.QueryAsync("select video_id from viewer_progress where user_id = $1", row => row.GetGuid(0), _pupil.Id);

    private async Task<Person> PupilAsync()
    {
        var pupil = await Person.InvitedAsync(_host, _class.Admin);
        await _class.Admin.ExpectAsync($"PUT {_class.Path}/members/{pupil.Id}", new { role = "member" }, "204");
        return pupil;
    }

    private async Task<Guid> LectureAsync(string title)
    {
        var video = await _store.UploadedAsync(_teacher.Id);
        await PublishAsync(100);
        await _teacher.Http.ExpectAsync($"PATCH videos/{video}", new { visibility = "private", title }, "200");
        return video;
    }

    private async Task PublishAsync(int seconds) =>
        await _store.FinishAsync(await _store.ClaimAsync(), $$"""{"durationSeconds":{{seconds}},"untrimmedSeconds":100}""");
}
