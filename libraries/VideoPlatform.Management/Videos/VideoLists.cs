namespace VideoPlatform.Management.Videos;

/// <summary>
/// Lists and searches videos. The index of words finds rare words, because there are few matches to sort. Frequent words are found sooner
/// by looking through the next videos in the list's order. So neither kind of word takes long.
/// </summary>
public sealed partial class VideoLists(LifecycleDatabase database)
{
    /// <summary>Matches among the sampled videos up to which a search uses the index of words first.</summary>
    private const int MaxRare = 2;

    /// <summary>
    /// Matches among the newest videos that suffice for a list by relevance. Otherwise the index of words finds all matches.
    /// </summary>
    private const int MinRanked = 50;

    /// <summary>Larger totals are estimates.</summary>
    private const int MaxCounted = 1000;

    /// <summary>Estimates from which the videos are not counted, because there are certainly more than <see cref="MaxCounted"/>.</summary>
    private const int MinUncounted = 5 * MaxCounted;

    private async Task<FoundVideos> ListWrittenAsync(VideoFilter filter, VideoPosition? after, int most, CancellationToken ct)
    {
        if (!filter.UsesWords)
        {
            return (await PageAsync(WordLookup.NextVideos)).Page;
        }

        VideoListSql sql = new(filter);
        var start = filter.Order == VideoOrder.Relevance ? null : after; // every page ranks the same videos
        var (sampled, found) = await database.Source.FirstAsync(
            sql.Sample(start),
            sql.Parameters,
            row => (row.GetInt64(0), row.GetInt64(1)),
            ct
        );
        if (sampled < VideoListSql.Sampled) // no other videos follow
        {
            return (await PageAsync(WordLookup.NextVideos)).Page with { Total = start is null && !sql.IsNarrowed ? found : null };
        }

        if (found <= MaxRare)
        {
            return (await PageAsync(WordLookup.FewInIndex)).Page;
        }

        var (page, matches) = await PageAsync(WordLookup.NextVideos);
        var isFull = filter.Order == VideoOrder.Relevance ? matches >= MinRanked : page.Videos.Count == most;
        return isFull ? page : (await PageAsync(WordLookup.Index)).Page;

        Task<(FoundVideos Page, long Matches)> PageAsync(WordLookup lookup) => ReadAsync(filter, after, most, lookup, ct);
    }

    /// <summary>Merges an account's list with that of public videos, so that each is read with its own indexes.</summary>
    public async Task<FoundVideos> ListWithPublicAsync(
        VideoFilter own,
        Principal caller,
        VideoPosition? after,
        int most,
        CancellationToken ct
    )
    {
        var everyone = own.FindableBy(caller);
        var owned = await ListAsync(own, after, most, ct);
        if (everyone.States.Length == 0)
        {
            return owned with { Total = owned.Total ?? await CountAsync(own, ct) };
        }

        var shared = await ListAsync(everyone, after, most, ct);
        ListedVideo[] page =
        [
            .. owned
                .Videos.UnionBy(shared.Videos, row => row.Video.Id)
                .OrderBy(row => row.Position, VideoPosition.ComparerFor(own.Order))
                .Take(most),
        ];
        if (after is null && page.Length < most && own.Order != VideoOrder.Relevance)
        {
            return new(page, page.Length);
        }

        var others =
            after is null && shared.Videos.Count == 0
                ? 0
                : await CountAsync(everyone, ct) - await CountAsync(everyone with { OwnerId = own.OwnerId }, ct);
        return new(page, (owned.Total ?? await CountAsync(own, ct)) + Math.Max(0, others));
    }

    /// <returns>The number of videos; above 1,000 an estimate.</returns>
    private async Task<long> CountOneAsync(VideoFilter filter, CancellationToken ct)
    {
        // For the beginning of a word, however rare, Postgres can estimate 2 % of all videos.
        var estimated = await EstimateAsync(filter with { Search = filter.Search?.WithWholeWords() }, ct);
        if (estimated >= MinUncounted)
        {
            return estimated;
        }

        VideoListSql sql = new(filter);
        var counted = await database.Source.ScalarAsync<long>(sql.Count(MaxCounted + 1), sql.Parameters, ct);
        return counted > MaxCounted
            ? Math.Max(filter.Search is null or { Beginnings: [] } ? estimated : await EstimateAsync(filter, ct), counted)
            : counted;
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
        WordLookup lookup,
        CancellationToken ct
    )
    {
        VideoListSql sql = new(filter);
        var rows = await database.Source.ListAsync(
            sql.Page(after, most, lookup),
            sql.Parameters,
            row =>
                (
                    Listed: new ListedVideo(VideoStore.Map(row), VideoPosition.Of(row.GetGuid(0), row["key"])),
                    Matches: row.GetNullable<long>("matches")
                ),
            ct
        );
        var matches = rows.Count > 0 ? rows[0].Matches : 0;
        var hasAll =
            lookup != WordLookup.NextVideos
            && !sql.IsNarrowed
            && (filter.Order != VideoOrder.Relevance || matches < VideoListSql.MaxRanked);
        return (new([.. rows.Select(row => row.Listed)], hasAll && matches > 0 ? matches : null), matches);
    }
}
