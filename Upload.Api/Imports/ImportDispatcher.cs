using Lifecycle.Store.Limiting;
using Upload.Api.Uploads;

namespace Upload.Api.Imports;

internal sealed class ImportSignal : Signal;

/// <summary>Runs due imports on this replica. One account gets at most half of its slots.</summary>
internal sealed class ImportDispatcher(
    ImportLeases leases,
    ImportTransfer transfer,
    ImportSignal signal,
    PollPace pace,
    IOptions<ImportOptions> options,
    TimeProvider time,
    ILogger<ImportDispatcher> logger
) : DueWork<ClaimedImport>("Import", pace, time, logger, signal)
{
    private static readonly TimeSpan _afterOutage = TimeSpan.FromSeconds(15);

    private bool _hasOpen;

    protected override int Slots => options.Value.MaxConcurrent;

    protected override LogLevel FailureLevel => LogLevel.Information;

    protected override string UnexpectedFailure => "The file could not be stored.";

    /// <summary>The first delay. Only the row knows the attempts since the last progress, so its SQL doubles it and gives up.</summary>
    protected override TimeSpan? DelayAfter(int attempt) => TimeSpan.FromSeconds(options.Value.RetrySeconds);

    protected override Task<bool> KeepsPollingAsync(CancellationToken ct) => Task.FromResult(_hasOpen);

    protected override async Task<IReadOnlyList<ClaimedImport>> ClaimAsync(
        IEnumerable<ClaimedImport> running,
        int free,
        CancellationToken ct
    )
    {
        Guid[] busyOwners = [.. running.CountBy(each => each.OwnerId).Where(owner => 2 * owner.Value >= Slots).Select(owner => owner.Key)];
        _hasOpen = await leases.HasOpenAsync(ct);
        return _hasOpen && await leases.ClaimAsync(busyOwners, ct) is { } import ? [import] : [];
    }

    protected override async Task<AttemptOutcome> AttemptAsync(ClaimedImport item, long claimedAt, CancellationToken ct)
    {
        try
        {
            await transfer.RunAsync(item, ct);
            return new(AttemptEnd.Done);
        }
        catch (Exception failure) when (OutcomeOf(failure) is { } outcome)
        {
            return outcome;
        }
    }

    protected override Task ReleaseAsync(ClaimedImport item, TimeSpan delay, CancellationToken ct) => leases.ReleaseAsync(item, delay, ct);

    /// <summary>A transfer records its own success.</summary>
    protected override async Task RecordAsync(IReadOnlyList<(ClaimedImport Item, AttemptOutcome Outcome)> ended, CancellationToken ct)
    {
        foreach (var (import, outcome) in ended.Where(each => each.Outcome.End != AttemptEnd.Done))
        {
            await (
                outcome.RetryAfter is { } delay
                    ? leases.RetryAsync(import, outcome.Reason!, delay, ct)
                    : leases.FailAsync(import, outcome.Reason!, ct)
            );
        }
    }

    /// <returns>Null if the failure is unexpected.</returns>
    private static AttemptOutcome? OutcomeOf(Exception failure) =>
        failure switch
        {
            ImportException { IsPermanent: false } => new(AttemptEnd.Retry, failure.Message),
            ImportException or StorageQuotaException or QuotaExceededException => new(AttemptEnd.GivenUp, failure.Message),
            BodyException => new(AttemptEnd.GivenUp, $"{failure.Message} Use the address of the video file itself. {CloudLinks.Advice}"),
            // A cancelled read has a socket's error as its cause, and would look like an outage.
            OperationCanceledException { InnerException: not TimeoutException } => new(AttemptEnd.Released),
            _ when Outages.IsOutage(failure) => new(AttemptEnd.Released, failure.Message) { Delay = _afterOutage },
            _ => null,
        };
}
