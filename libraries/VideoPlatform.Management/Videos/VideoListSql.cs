using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Where a search looks for its words.</summary>
internal enum WordLookup
{
    /// <summary>In the next videos in the list's order, which finds a frequent word soonest.</summary>
    NextVideos,

    /// <summary>In the index of words.</summary>
    Index,

    /// <summary>In the index, where the matches are few enough to sort and count all of them.</summary>
    FewInIndex,
}

/// <summary>
/// Writes the statements of <see cref="VideoLists"/>. Texts and positions are parameters. The values on which the best plan depends are
/// literals: owner, states, times and limits. So Postgres keeps each statement's plan instead of making it for every request, and a small
/// account never gets the plan of a large one, which could read all of that account's rows.
/// </summary>
internal sealed partial class VideoListSql
{
    /// <summary>Videos whose words are compared one by one. This takes 4 ms.</summary>
    private const int Window = 10_000;

    /// <summary>Videos that show how frequent the words are.</summary>
    public const int Sampled = 1000;

    /// <summary>Matches that are ranked by relevance: the newest.</summary>
    public const int MaxRanked = 1000;

    /// <summary>Fixes the join order. Before it has statistics, Postgres can otherwise repeat the whole search for each video.</summary>
    private const string VideoOfMatch = "join lateral (select id, state, created_at from videos where id = s.video_id offset 0) v on true";

    private readonly List<object?> _parameters = [];
    private readonly VideoFilter _filter;
    private readonly string _query;
    private readonly string _marks = "";

    /// <summary>The part of the query that was typed.</summary>
    private readonly string _search = "";

    public VideoListSql(VideoFilter filter)
    {
        _filter = filter;
        if (!filter.UsesWords)
        {
            _query = "";
            return;
        }

        IEnumerable<string> marks =
        [
            .. filter.Visibilities.Count > 0
                ? (string[])[string.Join(" | ", filter.Visibilities.Select(each => Quoted($"+{each.Name()}")))]
                : [],
            .. filter.Tags.Select(tag => Quoted($"#{tag}")),
        ];
        _query = _marks = string.Join(" && ", marks.Select(mark => $"{Value(mark)}::tsquery"));
        if (filter.Search is { } search)
        {
            _search = $"to_tsquery('simple', {Value(search.Text)})";
            var typed = search.FileText is null ? _search : $"({_search} || {Value(search.FileText)}::tsquery)";
            // Without a word that Postgres knows, nothing would be left of the query but the marks, and these match every video.
            _query = $"case when numnode({_search}) > 0 then {(_query.Length > 0 ? $"{_query} && " : "")}{typed} end";
        }
    }

    public object?[] Parameters => [.. _parameters];

    /// <summary>Whether the filter has conditions that the words do not contain. They need the row of each video.</summary>
    public bool IsNarrowed =>
        _filter.States.Length < VideoLifecycle.VisibleNames.Length || (_filter.CreatedAfter ?? _filter.CreatedBefore) is not null;

    /// <summary>The column by which the list is ordered before the id.</summary>
    private string? Column =>
        _filter.Order switch
        {
            VideoOrder.Title => "title",
            VideoOrder.Updated => "updated_at",
            VideoOrder.Relevance => "rank",
            _ => null,
        };

    private string Key => Column is null ? "null::text" : $"s.{Column}";

    private bool IsAscending => _filter.Order is VideoOrder.Oldest or VideoOrder.Title;

    /// <summary>The query, which is evaluated once for the statement instead of once for each row.</summary>
    private string Words => $"(select {_query})";

    /// <summary>
    /// Selects a page of videos. Two columns follow: the key that they are ordered by, and the number of ranked or sorted matches.
    /// </summary>
    public string Page(VideoPosition? after, int most, WordLookup lookup)
    {
        if (_filter.Ids is { } ids)
        {
            return AmongPage([.. ids.Distinct()], after, most);
        }

        var isIndexed = lookup != WordLookup.NextVideos;
        if (_filter.IsSpoken)
        {
            return SpokenPage(after, most, isIndexed);
        }

        var join = IsNarrowed ? "join videos v on v.id = s.video_id" : VideoOfMatch;
        var id = _filter.UsesWords || Column is not null ? "s.video_id" : "v.id";
        var (source, key, matches) = (_filter.UsesWords, _filter.Order) switch
        {
            (true, VideoOrder.Relevance) => ($"({Ranked(isIndexed ? Indexed() : Next(null, Window))}) s {VideoOfMatch}", Key, "s.matches"),
            (true, _) when lookup == WordLookup.FewInIndex && !IsNarrowed => (
                $"({Sorted(after, most)}) s {VideoOfMatch}",
                Key,
                "s.matches"
            ),
            (true, _) => ($"({(isIndexed ? Indexed() : Next(after, Window))}) s {join} and s.words @@ {Words}", Key, "0::bigint"),
            (_, VideoOrder.Newest or VideoOrder.Oldest) => ("videos v", Key, "0::bigint"),
            _ => ($"video_order s join videos v on v.id = s.video_id and {OwnerOf("s")}", Key, "0::bigint"),
        };
        return $"""
            with page as materialized (
                select chosen.*, row_number() over () as place from (
                    select v.id, {key} as key, {matches} as matches from {source} where {Conditions()} and {After(after, "s", id)}
                    order by {Order("s", id)} limit {most}) chosen)
            select {VideoStore.Columns}, page.key, page.matches {VideoStore.Tables} join page on page.id = v.id order by page.place
            """;
    }

