using System.Runtime.CompilerServices;
using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transcripts;

namespace Lifecycle.Store.Captions;

/// <param name="Cues">In source time.</param>
public sealed record StoredCaptions(CaptionTrack Track, CaptionOrigin Origin, IReadOnlyList<Cue> Cues)
{
    /// <summary>Whether only the owner gets it, because it looks like <see cref="FlightData"/>.</summary>
    public bool IsWithheld { get; init; }
}

/// <summary>Reads and writes the table <c>captions</c>, and keeps the index of spoken words in step. Writers lock the video.</summary>
/// <remarks>A <c>file</c> is a source's key, or empty for the first upload. The default is the served one.</remarks>
internal static class CaptionRows
{
    /// <summary>SQL: language and label of each track of video <c>v</c> in version <c>p</c>, for <see cref="ReadTracks"/>.</summary>
    public const string TracksSql = """
        array(select c.language || ' ' || c.label from captions c
            where c.video_id = v.id and c.source_key = coalesce(p.source_key, '') and not c.is_withheld order by c.language)
        """;

    /// <summary>SQL: whether <see cref="TracksSql"/> leaves out a track.</summary>
    public const string HasWithheldSql =
        "(select count(*) > 0 from captions c where c.video_id = v.id and c.source_key = coalesce(p.source_key, '') and c.is_withheld)";

    /// <summary>SQL: whether captions of the file that video <c>v</c> serves were deleted.</summary>
    public const string HasDeletedSql = """
        exists (select from video_sources s
            where s.video_id = v.id and s.source_key is not distinct from v.source_key and cardinality(s.deleted_captions) > 0)
        """;

    /// <summary>SQL: whether viewers get track <c>c</c> as captions of video <c>v</c>.</summary>
    public const string IsOfferedSql = $"""
        c.video_id = v.id and c.source_key = coalesce(v.source_key, '') and not c.is_withheld and c.language not like {Descriptions}
        """;

    /// <summary>SQL: whether track <c>c</c> is as speech recognition or a broadcast's encoder has made it.</summary>
    public const string NeedsReviewSql = "(c.origin = 'automatic' or (c.origin = 'embedded' and c.is_live))";

    /// <summary>SQL: the file that video <c>$1</c> serves.</summary>
    public const string ServedFile = "(select coalesce(source_key, '') from videos where id = $1)";

    private const string Descriptions = $"'%{DescriptionTags.Suffix}'";

    public static IReadOnlyList<CaptionTrack> ReadTracks(NpgsqlDataReader row, int column) =>
        row.GetFieldValue<string[]>(column).Select(each => each.Split(' ', 2)).Select(each => new CaptionTrack(each[0], each[1])).ToArray();

    public static CaptionOrigin OriginOf(string name) => Enum.Parse<CaptionOrigin>(name, ignoreCase: true);

    public static int BytesOf(IEnumerable<Cue> cues) =>
        cues.Sum(cue => WebVtt.BytesPerCue + Encoding.UTF8.GetByteCount(cue.Text) + cue.Settings.Length);

    public static object[] ArraysOf(IReadOnlyList<Cue> cues) =>
        [cues.Select(cue => cue.Start).ToArray(), cues.Select(cue => cue.End).ToArray(), cues.Select(cue => cue.Text).ToArray()];

    /// <summary>Reads the first three columns: starts, ends and texts.</summary>
    public static IEnumerable<Cue> CuesOf(NpgsqlDataReader row) =>
        row.GetFieldValue<int[]>(0)
            .Zip(row.GetFieldValue<int[]>(1), row.GetFieldValue<string[]>(2))
            .Select(each => new Cue(each.First, each.Second, each.Third));

    public static Task<StoredCaptions?> FindAsync(
        NpgsqlConnection connection,
        Guid videoId,
        string language,
        CancellationToken ct,
        string? file = null
    ) =>
        connection.FirstAsync(
            $"""
            select starts, ends, texts, settings, label, origin, is_withheld from captions
            where video_id = $1 and language = $2 and source_key = coalesce($3, {ServedFile})
            """,
            [videoId, language, file],
            row => new StoredCaptions(
                new(language, row.GetString(4)),
                OriginOf(row.GetString(5)),
                [.. CuesOf(row).Zip(row.GetFieldValue<string[]>(3), (cue, settings) => cue with { Settings = settings })]
            )
            {
                IsWithheld = row.GetBoolean(6),
            },
            ct
        );

    /// <summary>Reads the served file's tracks one at a time, because each can have megabytes.</summary>
    public static async IAsyncEnumerable<StoredCaptions> AllAsync(
        NpgsqlConnection connection,
        Guid videoId,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        const string Languages = $"select language from captions where video_id = $1 and source_key = {ServedFile} order by language";
        foreach (var language in await connection.ListAsync(Languages, [videoId], row => row.GetString(0), ct))
        {
            if (await FindAsync(connection, videoId, language, ct) is { } captions)
            {
                yield return captions;
            }
        }
    }

