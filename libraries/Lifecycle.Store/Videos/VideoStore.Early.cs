using Lifecycle.Contracts.Media;
using Lifecycle.Store.Objects;

namespace Lifecycle.Store.Videos;

/// <summary>What a reader knows of a video's early segments.</summary>
/// <param name="JobId">The job that published them.</param>
/// <param name="Sequence">The number of the last ones that were read.</param>
public sealed record EarlyPosition(Guid JobId, long Sequence)
{
    public static EarlyPosition Nothing { get; } = new(Guid.Empty, 0);
}

/// <summary>A video that may be playable before it is READY.</summary>
/// <param name="IsPlayable">Whether players can start: picture and sound have begun, where the source has them.</param>
/// <param name="Position">Where the next read continues.</param>
/// <param name="Added">What was published since the reader's position, or everything if another job has begun.</param>
public sealed record EarlyVideoRow(
    VideoState State,
    bool IsPlayable,
    AccessResource Resource,
    EarlyPosition Position,
    IReadOnlyList<EarlySegments> Added
)
{
    /// <summary>Whether the job has a plan whose segments viewers can ask for.</summary>
    public bool HasOutline { get; init; }
}

/// <summary>Reads what can be played of videos that are not READY.</summary>
public sealed partial class VideoStore
{
    /// <summary>SQL: whether job <c>j</c> has published the first segments of video <c>v</c>, of its picture and of its sound.</summary>
    private const string HasBegunSql = """
        (select count(distinct e.is_sound) from early_segments e where e.job_id = j.id and e.first = 0)
            = (v.probe ? 'videoCodec')::int + (jsonb_array_length(v.probe -> 'audioCodecs') > 0)::int
        """;

    /// <summary>SQL: whether video <c>v</c> can be played before it is READY.</summary>
    private const string IsPlayableSql = $"""
        (v.state in ('UPLOADED', 'PROCESSING') and exists (
            select from jobs j where j.video_id = v.id and j.kind = 'ingest' and {ObjectReferences.KeepsResultsSql} and {HasBegunSql}))
        """;

    internal const string IsSeekableSql = $"""
        (v.state in ('UPLOADED', 'PROCESSING') and exists (
            select from jobs j join outlines o on o.job_id = j.id where j.video_id = v.id and {ObjectReferences.KeepsResultsSql}))
        """;

    public Task<VersionOutline?> OutlineAsync(Guid jobId, CancellationToken ct) =>
        database.Source.FirstAsync(
            "select outline::text from outlines where job_id = $1",
            [jobId],
            row => JsonSerializer.Deserialize(row.GetString(0), MediaJson.Default.VersionOutline),
            ct
        );

    /// <summary>Moves a segment's task and the next to the front of the owner's. Call it each second while waiting.</summary>
    /// <param name="index"><see langword="null"/> for the initialization segment, which does not tell where the viewer is.</param>
    public Task WantAsync(Guid jobId, OutlinedTrack track, int? index, CancellationToken ct)
    {
        var task = track.Tasks[index ?? 0];
        var next = index is { } at ? track.Tasks.Skip(at).FirstOrDefault(other => other != task, task) : task;
        return database.Source.ExecuteAsync(
            "select want_segment($1, $2, $3, $4, $5)",
            [jobId, track.Video is null, track.Name, task, next],
            ct
        );
    }

    /// <returns>Null if the video is not visible to clients.</returns>
    public async Task<EarlyVideoRow?> EarlyAsync(Guid videoId, EarlyPosition known, CancellationToken ct)
    {
        var rows = await database.Source.ListAsync(
            $"""
            select v.state, coalesce({HasBegunSql}, false), {AccessSql.Video}, j.id, e.sequence, e.first, e.part::text,
                exists (select from outlines o where o.job_id = j.id)
            from videos v
            left join lateral (
                select id from jobs j where video_id = v.id and kind = 'ingest' and {ObjectReferences.KeepsResultsSql}
                order by sequence desc limit 1) j on true
            left join early_segments e on e.job_id = j.id and e.sequence > case when j.id = $2 then $3 else 0 end
            where v.id = $1 and v.state = any($4) order by e.sequence
            """,
            [videoId, known.JobId, known.Sequence, VideoLifecycle.VisibleNames],
            row =>
                (
                    State: VideoLifecycle.Table.Parse(row.GetString(0)),
                    IsPlayable: row.GetBoolean(1),
                    Resource: AccessSql.Read(row, 2),
                    JobId: row.GetNullable<Guid>(3),
                    Sequence: row.GetNullable<long>(4),
                    HasOutline: row.GetBoolean(7),
                    Added: row.IsDBNull(4)
                        ? null
                        : new EarlySegments(row.GetInt32(5), JsonSerializer.Deserialize(row.GetString(6), MediaJson.Default.Catalogue)!)
                ),
            ct
        );
        if (rows is not [var first, ..])
        {
            return null;
        }

        var sequence = Math.Max(rows[^1].Sequence, first.JobId == known.JobId ? known.Sequence : 0);
        return new(
            first.State,
            first.IsPlayable,
            first.Resource,
            new(first.JobId, sequence),
            [.. rows.Select(row => row.Added).OfType<EarlySegments>()]
        )
        {
            HasOutline = first.HasOutline,
        };
    }
}