    /// <summary>Counts the next videos in the list's order, at most <see cref="Sampled"/>, and the matches among them.</summary>
    public string Sample(VideoPosition? after) =>
        $"select count(*), count(*) filter (where words @@ {Words}) from ({Next(after, Sampled)}) sampled";

    /// <summary>Counts the videos, but at most <paramref name="most"/>.</summary>
    public string Count(int most) =>
        $"select count(*) from (select from {(_filter.IsSpoken ? SpokenUnordered() : Unordered(Words))} limit {most}) counted";

    /// <summary>Lets Postgres estimate the number of videos from its statistics.</summary>
    public string Estimate() =>
        $"explain (format json) select from {(_filter.IsSpoken ? SpokenUnordered(isEstimate: true) : Unordered(_query))}";

    private string Unordered(string words) =>
        !_filter.UsesWords ? $"videos v where {Conditions()}"
        : IsNarrowed ? $"({Matching(words)}) s join videos v on v.id = s.video_id where {Conditions()}"
        : $"({Matching(words)}) s";

    /// <summary>The next videos in the list's order, with their words.</summary>
    private string Next(VideoPosition? after, int most) =>
        Column is null or "rank"
            ? $"""
                select w.video_id, w.words from video_words w where {OwnerOf("w")} and {After(after, "w", "w.video_id")}
                order by {(IsAscending ? "w.video_id" : "w.video_id desc")} limit {most}
                """
            : $"""
                select o.video_id, o.{Column}, w.words from video_order o join video_words w on w.video_id = o.video_id
                where {OwnerOf("o")} and {After(after, "o", "o.video_id")} order by {Order("o", "o.video_id")} limit {most}
                """;

    /// <summary>All videos that match, found in the index. The offset keeps the planner from reading the videos in order instead.</summary>
    private string Matching(string words) =>
        $"select w.video_id, w.words from video_words w where w.words @@ ({words}) and {OwnerOf("w")} offset 0";

    /// <summary>The same, with the column by which they are ordered.</summary>
    private string Indexed() =>
        Column is null or "rank"
            ? Matching(Words)
            : $"select i.*, o.{Column} from ({Matching(Words)}) i, "
                + $"lateral (select {Column} from video_order where video_id = i.video_id offset 0) o";

    /// <summary>Chooses the page among the matches before any video is read. With a limit, Postgres need not sort all of them.</summary>
    private string Sorted(VideoPosition? after, int most) =>
        $"""
            with m as materialized (select i.video_id{(Column is null ? "" : $", i.{Column}")} from ({Indexed()}) i)
            select m.*, (select count(*) from m) as matches from m where {After(after, "m", "m.video_id")}
            order by {Order("m", "m.video_id")} limit {most}
            """;

    private string Ranked(string videos)
    {
        // The other conditions must be compared before the newest matches are chosen.
        var source = IsNarrowed ? $"({videos}) r join videos v on v.id = r.video_id and {Conditions()}" : $"({videos}) r";
        return $"""
            select video_id, ts_rank(words, (select {_search})) as rank, count(*) over () as matches from (
                select r.video_id, r.words from {source} where r.words @@ {Words} order by r.video_id desc limit {MaxRanked}) m
            """;
    }

    private string Conditions() =>
        string.Join(
            " and ",
            (string[])
                [
                    $"v.state = any('{{{string.Join(',', VideoLifecycle.VisibleNames.Intersect(_filter.States))}}}')",
                    .. _filter.UsesWords ? (string[])[] : [OwnerOf("v")],
                    .. _filter.CreatedAfter is { } from ? (string[])[$"v.created_at > '{from.UtcDateTime:O}'"] : [],
                    .. _filter.CreatedBefore is { } to ? (string[])[$"v.created_at < '{to.UtcDateTime:O}'"] : [],
                ]
        );

    private string OwnerOf(string table) => _filter.OwnerId is { } owner ? $"{table}.owner_id = '{owner:D}'" : "true";

    private string After(VideoPosition? after, string table, string id) =>
        after is null ? "true"
        : Column is null ? $"{id} {(IsAscending ? '>' : '<')} {Value(after.Id)}"
        : $"({table}.{Column}, {id}) {(IsAscending ? '>' : '<')} ({KeyOf(after)}, {Value(after.Id)})";

    /// <summary>A title from an older release's list becomes a key, unless its video has not been indexed again yet.</summary>
    private string KeyOf(VideoPosition after) =>
        _filter.Order == VideoOrder.Title && after.Key is { } title && !TitleOrder.IsKey(title)
            ? $"coalesce((select k.title from video_order k where k.video_id = {Value(after.Id)} and k.title = {Value(title)} "
                + $"and {OwnerOf("k")}), {Value(TitleOrder.KeyOf(title))})"
            : Value(after.KeyFor(_filter.Order));

    private string Order(string table, string id)
    {
        var direction = IsAscending ? "asc" : "desc";
        return Column is null ? $"{id} {direction}" : $"{table}.{Column} {direction}, {id} {direction}";
    }

    private static string Quoted(string mark) => $"'{mark.Replace("\\", @"\\").Replace("'", "''")}'";

    private string Value(object? value)
    {
        _parameters.Add(value);
        return $"${_parameters.Count}";
    }
}
