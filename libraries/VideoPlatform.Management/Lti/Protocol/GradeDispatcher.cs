namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Sends the scores that are due to the platforms' gradebooks.</summary>
internal sealed class GradeDispatcher(
    LtiScores scores,
    Gradebook gradebook,
    PollPace pace,
    TimeProvider time,
    ILogger<GradeDispatcher> logger
) : DueWork<ClaimedScore>("Grade", pace, time, logger)
{
    /// <summary>About three days.</summary>
    private const int MaxAttempts = 80;

    /// <summary>For a refusal that only a person can end. The score is sent again when the learner returns.</summary>
    private const int MaxRefusals = 3;

    protected override int Slots => 8;

    protected override TimeSpan? DelayAfter(int attempt) =>
        attempt < MaxAttempts ? Doubling(attempt, firstSeconds: 10, maxSeconds: 3600) : null;

    protected override Task<bool> KeepsPollingAsync(CancellationToken ct) => Task.FromResult(false);

    protected override async Task<IReadOnlyList<ClaimedScore>> ClaimAsync(
        IEnumerable<ClaimedScore> running,
        int free,
        CancellationToken ct
    ) => await scores.ClaimAsync(free, ct);

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedScore item, long claimedAt, CancellationToken ct)
    {
        try
        {
            await gradebook.AgreeAsync(item, ct);
            return new(AttemptEnd.Done);
        }
        catch (LtiException failure)
        {
            await (failure.IsTimeout ? scores.PauseAsync(item.PlatformId, ct) : Task.CompletedTask);
            var isFinal = failure.Status is 400 or 404 or 409 or 412 or 422 && item.Attempt >= MaxRefusals;
            return new(isFinal ? AttemptEnd.GivenUp : AttemptEnd.Retry, failure.Message) { Status = failure.Status };
        }
    }

    protected override async Task RecordAsync(IReadOnlyList<(ClaimedScore Item, AttemptOutcome Outcome)> ended, CancellationToken ct)
    {
        foreach (var (score, outcome) in ended)
        {
            await scores.FinishAsync(score, outcome, ct);
        }
    }
}
