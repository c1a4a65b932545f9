using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Chunks;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.AudioDescriptions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Versions;

namespace Lifecycle.Store.Videos;

public static class VideoStoreServices
{
    public static IServiceCollection AddVideoStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<VideoStore>().AddVideoIndex();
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

    public IReadOnlyList<CaptionTrack> Captions { get; init; } = [];

    public IReadOnlyList<CaptionTrack> Descriptions { get; init; } = [];

    public bool HasWithheldCaptions { get; init; }

    public string SourceKey { get; init; } = ObjectKeys.Source(Id);

    /// <summary>The poster that the owner chose.</summary>
    public StoredObject? Poster { get; init; }

    /// <summary>What a broadcast's recording lacks. Empty once its file was replaced.</summary>
    public IReadOnlyList<string> RecordingLosses { get; init; } = [];
}

public sealed partial class VideoStore(LifecycleDatabase database)
{
    private const string Select = $"select {Columns} {Tables}";

    /// <summary>The columns that <see cref="Map"/> reads.</summary>
    internal const string Columns = $"""
        v.id, v.owner_id, v.file_name, v.source_bytes, v.state, v.failure_category, v.failure_reason,
            coalesce(p.media, v.probe)::text, v.created_at, v.updated_at, {EdgeCopies.StateSql},
            {OwnerFields.Columns}, coalesce(v.ready_at, p.created_at), {ServedVersion.Sql}, {VideoFile.Sql}, {IsPlayableSql},
        v.takedown_reason, v.taken_down_at,
        v.version, {ServedRange.Columns}, v.source_key, {PosterStore.ShownSql}, v.allows_download,
        {CaptionRows.TracksSql}, {IsSeekableSql},
        {AccessSql.Video}, case when v.source_key is null then v.recording_losses end,
        v.original_date, {CaptionRows.HasWithheldSql}
        """;

    internal const string Tables = "from videos v left join video_versions p on p.video_id = v.id and p.version = v.version";

    /// <summary>The index of the first column after <see cref="Columns"/>.</summary>
    internal const int ColumnCount = 37;

    public Task<VideoDetails?> FindAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync($"{Select} where v.id = $1 and v.state = any($2)", [videoId, VideoLifecycle.VisibleNames], Map, ct);

    /// <returns>Null if the video is not visible to clients.</returns>
    public async Task<VideoStatus?> StatusAsync(Guid videoId, CancellationToken ct) =>
        await StatusesAsync([videoId], ct) is [var status] ? status : null;

    /// <summary>Skips videos that are not visible to clients.</summary>
    public async Task<IReadOnlyList<VideoStatus>> StatusesAsync(IReadOnlyCollection<Guid> videoIds, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select v.id, v.state, v.sequence, v.updated_at, v.failure_category, v.failure_reason,
                case when v.state = 'READY' then 1 else coalesce((
                    select {JobProgress.Sql} from jobs j where j.video_id = v.id and j.kind = 'ingest'
                        order by j.sequence desc limit 1), 0) end,
                {IsPlayableSql}, {IsSeekableSql}, {AccessSql.Video}
            from videos v where v.id = any($1) and v.state = any($2)
            """,
            [videoIds.ToArray(), VideoLifecycle.VisibleNames],
            row =>
                MapStatus(row) with
                {
                    IsPlayable = row.GetBoolean(7),
                    IsSeekable = row.GetBoolean(8),
                    Resource = AccessSql.Read($"{row.GetGuid(0)}", row, 9),
                },
            ct
        );

    /// <summary>The visible changes after <paramref name="sequence"/>, oldest first.</summary>
    public async Task<IReadOnlyList<VideoStatus>> ChangesAfterAsync(Guid videoId, long sequence, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select h.video_id, h.state, h.sequence, h.at, v.failure_category, h.reason, (h.state = 'READY')::int::float8
            from video_history h join videos v on v.id = h.video_id
            where h.video_id = $1 and h.sequence > $2 and h.state = any($3) order by h.sequence
            """,
            [videoId, sequence, (string[])[.. VideoLifecycle.VisibleNames, VideoLifecycle.Table.NameOf(VideoState.Deleted)]],
            MapStatus,
            ct
        );

