namespace VideoPlatform.Management.Progress;

/// <summary>
/// Adds played times to a row <c>p</c> of a viewer's progress or of a course's completion. A video is finished once nine tenths of a
/// version were played, and stays so through edits. The first four parameters are <see cref="ValuesOf"/>.
/// </summary>
internal static class PlayedSql
{
    public const string Columns = "video_id, source_key, played, is_finished";

    public const string Values = "$1, $2, $3::int4multirange, finishes($3::int4multirange, $4::int4multirange)";

    public const string Update =
        $"source_key = $2, played = {Joined}, is_finished = p.is_finished or finishes({Joined}, $4::int4multirange)";

    private const string Joined = "case when p.source_key = $2 then p.played + excluded.played else excluded.played end";

    /// <summary>Whether the video of a row has its tick.</summary>
    public static string IsFinished(string row) =>
        $"({row}.is_finished or finishes_served({row}.video_id, {row}.source_key, {row}.played))";

    public static object?[] ValuesOf(ShownFile version, IReadOnlyList<PlayedRange>? played, double duration) =>
        [version.VideoId, version.File, version.TimesOf(played ?? [], duration), version.Times];
}
