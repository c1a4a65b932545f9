using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Chunks;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Trash;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Videos;

public static class VideoStoreServices
{
    public static IServiceCollection AddVideoStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<VideoStore>().AddVideoIndex().AddStore<TrashCan>();
}

/// <summary>A state change of a video, as shown to clients.</summary>
/// <param name="Progress">0 to 1; 1 when READY.</param>
public sealed record VideoStatus(
    Guid VideoId,
    VideoState State,
    long Sequence,
    DateTimeOffset At,
    string? FailureCategory,
    string? FailureReason,
    double Progress
)
{
    /// <summary>Whether it can be played before it is READY. Known only of a video's current status.</summary>
    public bool IsPlayable { get; init; }

    /// <summary>Whether its whole length can be played before it is READY.</summary>
    public bool IsSeekable { get; init; }

    /// <summary>Known only of a video's current status.</summary>
    public AccessResource? Resource { get; init; }
}

/// <summary>A video, as shown to its owner.</summary>
/// <param name="Media">The probe's result (JSON), if there is one.</param>
/// <param name="Edge">State of the served version's edge copy.</param>
public sealed record VideoDetails(
    Guid Id,
    Guid? OwnerId,
    string? FileName,
    long? Bytes,
    VideoState State,
    string? FailureCategory,
    string? FailureReason,
    string? Media,
    DateTimeOffset CreatedAt,
    DateTimeOffset UpdatedAt,
    EdgeState Edge
)
{
    public required OwnerFields Fields { get; init; }

    public required AccessResource Resource { get; init; }

    /// <summary>The title that the owner has set, or else the name of the uploaded file.</summary>
    public string Title => Fields.TitleOr(FileName);

    /// <summary>Null until the first version is READY.</summary>
    public ServedVersion? Served { get; init; }

    /// <summary>Whether it can be played before it is READY.</summary>
    public bool IsPlayable { get; init; }

    public bool IsSeekable { get; init; }

    /// <summary>The files that transcode jobs made, oldest first.</summary>
    public IReadOnlyList<VideoFile> Files { get; init; } = [];

    public Takedown? Takedown { get; init; }

    /// <summary>The served version; 0 until the first is READY.</summary>
    public int Version { get; init; }

    public SourceRange Range { get; init; }

    public IReadOnlyList<CaptionTrack> Tracks { get; init; } = [];

    public IReadOnlyList<CaptionTrack> Captions => [.. Tracks.Where(track => !track.IsDescriptions)];

    public IReadOnlyList<CaptionTrack> Descriptions => [.. Tracks.Where(track => track.IsDescriptions)];

    public bool HasWithheldCaptions { get; init; }

    /// <summary>Null for the first upload.</summary>
    public string? ReplacementKey { get; init; }

    public string SourceKey => ReplacementKey ?? ObjectKeys.Source(Id);

    /// <summary>The poster that the owner chose.</summary>
    public StoredObject? Poster { get; init; }

    /// <summary>What a broadcast's recording lacks. Empty once its file was replaced.</summary>
    public IReadOnlyList<string> RecordingLosses { get; init; } = [];

    /// <summary>Whether it is a recording that its channel keeps from the members of its playlists.</summary>
    public bool IsUnpublished { get; init; }

    public bool IsArchived { get; init; }

    /// <summary>Whether its owner has exempted it from the retention rules.</summary>
    public bool IsKept { get; init; }
}

public sealed partial class VideoStore(LifecycleDatabase database)
{
    private const string Select = $"select {Columns} {Tables}";

    /// <summary>The columns that <see cref="Map"/> reads.</summary>
    internal const string Columns = $"""
        v.id, v.owner_id, v.file_name, v.source_bytes as bytes, v.state, v.failure_category, v.failure_reason, v.created_at, v.updated_at,
        coalesce(p.media, v.probe)::text as media, {EdgeCopies.StateSql} as edge, {OwnerFields.Columns}, {AccessSql.Video} as resource,
        v.version, {ServedVersion.Columns}, {ServedRange.Columns}, v.source_key as replacement_key, {PosterStore.ShownSql} as poster,
        {VideoFile.Sql} as files, {IsPlayableSql} as is_playable, {IsSeekableSql} as is_seekable,
        {CaptionRows.TracksSql} as tracks, {CaptionRows.HasWithheldSql} as has_withheld_captions,
        v.takedown_reason as takedown, v.taken_down_at, v.is_archived, v.is_kept,
        coalesce((select {AccessSql.IsUnpublished} from streams s where s.video_id = v.id), false) as is_unpublished,
        coalesce(case when v.source_key is null then v.recording_losses end, array[]::text[]) as recording_losses
        """;

