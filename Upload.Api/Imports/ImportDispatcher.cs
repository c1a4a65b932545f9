using Lifecycle.Store.Limiting;
using Upload.Api.Uploads;

namespace Upload.Api.Imports;

internal sealed class ImportSignal : Signal;

/// <summary>Runs due imports on this replica, and records how each attempt ended. At shutdown it releases them.</summary>
internal sealed partial class ImportDispatcher(
    ImportLeases leases,
    ImportTransfer transfer,
    ImportSignal signal,
    PollPace pace,
    IOptions<ImportOptions> options,
    TimeProvider time,
    ILogger<ImportDispatcher> logger
) : BackgroundService
{
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _recordWithin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _afterOutage = TimeSpan.FromSeconds(15);

    private readonly List<(Guid OwnerId, Task Attempt)> _running = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (options.Value.MaxConcurrent > 0 && !stoppingToken.IsCancellationRequested)
        {
            var wait = await PassAsync(stoppingToken);
            using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
            await Task.WhenAny(_running.Select(each => each.Attempt).Append(signal.WaitAsync(wait, waiting.Token)));
            await waiting.CancelAsync();
        }

        await Task.WhenAll(_running.Select(each => each.Attempt));
    }

    /// <returns>The time until the next pass, unless an import is created or ends first.</returns>
    private async Task<TimeSpan> PassAsync(CancellationToken ct)
    {
        _running.RemoveAll(each => each.Attempt.IsCompleted);
        try
        {
            if (!await leases.HasOpenAsync(ct))
            {
                return pace.UntilNext(_poll);
            }

            while (_running.Count < options.Value.MaxConcurrent && await leases.ClaimAsync(BusyOwners(), ct) is { } import)
            {
                _running.Add((import.OwnerId, AttemptAsync(import, ct)));
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Shutdown.
        }
        catch (Exception exception)
        {
            Log.NotClaimed(logger, exception.Message);
        }

        return _poll;
    }

    private Guid[] BusyOwners() =>
        [
            .. _running
                .CountBy(each => each.OwnerId)
                .Where(owner => 2 * owner.Value >= options.Value.MaxConcurrent)
                .Select(owner => owner.Key),
        ];

    private async Task AttemptAsync(ClaimedImport import, CancellationToken ct)
    {
        try
        {
            await transfer.RunAsync(import, ct);
        }
        catch (Exception failure)
        {
            using CancellationTokenSource within = new(_recordWithin, time);
            try
            {
                await RecordAsync(import, failure, within.Token);
            }
            catch (Exception exception)
            {
                Log.NotRecorded(logger, import.Id, exception.Message);
            }
        }
    }

    private Task RecordAsync(ClaimedImport import, Exception failure, CancellationToken ct)
    {
        var isOutage = Outages.IsOutage(failure);
        var delay = TimeSpan.FromSeconds(options.Value.RetrySeconds);
        if (
            !isOutage
            && failure
                is not (ImportException or BodyException or StorageQuotaException or QuotaExceededException or OperationCanceledException)
        )
        {
            Log.Broke(logger, failure, import.Id);
            return leases.RetryAsync(import, "The file could not be stored.", delay, ct);
        }

        Log.Stopped(logger, import.Id, failure.Message);
        return failure switch
        {
            ImportException { IsPermanent: false } => leases.RetryAsync(import, failure.Message, delay, ct),
            ImportException or StorageQuotaException or QuotaExceededException => leases.FailAsync(import, failure.Message, ct),
            BodyException => leases.FailAsync(
                import,
                $"{failure.Message} Use the address of the video file itself. {CloudLinks.Advice}",
                ct
            ),
            _ => leases.ReleaseAsync(import, isOutage ? _afterOutage : TimeSpan.Zero, ct),
        };
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Imports cannot be claimed: {Reason}")]
        public static partial void NotClaimed(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Information, "An attempt of import {ImportId} has stopped: {Reason}")]
        public static partial void Stopped(ILogger logger, Guid importId, string reason);

        [LoggerMessage(LogLevel.Error, "An attempt of import {ImportId} failed unexpectedly")]
        public static partial void Broke(ILogger logger, Exception exception, Guid importId);

        [LoggerMessage(LogLevel.Warning, "The end of an attempt of import {ImportId} was not recorded; its lease will expire: {Reason}")]
        public static partial void NotRecorded(ILogger logger, Guid importId, string reason);
    }
}
