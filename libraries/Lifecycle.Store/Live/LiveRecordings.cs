using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Videos;

namespace Lifecycle.Store.Live;

/// <summary>A piece of the recorded input: of a generation's transport stream, or of a push's FLV tags.</summary>
/// <param name="Range">Only of a push.</param>
public sealed record RecordedPiece(int Generation, string Key, long Bytes, PushRange? Range, DateTime StoredAt);

/// <summary>Turns the recording of a finished broadcast into a video.</summary>
public sealed class LiveRecordings(LifecycleDatabase database, StreamTransitions moves, IOptions<VideoOptions> options)
{
    public const int Attempts = 5;

    private static readonly TimeSpan _retryAfter = TimeSpan.FromSeconds(15);

    /// <summary>Returns all pieces in order of arrival.</summary>
    public async Task<IReadOnlyList<RecordedPiece>> PiecesAsync(string streamId, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select generation, object_key, bytes, start_milliseconds, end_milliseconds, stored_at from live_recordings
            where stream_id = $1 order by sequence
            """,
            [streamId],
            row => new RecordedPiece(
                row.GetInt32(0),
                row.GetString(1),
                row.GetInt64(2),
                row.IsDBNull(3) ? null : new(row.GetInt64(3), row.GetInt64(4)),
                row.GetDateTime(5)
            ),
            ct
        );

    /// <summary>Returns how much of each push has arrived, and whether its end was never reported, by its generation.</summary>
    public async Task<IReadOnlyDictionary<int, (long Milliseconds, bool IsCutOff)>> ReceivedAsync(string streamId, CancellationToken ct)
    {
        var pushes = await database.Source.ListAsync(
            """
            select generation, received_milliseconds, ended_at is null from live_pushes where stream_id = $1 and received_milliseconds > 0
            """,
            [streamId],
            row => (row.GetInt32(0), (row.GetInt64(1), row.GetBoolean(2))),
            ct
        );
        return pushes.ToDictionary();
    }

    /// <returns><see langword="false"/> if another worker holds the recording.</returns>
    public async Task<bool> RenewAsync(ClaimedSession session, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            "update live_sessions set lease_until = now() + $3 where stream_id = $1 and lease_token = $2",
            [session.StreamId, session.LeaseToken, LiveSessionLifecycle.Lease],
            ct
        ) == 1;

    /// <summary>
    /// Makes the stored source an UPLOADED video with an ingest job, as after any upload, and closes the session, in one transaction. The
    /// stream's owner owns the video, which has the stream's visibility. The daily quota is not checked: a broadcast that was allowed to
    /// start is kept.
    /// </summary>
    /// <param name="extension">Of the source, with its dot. A download or an export would not open without it.</param>
    /// <param name="losses">What the recording lacks. They become the video's warnings, and an event.</param>
    /// <returns><see langword="false"/> if another worker holds the recording.</returns>
    public async Task<bool> FinishAsync(ClaimedSession session, long bytes, string extension, string[] losses, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await StreamTransitions.LockHeldAsync(transaction, session, ct) is not var (stream, _)
            || LiveSessionLifecycle.Table.Next(session.State, LiveSessionTrigger.Recorded) is null
        )
        {
            return false;
        }

        var connection = transaction.Connection;
        var state = VideoLifecycle.Table.InitialName(VideoTrigger.UploadBegun);
        await connection.ExecuteAsync(
            """
            with begun as (
                insert into videos (id, state, file_name, title, source_bytes, trace_parent, owner_id, client, privacy, recording_losses)
                select video_id, $2, left(title, $3) || $9, title, $4, trace_parent, owner_id, client,
                    case when has_private_recording then 'private'
                        when metadata ->> 'visibility' in ('private', 'unlisted', 'public') then metadata ->> 'visibility'
                        when owner_id is null then $7 else $6 end, nullif($8::text[], '{}')
                from streams where id = $1 returning id, sequence)
            insert into video_history (video_id, sequence, trigger, state) select id, sequence, $5, $2 from begun
            """,
            [
                session.StreamId,
                state,
                Limits.FileNameChars - extension.Length,
                bytes,
                nameof(VideoTrigger.UploadBegun),
                options.Value.DefaultVisibility,
                options.Value.OwnerlessVisibility,
                losses,
                extension,
            ],
            ct
        );
        foreach (var trigger in (VideoTrigger[])[VideoTrigger.BytesSent, VideoTrigger.ObjectVerified])
        {
            await transaction.MoveAsync((await transaction.LockVideoAsync(session.VideoId, ct))!, trigger, null, ct);
        }

        await JobStore.InsertAsync(
            transaction,
            (await transaction.LockVideoAsync(session.VideoId, ct))!,
            JobTrigger.Created,
            new(JobKind.Ingest, Version: 1),
            ct
        );
        if (await connection.ScalarAsync<string>("select takedown_reason from streams where id = $1", [session.StreamId], ct) is { } reason)
        {
            await VideoStore.TakeDownAsync(transaction, session.VideoId, reason, TimeSpan.FromDays(options.Value.TakedownDays), ct);
        }

        await connection.ExecuteAsync(
            """
            update playlists p set video_ids = p.video_ids || s.video_id, updated_at = now()
            from streams s join channels c on c.id = s.channel_id
            where s.id = $1 and not s.is_rehearsal and p.id = c.playlist_id and p.owner_id = s.owner_id and cardinality(p.video_ids) < $2
            """,
            [session.StreamId, Playlists.VideoPlaylist.MaxVideos],
            ct
        );
        await TellAsync(transaction, stream, losses, ct);
        await CloseAsync(transaction, session, LiveSessionTrigger.Recorded, null, ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Closes a session of which no usable video was recorded.</summary>
    public async Task CloseEmptyAsync(ClaimedSession session, string[] losses, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, session, ct) is var (stream, _))
        {
            await TellAsync(transaction, stream, losses, ct);
            await CloseAsync(transaction, session, LiveSessionTrigger.NothingRecorded, losses.FirstOrDefault(), ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>
    /// Schedules another attempt. After the last one, closes the session with <paramref name="error"/> and keeps the pieces for an
    /// operator.
    /// </summary>
    /// <param name="spends">Whether this counts as an attempt. False if a store was unavailable or the disk was full.</param>
    public async Task FailAsync(ClaimedSession session, string error, bool spends, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await StreamTransitions.LockHeldAsync(transaction, session, ct) is null)
        {
            return;
        }

        if (spends && session.Attempt >= Attempts)
        {
            await CloseAsync(transaction, session, LiveSessionTrigger.RecordingFailed, error, ct);
        }
        else
        {
            await transaction.Connection.ExecuteAsync(
                """
                update live_sessions set attempt = attempt + $2, run_after = now() + $3, recording_error = $4, lease_token = null,
                    lease_until = null, worker_id = null
                where stream_id = $1
                """,
                [session.StreamId, spends ? 1 : 0, _retryAfter, error],
                ct
            );
        }

        await transaction.CommitAsync(ct);
    }

    private Task TellAsync(LifecycleTransaction transaction, LockedStream stream, string[] losses, CancellationToken ct) =>
        losses.Length == 0 ? Task.CompletedTask : moves.TellInputAsync(transaction, stream, string.Join(' ', losses), ct);

    private static Task CloseAsync(
        LifecycleTransaction transaction,
        ClaimedSession session,
        LiveSessionTrigger trigger,
        string? error,
        CancellationToken ct
    ) =>
        transaction.Connection.ExecuteAsync(
            """
            update live_sessions set state = $2, recording_error = $3, lease_token = null, lease_until = null, worker_id = null
            where stream_id = $1
            """,
            [session.StreamId, LiveSessionLifecycle.Table.NameAfter(session.State, trigger), error],
            ct
        );
}