    /// <returns>Why a track from this origin cannot be written, or <see langword="null"/> if it can.</returns>
    public static async Task<CaptionOutcome?> RefusalAsync(
        NpgsqlConnection connection,
        Guid videoId,
        string language,
        CaptionOrigin origin,
        CancellationToken ct,
        string? file = null
    )
    {
        // The limit counts the languages of the served file too, because a new file gets its tracks.
        var (others, existing, wasDeleted) = await connection.FirstAsync(
            $"""
            select count(distinct language) filter (where language <> $2),
                min(origin) filter (where language = $2 and source_key = coalesce($3, source_key)),
                exists (select from video_sources s
                    where s.video_id = $1 and coalesce(s.source_key, '') = {ServedFile} and s.deleted_captions && array[$2, '*'])
            from captions where video_id = $1 and source_key in ($3, {ServedFile})
            """,
            [videoId, language, file],
            row => (row.GetInt64(0), row.IsDBNull(1) ? default(CaptionOrigin?) : OriginOf(row.GetString(1)), row.GetBoolean(2)),
            ct
        );
        return others >= CaptionTrack.MaxPerVideo ? CaptionOutcome.TooManyTracks
            : origin != CaptionOrigin.Owner && DescriptionTags.Matches(language) ? CaptionOutcome.NotSpeech
            : existing > origin || (origin == CaptionOrigin.Embedded && wasDeleted) ? CaptionOutcome.TrackExists
            : null;
    }

    public static async Task WriteAsync(
        NpgsqlConnection connection,
        Guid videoId,
        StoredCaptions captions,
        CancellationToken ct,
        string? file = null
    )
    {
        var (track, origin, cues) = captions;
        await connection.ExecuteAsync(
            $"""
            insert into captions (video_id, language, label, origin, bytes, starts, ends, texts, settings, source_key, is_withheld, is_live)
            values ($1, $2, $3, lower($4), $5, $6, $7, $8, $9, coalesce($10, {ServedFile}), $11,
                $4 = 'Embedded' and coalesce($10, {ServedFile}) = '' and exists (select from streams where video_id = $1))
            on conflict (video_id, source_key, language) do update
            set label = $3, origin = lower($4), bytes = $5, starts = $6, ends = $7, texts = $8, settings = $9, is_withheld = $11,
                is_live = excluded.is_live, updated_at = now()
            """,
            [
                videoId,
                track.Language,
                track.Label,
                $"{origin}",
                BytesOf(cues),
                .. ArraysOf(cues),
                cues.Select(cue => cue.Settings).ToArray(),
                file,
                captions.IsWithheld,
            ],
            ct
        );
        if (file is null)
        {
            await IndexAsync(connection, videoId, captions, ct);
        }
    }

    /// <summary>Deletes a language for all the video's files, and keeps it from being extracted from them again.</summary>
    /// <param name="language"><c>*</c> for all but descriptions.</param>
    /// <returns>The number of deleted tracks.</returns>
    public static Task<int> DeleteAsync(NpgsqlConnection connection, Guid videoId, string language, CancellationToken ct) =>
        connection.ExecuteAsync(
            $"""
            with unindexed as (delete from spoken_words where video_id = $1 and $2 in (language, '*')
                and language not in ('{SpokenIndex.Slides}', '{SpokenIndex.Headings}')),
            noted as (
                update video_sources set deleted_captions = case when $2 like {Descriptions} then deleted_captions
                    when cardinality(deleted_captions) < {2 * CaptionTrack.MaxPerVideo}
                    then array_remove(deleted_captions, $2) || $2::text else array['*'] end
                where video_id = $1 returning 1)
            delete from captions where video_id = $1 and (language = $2 or ($2 = '*' and language not like {Descriptions}))
                and (select count(*) from noted) > 0 -- locks the files first, as object cleanup does
            """,
            [videoId, language],
            ct
        );

    public static async Task IndexAsync(NpgsqlConnection connection, Guid videoId, StoredCaptions captions, CancellationToken ct)
    {
        var (range, seconds) = await connection.FirstAsync(
            $"""
            select {ServedRange.Columns}, (p.catalogue ->> 'durationSeconds')::float8
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [videoId],
            row => (ServedRange.Read(row, 0), row.GetNullable<double?>(3)),
            ct
        );
        var isSpeech = !captions.IsWithheld && !captions.Track.IsDescriptions;
        var spoken = isSpeech ? RollingCues.Unroll(captions.Cues) : []; // earlier releases have stored the repeats
        await SpokenIndex.WriteAsync(connection, videoId, captions.Track.Language, spoken.ShownIn(range, seconds), ct);
    }
}
