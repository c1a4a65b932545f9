using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Lifecycle.Store.Live;

/// <summary>
/// Removes a finished stream's live objects, including those of lost leases, and its segment rows. It waits until the recording has been a
/// READY video for a while, or will never become one. Objects are removed first: after a crash the rows remain, and the next pass repeats
/// the removal. Of a running broadcast, it removes old parts. Its segments stay, because they are its replay.
/// </summary>
public sealed partial class LiveStreamCleanup(
    LifecycleDatabase database,
    ObjectStore objects,
    IOptions<StreamOptions> options,
    ILogger<LiveStreamCleanup> logger
)
{
    private const int Batch = 10;

    /// <summary>Parts that one pass removes per stream. The next pass continues.</summary>
    private const int MaxTrimmed = 1000;

    /// <summary>How long the pieces of a recording that did not become a video are kept, for manual recovery.</summary>
    private static readonly TimeSpan _keepUnmade = TimeSpan.FromDays(7);

    /// <summary>
    /// The delay before a second sweep. A worker that lost its lease may still complete one upload, or be suspended with it.
    /// </summary>
    private static readonly TimeSpan _again = TimeSpan.FromHours(1);

    public async Task PassAsync(CancellationToken ct)
    {
        for (var i = 0; i < Batch && await SweepNextAsync(ct); i++) { }

        foreach (var streamId in await RunningAsync(ct))
        {
            await TrimPartsAsync(streamId, ct);
        }
    }

    private Task<List<string>> RunningAsync(CancellationToken ct) =>
        database.Source.ListAsync("select stream_id from live_sessions where state = 'encoding'", [], row => row.GetString(0), ct);

    private async Task TrimPartsAsync(string streamId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var keys = await transaction.Connection.ListAsync(
            $"""
            delete from live_parts where stream_id = $1
                and number < least({LiveParts.Newest} - $2, (select min(number) + $3 from live_parts where stream_id = $1))
            returning object_key
            """,
            [streamId, 2 * LowLatency.ServedParts, MaxTrimmed],
            row => row.GetString(0),
            ct
        );
        if (keys.Count > 0 && await DeletionHold.AllowsAsync(transaction.Connection, ct))
        {
            await transaction.Connection.AllowIdleAsync(ct);
            await objects.DeleteAsync(keys, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>A replay stays longer by what it has beyond the live window, so that its viewers can finish too.</summary>
    /// <returns><see langword="false"/> if no stream is due, or a backup is running.</returns>
    private async Task<bool> SweepNextAsync(CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var streamId = await transaction.Connection.ScalarAsync<string>(
            """
            select s.stream_id from live_sessions s join streams st on st.id = s.stream_id left join videos v on v.id = st.video_id
            where s.state = 'closed' and (s.sweeps = 1 and s.swept_at < now() - $3
                or s.sweeps = 0 and coalesce(st.ended_at, st.status_at) < now() - case
                        when v.state in ('READY', 'DELETED') or (v.id is null and s.recording_error is null) then $1 else $2 end
                    and (v.state is distinct from 'READY' or v.updated_at < now() - $1
                        - make_interval(secs => greatest(0, s.media_milliseconds / 1000 - $4))))
            order by s.created_at limit 1 for update of s skip locked
            """,
            [TimeSpan.FromSeconds(options.Value.KeepSeconds), _keepUnmade, _again, options.Value.DvrSeconds],
            ct
        );
        if (streamId is null || !await DeletionHold.AllowsAsync(transaction.Connection, ct))
        {
            return false;
        }

        await transaction.Connection.AllowIdleAsync(ct);
        var keys = await objects.ListAsync(ObjectKeys.Stream(streamId), ct).Select(entry => entry.Key).ToListAsync(ct);
        await objects.DeleteAsync(keys, ct);
        await transaction.Connection.ExecuteAsync(
            """
            with segments as (delete from live_segments where stream_id = $1),
            parts as (delete from live_parts where stream_id = $1),
            tracks as (delete from live_tracks where stream_id = $1),
            pushes as (delete from live_pushes where stream_id = $1),
            recordings as (delete from live_recordings where stream_id = $1)
            update live_sessions set swept_at = now(), sweeps = sweeps + 1 where stream_id = $1
            """,
            [streamId],
            ct
        );
        await transaction.CommitAsync(ct);
        Log.Swept(logger, streamId, keys.Count);
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Cleaned up live stream {StreamId}: {Removed} objects removed")]
        public static partial void Swept(ILogger logger, string streamId, int removed);
    }
}
