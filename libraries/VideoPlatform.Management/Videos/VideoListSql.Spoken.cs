using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>The list of videos that a search finds only by their captions.</summary>
internal sealed partial class VideoListSql
{
    /// <summary>Tracks that show how frequent the words are. Each takes as long to read as about twenty titles.</summary>
    public const int SampledTracks = 50;

    /// <summary>Tracks whose words are compared one by one, and videos whose passages are searched for a phrase.</summary>
    private const int TrackWindow = 2000;

    /// <summary>Below the rank of every match in a title or description.</summary>
    private const float SpokenRank = -1;

    private SearchQuery Spoken => _filter.Search!;

    /// <summary>A track's words have no positions, so there a phrase only requires its words.</summary>
    private string TrackQuery =>
        QueryOf(string.Join(" | ", Spoken.Alternatives.Select(terms => string.Join(" & ", terms))).Replace("<->", "&"));

    /// <summary>Counts the newest tracks, and the matches among them.</summary>
    public string SpokenSample() =>
        $"""
            select count(*), count(*) filter (where words @@ (select {TrackQuery}))
            from (select t.words from spoken_words t where {OwnerOf("t")} order by t.video_id desc limit {SampledTracks}) sampled
            """;

    private string SpokenPage(VideoPosition? after, int most, bool isIndexed)
    {
        var (isRanked, isKeyed) = (Column is "rank", Column is not (null or "rank"));
        var (key, join) = isKeyed ? ($", o.{Column}", "join video_order o on o.video_id = t.video_id") : ("", "");
        var table = isKeyed ? "o" : "t";
        var follows =
            !isRanked ? After(after, table, $"{table}.video_id")
            : after?.KeyFor(_filter.Order) is SpokenRank ? $"t.video_id < {Value(after.Id)}"
            : "true";
        var query = $"(select {TrackQuery})";
        var tracks = isIndexed
            ? $"select t.video_id{key} from ({MatchingTracks(query)}) t {join} where {follows}"
            : $"""
                select video_id{key} from (
                    select {table}.video_id{key}, t.words from spoken_words t {join} where {OwnerOf(table)} and {follows}
                    order by {OrderOf(table)} limit {TrackWindow}) o
                where words @@ {query}
                """;
        return $"""
            with page as materialized (
                select s.video_id, {(isRanked ? $"({SpokenRank})::real" : Key)} as key, row_number() over () as place from (
                    select s.* from (select distinct * from ({tracks}) m order by {OrderOf("m")}) s {VideoOfMatch}
                    join lateral (select words from video_words where video_id = s.video_id offset 0) w on true
                    where {Conditions()} and {IsOnlySpoken()} order by {OrderOf("s")} limit {(Spoken.NeedsPassages ? TrackWindow : most)}) s
                where {HasPassages()} limit {most})
            select {VideoStore.Columns}, page.key, 0::bigint as matches {VideoStore.Tables}
            join page on page.video_id = v.id order by page.place
            """;

        string OrderOf(string alias) => isRanked ? $"{alias}.video_id desc" : Order(alias, $"{alias}.video_id");
    }

    /// <param name="isEstimate">Whether the planner must see the query.</param>
    private string SpokenUnordered(bool isEstimate = false)
    {
        var matches = $"""
            (select distinct video_id from ({MatchingTracks(isEstimate ? TrackQuery : $"(select {TrackQuery})")}) t) s
            join video_words w on w.video_id = s.video_id and {IsOnlySpoken(isEstimate)}
            {(IsNarrowed ? $"join videos v on v.id = s.video_id and {Conditions()}" : "")}
            """;
        return Spoken.NeedsPassages ? $"(select s.video_id from {matches} limit {TrackWindow}) s where {HasPassages()}" : matches;
    }

    private string MatchingTracks(string query) =>
        $"select t.video_id from spoken_words t where t.words @@ {query} and {OwnerOf("t")} offset 0";

    /// <summary>Whether the words <c>w</c> have the filter's marks, and neither match the search nor rule the video out.</summary>
    private string IsOnlySpoken(bool isEstimate = false)
    {
        string[] parts = [_marks, $"!!({_query})", Spoken.Excluded.Length > 0 ? $"!!{QueryOf(Spoken.Excluded)}" : ""];
        var query = string.Join(" && ", parts.Where(part => part.Length > 0).Select(part => $"({part})"));

        // The index cannot find the absence of a word without reading all of itself, and "is true" keeps the planner from trying.
        return $"(w.words @@ ({(isEstimate ? "" : "select ")}{query})) is true";
    }

    private string HasPassages()
    {
        return !Spoken.NeedsPassages
            ? "true"
            : $"({string.Join(" or ", Spoken.Alternatives.Select(terms => string.Join(" and ", terms.Select(Has))))})"
                + (Spoken.Excluded.Length > 0 ? $" and not {Has(Spoken.Excluded)}" : "");

        // The offset keeps the planner from reading the passages of all videos.
        string Has(string term) =>
            $"exists (select from spoken_passages x where x.video_id = s.video_id and x.words @@ (select {QueryOf(term)}) offset 0)";
    }

    private string QueryOf(string text) => $"to_tsquery('simple', {Value(text)})";
}
