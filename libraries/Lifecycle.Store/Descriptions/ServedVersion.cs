using System.Text.Json.Serialization;

namespace Lifecycle.Store.Descriptions;

/// <param name="Bitrate">The average in bit/s.</param>
public sealed record RenditionSummary(string Name, int Width, int Height, int Bitrate);

/// <summary>What lists show of the version that is streamed. The whole catalogue can have megabytes.</summary>
/// <param name="Renditions">Best first.</param>
public sealed record ServedVersion(bool Poster, bool Storyboard, IReadOnlyList<RenditionSummary> Renditions)
{
    [JsonIgnore]
    public DateTimeOffset ReadyAt { get; init; }

    /// <summary>SQL: the summary of <c>p.catalogue</c>.</summary>
    internal const string SummarySql = """
        jsonb_build_object('poster', p.catalogue ? 'poster', 'storyboard', p.catalogue ? 'storyboard', 'renditions', (
            select coalesce(jsonb_agg(jsonb_build_object(
                'name', r -> 'name', 'width', r -> 'width', 'height', r -> 'height', 'bitrate', r -> 'averageBandwidth')), '[]')
            from jsonb_array_elements(p.catalogue -> 'video') r))
        """;

    /// <summary>SQL: what <see cref="Read"/> needs of version <c>p</c> of video <c>v</c>.</summary>
    internal const string Columns = $"coalesce(v.ready_at, p.created_at) as served, coalesce(p.summary, {SummarySql})::text";

    internal static ServedVersion Read(NpgsqlDataReader row, int first) =>
        JsonSerializer.Deserialize(row.GetString(first + 1), VideoRowJson.Default.ServedVersion)! with
        {
            ReadyAt = row.GetFieldValue<DateTimeOffset>(first),
        };
}

/// <summary>A file that a transcode job made of a video.</summary>
/// <param name="Height">0 if there is no video track.</param>
public sealed record VideoFile(Guid JobId, string ContentType, long Bytes, int Height)
{
    /// <summary>SQL: the files of video <c>v</c> that match version <c>p</c>, as JSON. An HLS output is no single file.</summary>
    internal const string Sql = """
        (select jsonb_agg(jsonb_build_object('jobId', j.id, 'contentType', j.output #> '{files,0,contentType}',
            'bytes', j.output #> '{files,0,bytes}', 'height', j.output -> 'height') order by j.sequence)::text
         from (select id, sequence, output from jobs where video_id = v.id and kind = 'transcode' and state = 'completed'
             and (source_key, range_start, range_end) is not distinct from (v.source_key, coalesce(p.range_start, 0), p.range_end)
             and range_cuts = coalesce(p.range_cuts, '{}')
             and coalesce(audio_correction, '{}') = coalesce(p.audio_correction, '{}')
             and config ->> 'outputFormat' <> 'hls' and output #> '{files,0}' is not null order by sequence desc limit 100) j)
        """;

    internal static IReadOnlyList<VideoFile> Read(NpgsqlDataReader row, int column) =>
        JsonSerializer.Deserialize(row.GetNullable<string>(column) ?? "[]", VideoRowJson.Default.IReadOnlyListVideoFile)!;
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ServedVersion))]
[JsonSerializable(typeof(IReadOnlyList<VideoFile>))]
internal sealed partial class VideoRowJson : JsonSerializerContext;
