namespace Lifecycle.Store.Videos;

/// <summary>
/// Lists and searches videos. The index of words finds rare words, because there are few matches to sort. Frequent words are found sooner
/// by looking through the next videos in the list's order. So neither kind of word takes long.
/// </summary>
public sealed class VideoLists(LifecycleDatabase database)
{
    /// <summary>Estimated matches up to which a search uses the index of words first.</summary>
    private const int MaxRare = 2000;

    /// <summary>
    /// Matches among the newest videos that suffice for a list by relevance. Otherwise the index of words finds all matches.
    /// </summary>
    private const int MinRanked = 50;

    /// <summary>Larger totals are estimates.</summary>
    private const int MaxCounted = 1000;

    /// <summary>Estimates from which the videos are not counted, because there are certainly more than <see cref="MaxCounted"/>.</summary>
    private const int MinUncounted = 5 * MaxCounted;

    public async Task<FoundVideos> ListAsync(VideoFilter filter, VideoPosition? after, int most, CancellationToken ct)
    {
        var isRare = filter.UsesWords && await EstimateAsync(filter, ct) <= MaxRare;
        var (page, matches) = await ReadAsync(filter, after, most, isIndexed: isRare, isRare, ct);
        var isFull = filter.Order == VideoOrder.Relevance ? matches >= MinRanked : page.Videos.Count == most;
        return isRare || !filter.UsesWords || isFull ? page : (await ReadAsync(filter, after, most, isIndexed: true, isRare, ct)).Page;
    }

    /// <returns>The number of videos; above 1,000 an estimate.</returns>
    public async Task<long> CountAsync(VideoFilter filter, CancellationToken ct)
    {
        var estimated = await EstimateAsync(filter, ct);
        if (estimated >= MinUncounted)
        {
            return estimated;
        }

        VideoListSql sql = new(filter);
        var counted = await database.Source.ScalarAsync<long>(sql.Count(MaxCounted + 1), sql.Parameters, ct);
        return counted > MaxCounted ? Math.Max(estimated, counted) : counted;
    }

    /// <summary>Returns the planner's estimate. It takes less than a millisecond, and reads no videos.</summary>
    private async Task<long> EstimateAsync(VideoFilter filter, CancellationToken ct)
    {
        VideoListSql sql = new(filter);
        using var plan = JsonDocument.Parse((await database.Source.ScalarAsync<string>(sql.Estimate(), sql.Parameters, ct))!);
        return (long)plan.RootElement[0].GetProperty("Plan").GetProperty("Plan Rows").GetDouble();
    }

    private async Task<(FoundVideos Page, long Matches)> ReadAsync(
        VideoFilter filter,
        VideoPosition? after,
        int most,
        bool isIndexed,
        bool isRare,
        CancellationToken ct
    )
    {
        VideoListSql sql = new(filter);
        var rows = await database.Source.ListAsync(
            sql.Page(after, most, isIndexed, isRare),
            sql.Parameters,
            row =>
                (
                    Listed: new ListedVideo(VideoStore.Map(row), VideoPosition.Of(row.GetGuid(0), row.GetValue(VideoStore.ColumnCount))),
                    Matches: row.GetInt64(VideoStore.ColumnCount + 1)
                ),
            ct
        );
        var matches = rows.Count > 0 ? rows[0].Matches : 0;
        var hasAll = isIndexed && !sql.IsNarrowed && (filter.Order != VideoOrder.Relevance || matches < VideoListSql.MaxRanked);
        return (new([.. rows.Select(row => row.Listed)], hasAll && matches > 0 ? matches : null), matches);
    }
}
