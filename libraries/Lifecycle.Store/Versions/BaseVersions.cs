using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;

namespace Lifecycle.Store.Versions;

/// <summary>The documents of a finished version, as JSON.</summary>
public sealed record FinishedVersion(string Catalogue, string Conformance, string Media);

public sealed record BaseVersion(FinishedVersion Documents, SourceRange Range);

/// <summary>Finds the version whose encoded frames a new one reuses (ADR 67).</summary>
public sealed class BaseVersions(LifecycleDatabase database)
{
    /// <summary>SQL: whether version <c>p</c> has the audio samples of job <c>j</c>. Which track is the default does not matter.</summary>
    private const string HasSameSamples =
        "coalesce(p.audio_correction, '{}') - 'defaultTrack' = coalesce(j.audio_correction, '{}') - 'defaultTrack'";

    /// <returns><see langword="null"/> if the job has none, or it was removed, or 1.0.0 has chosen one with other audio.</returns>
    public Task<BaseVersion?> FindAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select p.catalogue::text, p.conformance::text, p.media::text, {ServedRange.Columns}
            from jobs j join video_versions p on p.video_id = j.video_id and p.version = j.base_version
            where j.id = $1 and {HasSameSamples}
            """,
            [jobId],
            row => new BaseVersion(new(row.GetString(0), row.GetString(1), row.GetString(2)), ServedRange.Read(row, 3)),
            ct
        );

    /// <summary>SQL: whether a version shows all that another version or a job does.</summary>
    internal static string Covers(string outer, string inner) =>
        $"""
            ({outer}.source_key is not distinct from {inner}.source_key
                and shown_seconds({outer}.range_start, {outer}.range_end, {outer}.range_cuts)
                    @> shown_seconds({inner}.range_start, {inner}.range_end, {inner}.range_cuts))
            """;

    /// <summary>
    /// Prefers a version that is optimised like the file's latest. Of those, one with the same range needs no encoding, and the longest
    /// has the fewest frames that an earlier cut has encoded again.
    /// </summary>
    internal static Task ChooseAsync(LifecycleTransaction transaction, LockedVideo video, Guid jobId, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            $"""
            update jobs j set base_version = (
                select version from (
                    select *, catalogue -> 'optimization' -> 'loudness' as loudness from video_versions p
                    where p.video_id = j.video_id and (p.version = $2 or p.played_until is not null) and {Covers("p", "j")}
                        and {HasSameSamples}
                        and (not p.catalogue ? 'isArchived' or (select is_archived from videos where id = p.video_id))) p
                order by loudness is distinct from first_value(loudness) over (order by version desc), not {Covers("j", "p")},
                    cardinality(p.range_cuts), p.range_start, p.range_end desc, version desc limit 1)
            where j.id = $1
            """,
            [jobId, video.Version],
            ct
        );
}