    /// <summary>What a streaming replica caches: the state and the documents of the served version.</summary>
    public Task<PublishedVideo?> PublishedAsync(Guid videoId, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select v.state, p.catalogue::text, p.conformance::text, {EdgeCopies.ReadySql}, {AccessSql.Video},
                v.revision, {ServedRange.Columns}, {PosterStore.ShownSql}, {CaptionRows.TracksSql}, coalesce(p.source_key, ''),
                {DescribedTracks.Sql}, {CaptionRows.HasDeletedSql} or {CaptionRows.HasWithheldSql}
            from videos v
            left join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1 and v.state = any($2)
            """,
            [videoId, VideoLifecycle.VisibleNames],
            row => new PublishedVideo(
                VideoLifecycle.Table.Parse(row.GetString(0)),
                row.GetNullable<string>(1),
                row.GetNullable<string>(2),
                row.GetNullable<Guid?>(3),
                AccessSql.Read($"{videoId}", row, 4)
            )
            {
                Revision = row.GetInt32(7),
                Range = ServedRange.Read(row, 8),
                Poster = PosterOf(row, 10),
                Captions = CaptionRows.ReadTracks(row, 11),
                File = row.GetString(12),
                DescribedAudio = DescribedTracks.Read(row, 13),
                HidesClosedCaptions = row.GetBoolean(14),
            },
            ct
        );

    /// <summary>Lists the replaced versions that their viewers can still play.</summary>
    public async Task<IReadOnlyList<KeptVersion>> KeptAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select p.catalogue::text, {ServedRange.Columns}, coalesce(p.source_key, ''), {CaptionRows.TracksSql},
                {BaseVersions.Covers("served", "p")}, coalesce(p.audience, 'private'), coalesce(p.replaced_at, p.created_at),
                {DescribedTracks.Sql}
            from videos v join video_versions served on served.video_id = v.id and served.version = v.version
            join video_versions p on p.video_id = v.id and p.played_until is not null where v.id = $1
            """,
            [videoId],
            row => new KeptVersion(
                row.GetString(0),
                ServedRange.Read(row, 1),
                row.GetString(3),
                CaptionRows.ReadTracks(row, 4),
                row.GetBoolean(5) ? null : new(VisibilityNames.Of(row.GetString(6)), row.GetFieldValue<DateTimeOffset>(7)),
                DescribedTracks.Read(row, 8)
            ),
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
                    From: new ServedFrom(
                        row.GetInt32(1),
                        row.GetNullable<Guid?>(2),
                        AccessSql.Read($"{row.GetGuid(0)}", row, 3),
                        row.GetInt32(6)
                    )
                ),
            ct
        );
        return rows.ToDictionary(row => row.Id, row => row.From);
    }

    internal static VideoDetails Map(NpgsqlDataReader row) =>
        new(
            row.GetGuid(0),
            row.GetNullable<Guid?>(1),
            row.GetNullable<string>(2),
            row.GetNullable<long?>(3),
            VideoLifecycle.Table.Parse(row.GetString(4)),
            row.GetNullable<string>(5),
            row.GetNullable<string>(6),
            row.GetNullable<string>(7),
            row.GetFieldValue<DateTimeOffset>(8),
            row.GetFieldValue<DateTimeOffset>(9),
            Enum.Parse<EdgeState>(row.GetString(10))
        )
        {
            Fields = OwnerFields.Read(row, 11) with
            {
                AllowsDownload = row.GetBoolean(28),
                OriginalDate = row.GetNullable<DateTimeOffset?>(35),
            },
            Resource = AccessSql.Read($"{row.GetGuid(0)}", row, 31) with { AllowsDownload = row.GetBoolean(28) },
            Served = row.IsDBNull(17) ? null : ServedVersion.Read(row.GetFieldValue<DateTimeOffset>(17), row.GetString(18)),
            Files = VideoFile.Read(row.GetNullable<string>(19)),
            IsPlayable = row.GetBoolean(20),
            IsSeekable = row.GetBoolean(30),
            Takedown = Takedown.Read(row, 21),
            Version = row.GetInt32(23),
            Range = ServedRange.Read(row, 24),
            SourceKey = row.GetNullable<string>(26) ?? ObjectKeys.Source(row.GetGuid(0)),
            Poster = PosterOf(row, 27),
            Captions = [.. CaptionRows.ReadTracks(row, 29).Where(track => !track.IsDescriptions)],
            Descriptions = [.. CaptionRows.ReadTracks(row, 29).Where(track => track.IsDescriptions)],
            RecordingLosses = row.GetNullable<string[]>(34) ?? [],
            HasWithheldCaptions = row.GetBoolean(36),
        };

    private static StoredObject? PosterOf(NpgsqlDataReader row, int column) =>
        row.IsDBNull(column) ? null : JsonSerializer.Deserialize(row.GetString(column), MediaJson.Default.StoredObject);

    private static VideoStatus MapStatus(NpgsqlDataReader row) =>
        new(
            row.GetGuid(0),
            VideoLifecycle.Table.Parse(row.GetString(1)),
            row.GetInt64(2),
            row.GetFieldValue<DateTimeOffset>(3),
            row.GetNullable<string>(4),
            row.GetNullable<string>(5),
            row.GetDouble(6)
        );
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
