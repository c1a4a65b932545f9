namespace VideoPlatform.Management.Videos;

/// <summary>The list of videos among given ids. Each is read by its key, so the size of the tables does not matter.</summary>
internal sealed partial class VideoListSql
{
    /// <summary>Selects what <see cref="Page"/> does, with written and spoken matches, and counts all of them.</summary>
    private string AmongPage(Guid[] ids, VideoPosition? after, int most)
    {
        var isWritten = $"w.words @@ {Words}";
        var isSpoken = _filter.Search is { Alternatives.Count: > 0 }
            ? $"""
                {IsOnlySpoken()}
                and exists (select from spoken_words t where t.video_id = s.video_id and t.words @@ (select {TrackQuery}) offset 0)
                and {HasPassages()}
                """
            : "false";
        var key = Column switch
        {
            null => "",
            "rank" => $", case when {isWritten} then ts_rank(w.words, (select {_search})) else ({SpokenRank})::real end as rank",
            _ => $", (select {Column} from video_order where video_id = s.video_id) as {Column}",
        };
        var words = _filter.UsesWords
            ? $", lateral (select words from video_words where video_id = s.video_id offset 0) w where {isWritten} or ({isSpoken})"
            : "";
        var isOfOthers = _filter.ExceptOwnerId is { } owner ? $"v.owner_id <> {Value(owner)}" : "true";

        // The subquery hides the number of ids, for each of which Postgres would otherwise make a new plan.
        return $"""
            with found as materialized (
                select s.* from (select s.video_id{key} from unnest((select {Value(ids)})) s (video_id){words} offset 0) s,
                    lateral (select owner_id, state, created_at from videos where id = s.video_id offset 0) v
                where {Conditions()} and {OwnerOf("v")} and {isOfOthers}),
            page as materialized (
                select chosen.*, row_number() over () as place from (
                    select s.video_id, {Key} as key from found s where {After(after, "s", "s.video_id")}
                    order by {Order("s", "s.video_id")} limit {most}) chosen)
            select {VideoStore.Columns}, page.key, (select count(*) from found) as matches {VideoStore.Tables}
            join page on page.video_id = v.id order by page.place
            """;
    }
}
