namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Sends the scores that are due to the platforms' gradebooks.</summary>
internal sealed partial class GradeDispatcher(LtiScores scores, Gradebook gradebook, ILogger<GradeDispatcher> logger)
{
    private const int MaxConcurrent = 8;

    public async Task PassAsync(CancellationToken ct)
    {
        while (await scores.ClaimAsync(MaxConcurrent, ct) is { Count: > 0 } claimed)
        {
            await Task.WhenAll(claimed.Select(score => SendAsync(score, ct)));
        }
    }

    private async Task SendAsync(ClaimedScore score, CancellationToken ct)
    {
        string? error = null;
        try
        {
            await gradebook.RaiseAsync(score, ct);
        }
        catch (LtiException failure)
        {
            error = failure.Message;
            Log.Failed(logger, score.PlatformId, error);
            if (failure.IsTimeout)
            {
                await scores.PauseAsync(score.PlatformId, ct);
            }
        }

        await scores.FinishAsync(score, error, ct);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "A grade was not sent to learning platform {PlatformId}: {Reason}")]
        public static partial void Failed(ILogger logger, Guid platformId, string reason);
    }
}
