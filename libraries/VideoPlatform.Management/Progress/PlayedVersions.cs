namespace VideoPlatform.Management.Progress;

/// <summary>Relates what a player reports to a file's times (ADR 82).</summary>
internal sealed class PlayedVersions(LifecycleDatabase database)
{
    /// <summary>
    /// Finds the version that a player has loaded, and continues with after an edit. Its length settles which, because a cache can serve
    /// the former one for some seconds.
    /// </summary>
    /// <param name="age">The seconds since it has loaded the video.</param>
    /// <returns>Null if that version is no longer kept.</returns>
    public Task<ShownFile?> FindAsync(Guid videoId, double duration, double age, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select {ShownFile.Columns} from video_versions p, {ShownFile.SecondsSql} seconds
            where p.video_id = $1 and p.created_at <= now() - $3
                and coalesce(p.replaced_at, now()) > now() - $3 - interval '1 minute'
                and (abs(seconds - $2) < 1 or p.version = 1
                    or (abs(seconds - $2) < seconds / 10 and p.created_at < now() - $3 - interval '1 minute'))
            order by abs(seconds - $2) < 1 desc, p.version desc limit 1
            """,
            [videoId, duration, TimeSpan.FromSeconds(age)],
            ShownFile.Read,
            ct
        );
}
