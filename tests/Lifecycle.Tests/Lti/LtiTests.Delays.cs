using Lifecycle.Tests.Access;
using Microsoft.Extensions.DependencyInjection;
using Testing.Lti;
using VideoPlatform.Data;
using VideoPlatform.Management.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task A_score_that_is_sent_again_has_the_time_of_its_change()
    {
        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true)), _video, 0, 40);
        await SettleAsync();
        var first = _lms.LastScoreTime;

        await shared.Store.ExecuteAsync("update lti_scores set due = now(), attempts = 1"); // as if its attempt had died

        await Poll.UntilAsync(() => _lms.Scores.Count == 2, Timely.Within(10), "the repetition");
        Assert.Equal(first, _lms.LastScoreTime);
    }

    [Fact]
    public async Task A_playlists_score_waits_until_all_lengths_are_known()
    {
        var second = await shared.Store.UploadedAsync(_ownerId);
        var playlist = await _owner.ExpectAsync("POST playlists", new { title = "Week 1", video_ids = new[] { _video, second } }, "201");
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true, "playlist", playlist.Field("id")));

        var early = await PlayAsync(pupil, _video, 0, 100);
        await shared.Store.FinishAsync(await shared.Store.ClaimAsync());

        Assert.Equal((0, 55), (early, await PlayAsync(pupil, second, 0, 10)));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_timeout_holds_back_only_that_platforms_scores()
    {
        await using var slow = _lms;
        var slowPlatform = _platform;
        slow.HangsOnScores = true;
        var link = await LinkAsync(isGraded: true);
        for (var pupil = 0; pupil < 40; pupil++)
        {
            await PlayAsync(await LaunchAsync($"pupil {pupil}", "a", link), _video, 0, 10);
        }

        try
        {
            _lms = await TestLms.StartAsync(new(_host.Http.BaseAddress!, "/api/v1/auth/lti/keys"));
            _platform = $"lti/platforms/{(await _admin.ExpectAsync("POST lti/platforms", _lms.Settings, "201")).Field("id")}";
            await ConnectAsync(_teacher = await LaunchAsync("teacher", "b"), _owner);
            await PlayAsync(await LaunchAsync("pupil", "b", await LinkAsync(isGraded: true)), _video, 0, 10);

            await Poll.UntilAsync(() => !_lms.Scores.IsEmpty, TimeSpan.FromSeconds(30), "the other platform's score");
            Assert.Empty(await _host.Get<LtiScores>().ClaimAsync(1, Ct));
        }
        finally
        {
            await _admin.TryAsync($"DELETE {slowPlatform}", null);
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_launch_that_queues_too_long_is_asked_to_try_again()
    {
        // A launch holds one of the three slots until its command times out after 15 s, so the last ones queue for more than 25 s.
        var launches = await Task.WhenAll(Enumerable.Range(0, 10).Select(pupil => SignAsync(_lms.ClaimsOf($"pupil {pupil}", "a"))));
        await using var connection = await shared.Store.Database.Source.OpenConnectionAsync(Ct);
        await using var transaction = await connection.BeginTransactionAsync(Ct);
        await connection.ExecuteAsync("set local idle_in_transaction_session_timeout = 0", [], Ct);
        await connection.ExecuteAsync("lock table lti_sessions in share mode", [], Ct);

        var answers = await Task.WhenAll(launches.Select(launch => _host.Http.TryAsync("POST auth/lti/launch", launch)));
        await transaction.CommitAsync(Ct);

        Assert.All(answers, answer => Assert.Equal("503 unavailable", answer.Outcome));
        Assert.Contains(answers, answer => answer.Body.Field("detail") == "Too many launches are waiting. Try again.");
        await OpenAsync(await LaunchAsync("pupil 9", "a"));
    }

    [Fact]
    public async Task Known_keys_serve_for_six_hours_of_an_outage()
    {
        SkippingTime time = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            builder => builder.Services.AddSingleton<TimeProvider>(time),
            _allowsLms
        );
        foreach (var (hours, expected) in new[] { (0, "200"), (5, "200"), (7, "503 unavailable") })
        {
            (time.Skipped, _lms.RefusesKeys) = (TimeSpan.FromHours(hours), hours > 0);
            await host.Http.ExpectAsync("POST auth/lti/launch", await SignAsync(_lms.ClaimsOf("pupil", "a")), expected);
        }
    }
}
