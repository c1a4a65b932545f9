using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;

namespace Processing.Worker.Live;

/// <summary>
/// A live session that this worker encodes. Renews it and decides when the broadcast is over: when the input is missing for too long, or at
/// the maximum length. It is not over while received media still waits to be listed.
/// </summary>
/// <param name="slot">The reserved slots. Tasks can use them until media arrives.</param>
internal sealed class Broadcast(
    ClaimedSession session,
    LiveSlot slot,
    LiveSessionQueue queue,
    StreamOptions streams,
    WorkerOptions options,
    TimeProvider time
) : IDisposable
{
    /// <summary>Minimum time between two messages to the owner about input problems, so that an unstable input sends few.</summary>
    private static readonly TimeSpan _tellsEvery = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _over = new();
    private readonly CancellationTokenSource _ending = new();
    private string _told = "";
    private long _toldAt;
    private long _seen;
    private int _generations;
    private volatile bool _isFlowing;

    public ClaimedSession Session => session;

    public IngestFollower Ingest { get; } = new(session.Ingest);

    /// <summary>Reports on the current input.</summary>
    public Func<InputReport?>? Report { get; set; }

    /// <summary>Cancelled when the broadcast is over and everything received is listed and recorded.</summary>
    public CancellationToken Over => _over.Token;

    /// <summary>Cancelled when the input must end: the stream was completed, or the broadcast reached its maximum length.</summary>
    public CancellationToken Ending => _ending.Token;

    public Generation Next() => new(session, ++_generations);

    /// <summary>Claims the slots, because media arrived that can be shown.</summary>
    public void TakeSlots() => slot.Take();

    /// <summary>Notes that media arrived.</summary>
    public void Seen()
    {
        _isFlowing = true;
        Volatile.Write(ref _seen, time.GetTimestamp());
    }

    /// <summary>Notes that all received media was listed or given up.</summary>
    public void Flushed() => _isFlowing = false;

    /// <returns>False if this worker no longer holds the session.</returns>
    public async Task<bool> BeatAsync(CancellationToken ct)
    {
        var seen = Volatile.Read(ref _seen);
        var report = _isFlowing ? Report?.Invoke() : null;
        var renewed = session with { Lease = SessionLease.Length(options) };
        if (await queue.RenewAsync(renewed, seen == 0 ? null : time.GetElapsedTime(seen), report, ct) is not { } beat)
        {
            return false;
        }

        await Ingest.ObserveAsync(beat);
        if (
            report is not null
            && string.Join(' ', report.Problems.Select(problem => problem.Message)) is var problems
            && problems != _told
            && (_toldAt == 0 || time.GetElapsedTime(_toldAt) > _tellsEvery)
        )
        {
            (_told, _toldAt) = (problems, time.GetTimestamp());
            await queue.TellInputAsync(session, problems.Length > 0 ? problems : "The input has no more problems.", ct);
        }

        if (beat.Status == StreamStatus.Complete)
        {
            await _ending.CancelAsync();
            if (_isFlowing)
            {
                return true;
            }

            await queue.CloseAsync(session, ct);
            await _over.CancelAsync();
            return false;
        }

        if (beat.Age?.TotalHours > options.LiveHoursMost)
        {
            await _ending.CancelAsync();
        }

        if (
            beat.Unfed > ProvisionWorkflow.ConfirmationWithin
            && await queue.FailUnfedAsync(
                session,
                $"The stream was READY for {ProvisionWorkflow.ConfirmationWithin.TotalMinutes:0} minutes without receiving any input.",
                ct
            )
        )
        {
            await _over.CancelAsync();
            return false;
        }

        var reason = _ending.IsCancellationRequested
            ? $"The broadcast reached the maximum length of {options.LiveHoursMost:0.###} h."
            : null;
        var awayFor = reason is null ? TimeSpan.FromSeconds(session.ReconnectSeconds ?? streams.ResumeWithinSeconds) : TimeSpan.Zero;
        if (
            (reason is not null || beat.Away > awayFor)
            && !_isFlowing
            && beat.Status is StreamStatus.Ready or StreamStatus.Live
            && await queue.CompleteAsync(session, awayFor, reason, ct)
        )
        {
            await _over.CancelAsync();
            return false;
        }

        return true;
    }

    public void Dispose()
    {
        Ingest.Dispose();
        _over.Dispose();
        _ending.Dispose();
    }
}
