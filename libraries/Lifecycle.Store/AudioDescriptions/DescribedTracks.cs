using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.AudioDescriptions;

/// <summary>Reads the encoded audio descriptions of a version.</summary>
internal static class DescribedTracks
{
    /// <summary>SQL: those of version <c>p</c>.</summary>
    public const string Sql = """
        array(select t.rendition::text from described_tracks t where t.video_id = p.video_id and t.version = p.version
            order by t.rendition ->> 'language')
        """;

    /// <summary>SQL: whether version <c>p</c> has description <c>d</c>.</summary>
    public const string ExistsSql = "exists (select from described_tracks t where t.description_id = d.id and t.version = p.version)";

    /// <summary>SQL: the descriptions <c>d</c> of served files, with their videos <c>v</c> and served versions <c>p</c>.</summary>
    public const string OfServedSql = """
        audio_descriptions d join videos v on v.id = d.video_id and v.source_key is not distinct from d.source_key
        join video_versions p on p.video_id = v.id and p.version = v.version
        """;

    /// <summary>SQL: whether description <c>d</c> has all that version <c>p</c> shows.</summary>
    public const string CoversSql =
        "(shown_seconds(d.range_start, d.range_end, d.range_cuts) @> shown_seconds(p.range_start, p.range_end, p.range_cuts))";

    public static AudioRendition[] Read(NpgsqlDataReader row, int column) =>
        Array.ConvertAll(row.GetFieldValue<string[]>(column), json => JsonSerializer.Deserialize(json, MediaJson.Default.AudioRendition)!);
}
