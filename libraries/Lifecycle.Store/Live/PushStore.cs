using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Lifecycle.Store.Live;

/// <summary>A stretch of a push, in milliseconds from its beginning.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PushRange(long Start, long End);

public enum PieceOutcome
{
    Stored,

    /// <summary>The push is unknown or finished.</summary>
    Unwanted,

    /// <summary>The broadcast is ahead of the highest bit rate. The ingest keeps the piece, and tries again.</summary>
    TooFast,
}

/// <summary>Takes over what ingests have spooled (ADR 66).</summary>
public sealed class PushStore(LifecycleDatabase database, ObjectStore objects, StreamTransitions moves)
{
    /// <summary>Each costs its recording several runs of ffmpeg.</summary>
    private const int MaxPushes = 1000;

    /// <summary>Seconds of the highest bit rate which can arrive in one burst.</summary>
    private const int BurstSeconds = 300;

    /// <summary>How far a push can exceed that rate before its owner is notified. A large key frame must not count.</summary>
    private const long ToleratedBytes = 2 * InputRate.MaxBytesPerSecond;

    /// <summary>Begins a push of an admitted broadcaster.</summary>
    /// <returns>The order for the ingest, or <see langword="null"/> if the stream is over or has had too many pushes.</returns>
    public async Task<PushTicket?> BeginAsync(string streamId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockAsync(transaction, streamId, ct) is not { } stream || StreamLifecycle.IsOver(stream.Status))
        {
            return null;
        }

        PushTicket ticket = new(new(RandomNumberGenerator.GetBytes(16)), stream.OwnerId ?? Guid.Empty);
        var added = await transaction.Connection.ExecuteAsync(
            $"""
            insert into live_pushes (id, stream_id, generation)
            select $2, $1, {PushSql.NextGeneration} where (select count(*) from live_pushes where stream_id = $1) < $3
            """,
            [streamId, ticket.Id, MaxPushes],
            ct
        );
        await transaction.CommitAsync(ct);
        return added == 1 ? ticket : null;
    }

    public async Task<PushVerdict> ReportAsync(Guid id, PushReport report, CancellationToken ct)
    {
        // A push without media, such as a refused second broadcaster, must not use up the limit.
        if (report is { IsFinished: true, ReceivedMilliseconds: 0 })
        {
            await database.Source.ExecuteAsync(
                "delete from live_pushes where id = $1 and received_milliseconds = 0 and next_piece = 0",
                [id],
                ct
            );
        }

        var verdict = await database.Source.ScalarAsync<string>(
            """
            update live_pushes p set silence = '0', checked_at = now(), received_milliseconds = greatest(p.received_milliseconds, $2),
                received_at = case when $2 > p.received_milliseconds then now() else p.received_at end,
                dropping_since = case when $3 then coalesce(p.dropping_since, now()) end,
                ended_at = coalesce(p.ended_at, case when $4 then now() end),
                is_finished = $5 or s.taken_down_at is not null or u.closed_at is not null
            from streams s left join users u on u.id = s.owner_id left join channels c on c.id = s.channel_id
            where p.id = $1 and not p.is_finished and s.id = p.stream_id
            returning case when p.is_finished then 'Discard' when s.status not in ('COMPLETE', 'FAILED') then 'Continue'
                when s.is_rehearsal and not c.is_rehearsal then 'Move' else 'End' end
            """,
            [id, report.ReceivedMilliseconds, report.IsDropping, report.HasEnded, report.IsFinished],
            ct
        );
        return verdict is null ? PushVerdict.Discard : Enum.Parse<PushVerdict>(verdict);
    }

    /// <summary>Writes a piece to the object store, then adds it to the recording. The call is idempotent.</summary>
    /// <param name="content">Seekable.</param>
    public async Task<PieceOutcome> StoreAsync(Guid id, int index, PushRange range, Stream content, CancellationToken ct)
    {
        var (streamId, generation, next, isTooFast) = await database.Source.FirstAsync(
            """
            select stream_id, generation, next_piece,
                (select sum(stored_bytes) > $2 * (greatest(0, extract(epoch from now() - min(began_at))) + $3)
                from live_pushes where stream_id = p.stream_id)
            from live_pushes p where id = $1 and not is_finished
            """,
            [id, InputRate.MaxBytesPerSecond, BurstSeconds],
            row => (row.GetNullable<string>(0), row.GetInt32(1), row.GetInt32(2), row.GetBoolean(3)),
            ct
        );
        if (streamId is null)
        {
            return PieceOutcome.Unwanted;
        }

        if (index < next || isTooFast)
        {
            return index < next ? PieceOutcome.Stored : PieceOutcome.TooFast;
        }

        var bytes = content.Length;
        var key = ObjectKeys.PushPiece(streamId, generation, index, bytes);
        await objects.PutAsync(key, content, ct);

        // Pushes can be stored at the same time, so each has its own range of sequence numbers.
        var excess = bytes - ((range.End - range.Start) * InputRate.MaxBytesPerSecond / 1000);
        var isNewlyTooFast = await database.Source.ScalarAsync<bool>(
            """
            with push as (
                update live_pushes set next_piece = $2 + 1, stored_bytes = stored_bytes + $4, stored_milliseconds = $6,
                    received_milliseconds = greatest(received_milliseconds, $6),
                    excess_bytes = least(greatest(0, excess_bytes + $7), $8),
                    too_fast_since = case when excess_bytes + $7 >= $8 then coalesce(too_fast_since, now())
                        when excess_bytes + $7 > 0 then too_fast_since end
                where id = $1 and not is_finished and next_piece <= $2 returning stream_id, generation, too_fast_since),
            recorded as (
                insert into live_recordings (stream_id, sequence, generation, object_key, bytes, start_milliseconds, end_milliseconds)
                select stream_id, (generation::bigint << 32) + $2, generation, $3, $4, $5, $6 from push)
            select exists (select from push where too_fast_since = now())
            """,
            [id, index, key, bytes, range.Start, range.End, excess, ToleratedBytes],
            ct
        );
        await (isNewlyTooFast ? TellTooFastAsync(streamId, ct) : Task.CompletedTask);
        return PieceOutcome.Stored;
    }

    /// <summary>A worker that cannot keep up is disconnected before it has measured the rate, and there may be no worker.</summary>
    private async Task TellTooFastAsync(string streamId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockAsync(transaction, streamId, ct) is { } stream && !StreamLifecycle.IsOver(stream.Status))
        {
            await moves.TellInputAsync(transaction, stream, InputRate.TooHigh, ct);
            await transaction.CommitAsync(ct);
        }
    }
}