    internal const string Tables = "from videos v left join video_versions p on p.video_id = v.id and p.version = v.version";

    public Task<VideoDetails?> FindAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where v.id = $1 and v.state = any($2)", [videoId, VideoLifecycle.VisibleNames], Map, ct);

    /// <summary>Lists an account's newest videos whose file has this name and size, and has not failed.</summary>
    public Task<List<VideoDetails>> OfFileAsync(Guid ownerId, string name, long bytes, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            {Select} where v.id = any(array(
                select id from videos where owner_id = $1 and source_bytes = $3 and normalize(file_name) = normalize($2)
                    and state in ('UPLOADED', 'PROCESSING', 'READY') order by created_at desc limit 5))
            order by v.created_at desc
            """,
            [ownerId, name, bytes],
            Map,
            ct
        );

    /// <returns>Null if the video is not visible to clients.</returns>
    public async Task<VideoStatus?> StatusAsync(Guid videoId, CancellationToken ct) =>
        await StatusesAsync([videoId], ct) is [var status] ? status : null;

    /// <summary>Skips videos that are not visible to clients.</summary>
    public async Task<IReadOnlyList<VideoStatus>> StatusesAsync(IReadOnlyCollection<Guid> videoIds, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select v.id as video_id, v.state, v.sequence, v.updated_at as at, v.failure_category, v.failure_reason,
                case when v.state = 'READY' then 1 else coalesce((
                    select {JobProgress.Sql} from jobs j where j.video_id = v.id and j.kind = 'ingest'
                        order by j.sequence desc limit 1), 0) end as progress,
                {IsPlayableSql} as is_playable, {IsSeekableSql} as is_seekable, {AccessSql.Video} as resource
            from videos v where v.id = any($1) and v.state = any($2)
            """,
            [videoIds.ToArray(), VideoLifecycle.VisibleNames],
            row => row.Map(rows => rows.GetRowParser<VideoStatus>()),
            ct
        );

    /// <summary>The visible changes after <paramref name="sequence"/>, oldest first.</summary>
    public async Task<IReadOnlyList<VideoStatus>> ChangesAfterAsync(Guid videoId, long sequence, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select h.video_id, h.state, h.sequence, h.at, v.failure_category, h.reason as failure_reason,
                (h.state = 'READY')::int::float8 as progress, false as is_playable, false as is_seekable, null::text[] as resource
            from video_history h join videos v on v.id = h.video_id
            where h.video_id = $1 and h.sequence > $2 and h.state = any($3) order by h.sequence
            """,
            [videoId, sequence, (string[])[.. VideoLifecycle.VisibleNames, VideoLifecycle.Table.NameOf(VideoState.Deleted)]],
            row => row.Map(rows => rows.GetRowParser<VideoStatus>()),
            ct
        );

    /// <summary>What a streaming replica caches: the state and the documents of the served version.</summary>
    public Task<PublishedVideo?> PublishedAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select v.state, p.catalogue::text, p.conformance::text, {EdgeCopies.ReadySql} as edge_copy, {AccessSql.Video} as resource,
                v.revision, {ServedRange.Columns}, {PosterStore.ShownSql} as poster, {CaptionRows.TracksSql} as captions,
                coalesce(p.source_key, '') as file, {DescribedTracks.Sql} as described_audio,
                {CaptionRows.HasDeletedSql} or {CaptionRows.HasWithheldSql} as hides_closed_captions
            from videos v
            left join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1 and v.state = any($2)
            """,
            [videoId, VideoLifecycle.VisibleNames],
            row => row.Map(rows => rows.GetRowParser<PublishedVideo>()),
            ct
        );

