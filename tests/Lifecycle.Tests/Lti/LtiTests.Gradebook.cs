namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Theory]
    [InlineData(200, """[{"userId":"pupil","resultScore":8,"resultMaximum":10}]""", "kept")]
    [InlineData(200, """[{"userId":"pupil","resultScore":"0.4"}]""", "kept")]
    [InlineData(200, """[null,{"userId":"other","resultScore":1},{"userId":"pupil","resultScore":1,"resultMaximum":0}]""", "sent")]
    [InlineData(403, "", "sent")]
    [InlineData(404, "", "sent")]
    [InlineData(503, "", "retried")]
    public async Task A_learner_whose_records_were_lost_keeps_a_higher_grade(int status, string results, string expected)
    {
        _lms.Grades = (status, results);

        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true)), _video, 0, 40);

        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select sent_at is not null from lti_scores"),
            Timely.Within(10),
            "the attempt"
        );
        var unsent = await shared.Store.ScalarAsync<bool>("select due is null from lti_scores") ? "kept" : "retried";
        Assert.Equal(expected, _lms.Scores.IsEmpty ? unsent : "sent");
    }

    [Fact]
    public async Task A_higher_score_is_newer_than_the_grade_and_only_a_full_one_is_an_attempt_in_Canvas()
    {
        _lms.Grades = (200, """[{"userId":"pupil","resultScore":60,"resultMaximum":200}]""");
        await PlayAsync(await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true)), _video, 0, 40);
        await Poll.UntilAsync(() => !_lms.Scores.IsEmpty, Timely.Within(10), "the score");
        var first = _lms.LastScoreTime;
        Assert.Contains("\"new_submission\":false", _lms.LastScore!.ToJsonString());

        await shared.Store.ExecuteAsync("update lti_scores set percent = 100, due = now(), lease_token = null");

        await Poll.UntilAsync(() => _lms.Scores.Count == 2, Timely.Within(10), "the full score");
        Assert.True(_lms.LastScoreTime > first);
        Assert.Contains("\"new_submission\":true", _lms.LastScore.ToJsonString());
    }
}
