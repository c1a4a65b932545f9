namespace Storage.Node.Log.Upkeep;

/// <summary>Runs checkpoints and compaction periodically, and the scrub beside them.</summary>
public sealed partial class LogMaintenance(
    NodeStore store,
    IOptions<NodeOptions> options,
    TimeProvider time,
    ILogger<LogMaintenance> logger
) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(TendAsync(stoppingToken), ScrubAsync(stoppingToken));

    private async Task TendAsync(CancellationToken ct)
    {
        using PeriodicTimer timer = new(TimeSpan.FromSeconds(options.Value.UpkeepSeconds), time);
        while (await timer.WaitForNextTickAsync(ct))
        {
            try
            {
                store.Log.SaveMarks();
                store.Log.Checkpoints.TakeDue();
                await store.Log.Compaction.RunAsync(options.Value.CompactAtGarbage, ct);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                Failures.Upkeep(logger, exception.Message); // nothing is lost; the next round retries
            }
        }
    }

    private async Task ScrubAsync(CancellationToken ct)
    {
        using PeriodicTimer timer = new(TimeSpan.FromHours(options.Value.ScrubHours), time);
        do // immediately, so that a node that is restarted every day is scrubbed too
        {
            var corrupt = await store.Log.Scrub.RunAsync((long)(options.Value.ScrubMegabytesPerSecond * (1 << 20)), time, ct);
            Failures.Scrubbed(logger, corrupt);
        } while (await timer.WaitForNextTickAsync(ct));
    }

    private static partial class Failures
    {
        [LoggerMessage(LogLevel.Warning, "Log maintenance was interrupted: {Reason}")]
        public static partial void Upkeep(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Information, "Scrub completed: {Corrupt} records are corrupt")]
        public static partial void Scrubbed(ILogger logger, int corrupt);
    }
}