    /// <returns>Any one video in this state, or <see langword="null"/>.</returns>
    public Task<Guid?> AnyAsync(VideoState state, CancellationToken ct) =>
        database.Source.FirstAsync<Guid?>(
            "select id from videos where state = $1 limit 1",
            [VideoLifecycle.Table.NameOf(state)],
            row => row.GetGuid(0),
            ct
        );

    /// <summary>Lists the replaced versions that their viewers can still play.</summary>
    public async Task<IReadOnlyList<KeptVersion>> KeptAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select p.catalogue::text, {ServedRange.Columns}, coalesce(p.source_key, '') as file, {CaptionRows.TracksSql} as captions,
                case when not ({BaseVersions.Covers("served", "p")}) then coalesce(p.audience, 'private') end as former_visibility,
                coalesce(p.replaced_at, p.created_at) as until, {DescribedTracks.Sql} as described_audio
            from videos v join video_versions served on served.video_id = v.id and served.version = v.version
            join video_versions p on p.video_id = v.id and p.played_until is not null where v.id = $1
            """,
            [videoId],
            row =>
                row.Map(rows => rows.GetRowParser<KeptVersion>(), nameof(KeptVersion.Audience)) with
                {
                    Audience = row.GetNullable<string>("former_visibility") is { } name
                        ? new(VisibilityNames.Of(name), row.GetNullable<DateTimeOffset>("until"))
                        : null,
                },
            ct
        );

    /// <summary>What is served of those videos that are still visible, and to whom. Replicas check their caches with it.</summary>
    public async Task<IReadOnlyDictionary<Guid, ServedFrom>> ServedAmongAsync(IReadOnlyCollection<Guid> videoIds, CancellationToken ct)
    {
        var rows = await database.Source.ListAsync(
            $"""
            select v.id, v.version, {EdgeCopies.ReadySql}, {AccessSql.Video}, v.revision
            from videos v
            where v.id = any($1) and v.state = any($2)
            """,
            [videoIds.ToArray(), VideoLifecycle.VisibleNames],
            row =>
                (
                    Id: row.GetGuid(0),
                    From: new ServedFrom(row.GetInt32(1), row.GetNullable<Guid?>(2), AccessSql.Read(row, 3), row.GetInt32(4))
                ),
            ct
        );
        return rows.ToDictionary(row => row.Id, row => row.From);
    }

    internal static VideoDetails Map(NpgsqlDataReader row)
    {
        var (video, fields) = (row.Map(rows => rows.GetRowParser<VideoDetails>(), nameof(VideoDetails.Fields)), OwnerFields.Read(row));
        return video with { Fields = fields, Resource = video.Resource with { AllowsDownload = fields.AllowsDownload } };
    }
}

/// <summary>The documents are JSON, and null until the first version is READY.</summary>
/// <param name="EdgeCopy">The served version's edge copy, if it is completely placed.</param>
public sealed record PublishedVideo(VideoState State, string? Catalogue, string? Conformance, Guid? EdgeCopy, AccessResource Resource)
{
    /// <summary>Grows with every change to tracks, poster and versions; 0 before the first.</summary>
    public int Revision { get; init; }

    /// <summary>The key of the file whose captions it has; empty for the first upload.</summary>
    public string File { get; init; } = "";

    /// <summary>The uploaded audio descriptions, which the catalogue lacks.</summary>
    public IReadOnlyList<AudioRendition> DescribedAudio { get; init; } = [];

    public SourceRange Range { get; init; }

    public IReadOnlyList<CaptionTrack> Captions { get; init; } = [];

    /// <summary>Whether captions were deleted or withheld. The frames can still have them.</summary>
    public bool HidesClosedCaptions { get; init; }

    /// <summary>The poster that the owner chose.</summary>
    public StoredObject? Poster { get; init; }
}

/// <param name="Catalogue">As JSON.</param>
/// <param name="Audience"><see langword="null"/> if the served version shows all of it anyway.</param>
public sealed record KeptVersion(
    string Catalogue,
    SourceRange Range,
    string File,
    IReadOnlyList<CaptionTrack> Captions,
    FormerAudience? Audience,
    IReadOnlyList<AudioRendition> DescribedAudio
);

public sealed record ServedFrom(int Version, Guid? EdgeCopy, AccessResource Resource, int Revision);
