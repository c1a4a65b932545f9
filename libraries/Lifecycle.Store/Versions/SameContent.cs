using Lifecycle.Store.Jobs;

namespace Lifecycle.Store.Versions;

/// <summary>
/// Links optimised and repaired versions to the first one of their content, in the table <c>optimizations</c>. Viewing figures and the
/// storage quota count them as that one.
/// </summary>
internal static class SameContent
{
    /// <summary>SQL: the first version with the content that video <c>v</c> serves.</summary>
    public const string FirstVersionSql =
        "coalesce((select f.first_version from optimizations f where f.video_id = v.id and f.version = v.version), v.version)";

    /// <summary>SQL: the owner's last choice for video <c>v</c>.</summary>
    private const string Normalizes = "(select normalizes from optimizations where video_id = v.id order by version desc limit 1)";

    /// <summary>Starts a version with the served file, range and audio.</summary>
    /// <returns>Its job.</returns>
    public static async Task<Guid> StartAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        EditKind kind,
        NewJob job,
        CancellationToken ct
    )
    {
        var content = await transaction.Connection.FirstAsync(
            $"select {VersionContent.ColumnsOf("p")} from video_versions p where p.video_id = $1 and p.version = $2",
            [video.Id, video.Version],
            row => VersionContent.Read(row, 0),
            ct
        );
        var jobId = await VersionJobs.StartAsync(transaction, video, kind, content!, ct, job);
        await transaction.Connection.ExecuteAsync(
            $"""
            insert into optimizations (job_id, video_id, version, first_version, first_bytes, is_requested, normalizes, is_attempt)
            select $1, v.id, j.version, coalesce(f.first_version, v.version),
                coalesce(f.first_bytes, (select sum(bytes::bigint) from jsonb_path_query(p.catalogue, 'strict $.**.bytes') bytes), 0),
                false, {Normalizes}, $2
            from jobs j join videos v on v.id = j.video_id join video_versions p on p.video_id = v.id and p.version = v.version
            left join optimizations f on f.video_id = v.id and f.version = v.version where j.id = $1
            """,
            [jobId, kind == EditKind.Optimize],
            ct
        );
        return jobId;
    }

    /// <summary>Follows a job's version if its base is optimised. If it has lost renditions of that, the video is tried again.</summary>
    public static Task InheritAsync(LifecycleTransaction transaction, Guid jobId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            $"""
            with made as (
                select j.video_id, j.version, f.first_version, j.kind = 'repair' as is_repair, {Normalizes} as normalizes,
                    f.first_bytes * (p.catalogue -> 'durationSeconds')::float8 / (b.catalogue -> 'durationSeconds')::float8 as first_bytes,
                    p.catalogue ? 'optimization' and jsonb_array_length(p.catalogue -> 'alternatives')
                        is not distinct from jsonb_array_length(b.catalogue -> 'alternatives') as is_whole
                from jobs j join videos v on v.id = j.video_id join video_versions p on p.video_id = v.id and p.version = j.version
                join video_versions b on b.video_id = v.id and b.version = j.base_version
                join optimizations f on f.video_id = v.id and f.version = b.version where j.id = $1 and b.catalogue ? 'optimization'),
            lost as (
                update optimizations o set is_attempt = false from made m
                where m.is_repair and not m.is_whole and o.video_id = m.video_id and o.first_version = m.first_version)
            insert into optimizations (job_id, video_id, version, first_version, first_bytes, is_requested, normalizes)
            select $1, video_id, version, version, first_bytes, false, normalizes from made where is_whole and not is_repair
            """,
            [jobId],
            ct
        );
}
