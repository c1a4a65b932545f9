namespace VideoPlatform.Management.Progress;

/// <summary>Keeps where each account has stopped, and what it has finished. Only that account reads it (ADR 83).</summary>
public sealed class ProgressStore(LifecycleDatabase database)
{
    /// <summary>SQL: whether a row <c>w</c> has not expired. A course of the last school year still has its ticks.</summary>
    public const string IsCurrent = "w.updated_at > now() - interval '13 months'";

    private const int Batch = 10_000;

    public Task<(bool IsOffered, bool IsOn)> ChoicesAsync(Guid userId, CancellationToken ct) =>
        database.Source.FirstAsync(
            "select s.keeps_progress, u.keeps_progress from site s, users u where u.id = $1",
            [userId],
            row => (row.GetBoolean(0), row.GetBoolean(1)),
            ct
        );

    /// <summary>Lists the last one played first.</summary>
    /// <param name="videoIds">Null for all.</param>
    public Task<List<VideoProgress>> ListAsync(Guid userId, Guid[]? videoIds, Guid? after, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select {ShownFile.Columns}, w.source_key, w.stopped_at, {PlayedSql.IsFinished("w")}, w.playlist_id, w.updated_at
            from (
                select video_id, source_key, played, stopped_at, is_finished, playlist_id, updated_at from viewer_progress w
                where user_id = $1 and {IsCurrent} and ($2::uuid[] is null or video_id = any($2)) and ($3::uuid is null
                    or (updated_at, video_id) < (select updated_at, video_id from viewer_progress where user_id = $1 and video_id = $3))
                order by updated_at desc, video_id desc) w,
                lateral (
                    select p.* from videos v join video_versions p on p.video_id = v.id and p.version = v.version
                    where v.id = w.video_id and v.state <> 'DELETED' offset 0) p
            order by w.updated_at desc, w.video_id desc limit $4
            """,
            [userId, videoIds, after, most],
            row =>
            {
                var shown = ShownFile.Read(row);
                return new VideoProgress(
                    shown.VideoId,
                    shown.File == row.GetString(6) ? shown.PositionOf(row.GetInt32(7)) : 0,
                    row.GetBoolean(8),
                    row.GetNullable<Guid?>(9),
                    row.GetFieldValue<DateTimeOffset>(10)
                );
            },
            ct
        );

    /// <summary>Locks the account, so that no report outlasts turning progress off.</summary>
    /// <returns>Whether the video is finished, or null if progress is off.</returns>
    internal Task<bool?> RecordAsync(Guid userId, ShownFile version, ProgressRequest report, CancellationToken ct) =>
        database.Source.ScalarAsync<bool?>(
            $"""
            insert into viewer_progress as p ({PlayedSql.Columns}, user_id, stopped_at, playlist_id)
            select {PlayedSql.Values}, id, $6, $7::uuid from users
            where id = $5 and keeps_progress and (select keeps_progress from site) for share
            on conflict (user_id, video_id) do update
            set {PlayedSql.Update}, stopped_at = $6, playlist_id = coalesce($7::uuid, p.playlist_id), updated_at = now()
            returning is_finished
            """,
            [
                .. PlayedSql.ValuesOf(version, report.Played, report.Duration ?? 0),
                userId,
                version.MillisecondsOf(Math.Min(report.Position ?? 0, version.Seconds)),
                report.PlaylistId,
            ],
            ct
        );

    public async Task SwitchAsync(Guid userId, bool isOn, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("update users set keeps_progress = $2 where id = $1", [userId, isOn], ct);
        await transaction.Connection.ExecuteAsync("delete from viewer_progress where user_id = $1 and not $2", [userId, isOn], ct);
        await transaction.CommitAsync(ct);
    }

    /// <param name="videoId">Null for all.</param>
    public Task ClearAsync(Guid userId, Guid? videoId, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "delete from viewer_progress where user_id = $1 and ($2::uuid is null or video_id = $2)",
            [userId, videoId],
            ct
        );

    /// <summary>Reads the whole table, because an index of the time would have to be written with every report.</summary>
    public async Task DeleteExpiredAsync(CancellationToken ct)
    {
        var sql = $"""
            delete from viewer_progress
            where ctid = any(array(select ctid from viewer_progress w where not {IsCurrent} limit {Batch} for update skip locked))
            """;
        while (await database.Source.ExecuteAsync(sql, [], ct) == Batch) { }
    }
}
