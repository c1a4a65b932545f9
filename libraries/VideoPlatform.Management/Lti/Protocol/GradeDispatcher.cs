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
            await gradebook.RaiseAsync(item, ct);
            return new(AttemptEnd.Done);
        }
        catch (LtiException failure)
        {
            await (failure.IsTimeout ? scores.PauseAsync(item.PlatformId, ct) : Task.CompletedTask);
            return new(AttemptEnd.Retry, failure.Message);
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
