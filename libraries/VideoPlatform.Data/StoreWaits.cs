using Microsoft.Extensions.Logging;

namespace VideoPlatform.Data;

public static partial class StoreWaits
{
    private static readonly TimeSpan _between = TimeSpan.FromMilliseconds(200);

    /// <summary>Waits until the step "migrations" has applied every migration of this build.</summary>
    public static Task UntilMigratedAsync(SchemaMigrations migrations, TimeProvider time, ILogger logger, CancellationToken ct) =>
        UntilDoneAsync(
            "schema",
            async within => await migrations.FindMissingAsync(within) is { } missing ? $"migration {missing} has not been applied" : null,
            time,
            logger,
            ct
        );

    /// <summary>Repeats <paramref name="work"/> until it is done, even while its store is unavailable.</summary>
    /// <param name="work">Returns why it is not done yet, or null.</param>
    public static async Task UntilDoneAsync(
        string what,
        Func<CancellationToken, Task<string?>> work,
        TimeProvider time,
        ILogger logger,
        CancellationToken ct
    )
    {
        for (var told = ""; ; )
        {
            string? reason;
            try
            {
                reason = await work(ct);
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                reason = exception.Message;
            }

            if (reason is null)
            {
                return;
            }

            if (reason != told)
            {
                Log.Waiting(logger, what, told = reason);
            }

            await Task.Delay(_between, time, ct);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Waiting for the {What}: {Reason}")]
        public static partial void Waiting(ILogger logger, string what, string reason);
    }
}
