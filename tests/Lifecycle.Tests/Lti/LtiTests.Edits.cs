using System.Text.Json;
using Lifecycle.Tests.Access;
using Testing.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task A_grade_outlasts_a_new_selection_and_a_trim_and_starts_again_after_a_reset()
    {
        _lms.Dialect = LmsDialect.Moodle;
        var video = await LectureAsync(40);
        var link = await LinkAsync(isGraded: true, id: video);
        await WatchAsync(await ReturnAsync(), video, 40, (0, 20));
        Assert.Equal(50, await GradeAsync());

        _teacher = await LaunchAsync("teacher", "a");
        Assert.Equal("True", (await OpenAsync(_teacher)).Field("suggests_grade"));
        link = await _lms.AcceptLinkAsync(
            (await _teacher.ExpectAsync("POST lti/session/links", new { kind = "video", id = video }, "200")).Field("jwt")
        );
        Assert.Equal(50, await GradeAsync());

        await TrimAsync(video, 20, 40, of: 40);
        var pupil = await ReturnAsync();
        Assert.Equal(50, await GradeAsync());
        await WatchAsync(pupil, video, 20, (0, 15));
        Assert.Equal(75, await GradeAsync());

        _lms.Reset();
        await WatchAsync(await ReturnAsync(), video, 20, (0, 2));
        Assert.Equal(10, await GradeAsync());

        async Task<HttpClient> ReturnAsync()
        {
            var launch = await LaunchAsync("pupil", "a", link);
            await OpenAsync(launch);
            return launch;
        }
    }

    [Fact]
    public async Task A_new_file_has_no_progress_and_a_player_of_the_old_one_earns_none_for_it()
    {
        var video = await LectureAsync(40);
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, id: video));
        await WatchAsync(pupil, video, 40, (0, 8));

        await ReplaceAsync(video, 100);
        Assert.Equal("20", (await WatchAsync(pupil, video, 40, (0, 40))).Field("percent"));
        await _owner.ExpectAsync($"DELETE videos/{video}/versions/1", null, "200");
        Assert.Equal("20", (await WatchAsync(pupil, video, 40, (0, 40))).Field("percent"));

        Assert.Equal("30", (await WatchAsync(pupil, video, 100, (70, 100))).Field("percent"));
    }

    [Fact]
    public async Task A_player_keeps_its_version_when_a_new_one_has_the_same_length()
    {
        var video = await LectureAsync(40);
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, id: video));
        await ReplaceAsync(video, 40);
        await shared.Store.ExecuteAsync("update video_versions set created_at = now() - interval '1 hour' where version = 1");

        var report = new
        {
            video_id = video,
            duration = 40,
            age = 600,
            played = new[] { new { start = 0, end = 40 } },
        };
        Assert.Equal("0", (await pupil.ExpectAsync("POST lti/session/progress", report, "200")).Field("percent"));

        Assert.Equal("25", (await WatchAsync(pupil, video, 40, (0, 10))).Field("percent"));
    }

    [Fact]
    public async Task A_full_score_needs_every_video_until_a_deleted_one_can_no_longer_be_restored()
    {
        var (lecture, note) = (await LectureAsync(10_000), await LectureAsync(10));
        var playlist = await _owner.ExpectAsync("POST playlists", new { title = "Week 1", video_ids = new[] { lecture, note } }, "201");
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, "playlist", playlist.Field("id")));
        await WatchAsync(pupil, lecture, 10_000, (0, 10_000));

        await _owner.ExpectAsync($"DELETE videos/{note}", null, "204");
        await OpenAsync(pupil);
        Assert.Equal(99, await GradeAsync());
        await shared.Store.ExecuteAsync("update restorable_videos set until = now()");
        Assert.Equal(99, await GradeAsync());

        await OpenAsync(pupil);
        Assert.Equal(100, await GradeAsync());
    }

    [Theory]
    [InlineData(100, 0.3, 50, 50.4, 99.6)]
    [InlineData(98, 0, 49, 51, 100)]
    [InlineData(30, 10, 30, 20, 40)]
    [InlineData(10, 90, 1e9, 5, 5)]
    public async Task Small_gaps_count_as_watched_and_skips_do_not(int percent, double a, double b, double c, double d)
    {
        var video = await LectureAsync(100);
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, id: video));

        Assert.Equal($"{percent}", (await WatchAsync(pupil, video, 100, (c, d), (a, b))).Field("percent"));
        foreach (var played in (object?[])[null, new { start = -1, end = 1 }, new { start = 2, end = 1 }])
        {
            await pupil.ExpectAsync(
                "POST lti/session/progress",
                new
                {
                    video_id = video,
                    duration = 100,
                    played = new[] { played },
                },
                "400 invalid-field"
            );
        }
    }

    private static Task<JsonElement> WatchAsync(
        HttpClient launch,
        Guid videoId,
        double duration,
        params (double From, double To)[] ranges
    ) =>
        launch.ExpectAsync(
            "POST lti/session/progress",
            new
            {
                videoId,
                duration,
                played = ranges.Select(range => new { start = range.From, end = range.To }),
            },
            "200"
        );

    private async Task<Guid> LectureAsync(int seconds)
    {
        var video = await shared.Store.UploadedAsync(_ownerId);
        await PublishAsync(seconds, seconds);
        return video;
    }

    private async Task TrimAsync(Guid video, int start, int end, int of)
    {
        await _owner.ExpectAsync($"PUT videos/{video}/trim", new { start, end }, "202");
        await PublishAsync(end - start, of);
    }

    private async Task ReplaceAsync(Guid video, int seconds)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0a video"u8.ToArray()), "file", "new.mp4" } };
        var token = await _owner.ExpectAsync("POST upload-tokens", new { replaces = video }, "201");
        using var sent = await _host.Http.PostAsync(token.Field("upload_url"), form, Ct);
        sent.EnsureSuccessStatusCode();
        await PublishAsync(seconds, seconds);
    }

    private async Task PublishAsync(int seconds, int of) =>
        await shared.Store.FinishAsync(await shared.Store.ClaimAsync(), $$"""{"durationSeconds":{{seconds}},"untrimmedSeconds":{{of}}}""");
}
