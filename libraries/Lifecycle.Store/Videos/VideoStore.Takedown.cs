namespace Lifecycle.Store.Videos;

/// <summary>An admin's removal of a video or stream, which its owner cannot undo.</summary>
public sealed record Takedown(string Reason, DateTimeOffset At)
{
    internal static Takedown Read(NpgsqlDataReader row, int first) =>
        new(row.GetString(first), row.GetFieldValue<DateTimeOffset>(first + 1));
}

/// <summary>Takes videos down. Such a video is a deleted one, so every route, cache and copy already treats it as missing.</summary>
public sealed partial class VideoStore
{
    private const string TakenDown = "v.taken_down_at is not null and ($1::uuid is null or v.owner_id = $1)";

    /// <summary>Takes a video down and closes its reports. Also accepts a deleted video, which its owner could otherwise restore.</summary>
    /// <param name="undo">How long an admin can restore it.</param>
    /// <param name="action">For the audit log.</param>
    /// <returns>False if there is no such video.</returns>
    public async Task<bool> TakeDownAsync(Guid videoId, string reason, TimeSpan undo, string action, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (!await TakeDownAsync(transaction, videoId, reason, undo, ct))
        {
            return false;
        }

        await CloseReportsAsync(transaction, videoId, ct);
        await transaction.AuditAsync(action, videoId, [("reason", reason)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    public Task<VideoDetails?> FindTakenDownAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where v.id = $1 and v.taken_down_at is not null", [videoId], Map, ct);

    /// <summary>Lists videos that were taken down, newest first, also after their files were removed.</summary>
    public async Task<IReadOnlyList<VideoDetails>> ListTakenDownAsync(Guid? ownerId, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"{Select} where {TakenDown} and ($2::uuid is null or v.id < $2) order by v.id desc limit $3",
            [ownerId, below, most],
            Map,
            ct
        );

    public Task<long> CountTakenDownAsync(Guid? ownerId, CancellationToken ct) =>
        database.Source.ScalarAsync<long>($"select count(*) from videos v where {TakenDown}", [ownerId], ct);

    internal static Task CloseReportsAsync(LifecycleTransaction transaction, Guid videoId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync("delete from reports where video_id = $1", [videoId], ct);

    internal static async Task<bool> TakeDownAsync(
        LifecycleTransaction transaction,
        Guid videoId,
        string reason,
        TimeSpan undo,
        CancellationToken ct
    )
    {
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (video is { State: VideoState.Deleted })
        {
            await transaction.Connection.ExecuteAsync(
                """
                update restorable_videos set until = case when $2 > interval '0' then greatest(until, now() + $2) else now() end
                where video_id = $1
                """,
                [videoId, undo],
                ct
            );
        }
        else if (video is not null && VideoLifecycle.IsVisible(video.State))
        {
            await DeleteAsync(transaction, video, undo, ct);
        }
        else
        {
            return false;
        }

        await transaction.Connection.ExecuteAsync(
            "update videos set takedown_reason = $2, taken_down_at = coalesce(taken_down_at, now()) where id = $1",
            [videoId, reason],
            ct
        );
        return true;
    }
}
