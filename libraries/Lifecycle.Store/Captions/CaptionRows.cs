using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transcripts;

namespace Lifecycle.Store.Captions;

/// <param name="Cues">In source time.</param>
public sealed record StoredCaptions(CaptionTrack Track, CaptionOrigin Origin, IReadOnlyList<Cue> Cues);

/// <summary>Reads and writes the table <c>captions</c>, and keeps the index of spoken words in step. Writers lock the video.</summary>
internal static class CaptionRows
{
    /// <summary>SQL: language and label of each track of video <c>v</c>, for <see cref="ReadTracks"/>.</summary>
    public const string TracksSql =
        "array(select c.language || ' ' || c.label from captions c where c.video_id = v.id order by c.language)";

    /// <summary>The line of times and the line breaks of a cue in WebVTT.</summary>
    private const int BytesPerCue = 32;

    public static IReadOnlyList<CaptionTrack> ReadTracks(NpgsqlDataReader row, int column) =>
        row.GetFieldValue<string[]>(column).Select(each => each.Split(' ', 2)).Select(each => new CaptionTrack(each[0], each[1])).ToArray();

    public static CaptionOrigin OriginOf(string name) => Enum.Parse<CaptionOrigin>(name, ignoreCase: true);

    public static int BytesOf(IEnumerable<Cue> cues) =>
        cues.Sum(cue => BytesPerCue + Encoding.UTF8.GetByteCount(cue.Text) + cue.Settings.Length);

    public static object[] ArraysOf(IReadOnlyList<Cue> cues) =>
        [cues.Select(cue => cue.Start).ToArray(), cues.Select(cue => cue.End).ToArray(), cues.Select(cue => cue.Text).ToArray()];

    /// <summary>Reads the first three columns: starts, ends and texts.</summary>
    public static IEnumerable<Cue> CuesOf(NpgsqlDataReader row) =>
        row.GetFieldValue<int[]>(0)
            .Zip(row.GetFieldValue<int[]>(1), row.GetFieldValue<string[]>(2))
            .Select(each => new Cue(each.First, each.Second, each.Third));

    public static Task<StoredCaptions?> FindAsync(NpgsqlConnection connection, Guid videoId, string language, CancellationToken ct) =>
        connection.FirstAsync(
            "select starts, ends, texts, settings, label, origin from captions where video_id = $1 and language = $2",
            [videoId, language],
            row => new StoredCaptions(
                new(language, row.GetString(4)),
                OriginOf(row.GetString(5)),
                [.. CuesOf(row).Zip(row.GetFieldValue<string[]>(3), (cue, settings) => cue with { Settings = settings })]
            ),
            ct
        );

    /// <returns>Why a track from this origin cannot be written, or <see langword="null"/> if it can.</returns>
    public static async Task<CaptionOutcome?> RefusalAsync(
        NpgsqlConnection connection,
        Guid videoId,
        string language,
        CaptionOrigin origin,
        CancellationToken ct
    )
    {
        var (others, existing) = await connection.FirstAsync(
            "select count(*) filter (where language <> $2), min(origin) filter (where language = $2) from captions where video_id = $1",
            [videoId, language],
            row => (row.GetInt64(0), row.GetNullable<string>(1)),
            ct
        );
        return others >= CaptionTrack.MaxPerVideo ? CaptionOutcome.TooManyTracks
            : existing is not null && OriginOf(existing) > origin ? CaptionOutcome.TrackExists
            : null;
    }

    public static async Task WriteAsync(NpgsqlConnection connection, Guid videoId, StoredCaptions captions, CancellationToken ct)
    {
        var (track, origin, cues) = captions;
        await connection.ExecuteAsync(
            """
            insert into captions (video_id, language, label, origin, bytes, starts, ends, texts, settings)
            values ($1, $2, $3, lower($4), $5, $6, $7, $8, $9)
            on conflict (video_id, language) do update
            set label = $3, origin = lower($4), bytes = $5, starts = $6, ends = $7, texts = $8, settings = $9, updated_at = now()
            """,
            [
                videoId,
                track.Language,
                track.Label,
                $"{origin}",
                BytesOf(cues),
                .. ArraysOf(cues),
                cues.Select(cue => cue.Settings).ToArray(),
            ],
            ct
        );
        await IndexAsync(connection, videoId, captions, ct);
    }

    public static async Task<bool> DeleteAsync(NpgsqlConnection connection, Guid videoId, string language, CancellationToken ct)
    {
        await SpokenIndex.RemoveAsync(connection, videoId, language, ct);
        return await connection.ExecuteAsync("delete from captions where video_id = $1 and language = $2", [videoId, language], ct) == 1;
    }

    public static async Task IndexAsync(NpgsqlConnection connection, Guid videoId, StoredCaptions captions, CancellationToken ct)
    {
        var (range, seconds) = await connection.FirstAsync(
            $"""
            select {ServedRange.Columns}, (p.catalogue ->> 'durationSeconds')::float8
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [videoId],
            row => (ServedRange.Read(row, 0), row.GetNullable<double?>(2)),
            ct
        );
        await SpokenIndex.WriteAsync(connection, videoId, captions.Track.Language, captions.Cues.ShownIn(range, seconds), ct);
    }
}
