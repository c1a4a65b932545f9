namespace VideoPlatform.Management.Videos;

/// <summary>Adds the videos that a search finds only by their captions. The two lists share no video, so their totals add up.</summary>
public sealed partial class VideoLists
{
    public async Task<FoundVideos> ListAsync(VideoFilter filter, VideoPosition? after, int most, CancellationToken ct)
    {
        if (filter.Ids is not null)
        {
            return await ListAmongAsync(filter, after, most, ct);
        }

        var written = await ListWrittenAsync(filter, after, most, ct);
        if (filter.Search is not { Alternatives.Count: > 0 })
        {
            return written;
        }

        var spoken = filter with { IsSpoken = true };
        VideoListSql sql = new(spoken);
        var (sampled, found) = await database.Source.FirstAsync(
            sql.SpokenSample(),
            sql.Parameters,
            row => (row.GetInt64(0), row.GetInt64(1)),
            ct
        );
        var hasMore = sampled == VideoListSql.SampledTracks;
        if (found == 0 && !hasMore)
        {
            return written;
        }

        var videos = found > MaxRare || !hasMore ? await PageAsync(WordLookup.NextVideos) : [];
        videos = videos.Count < most && hasMore ? await PageAsync(WordLookup.Index) : videos;
        var total = written.Total ?? (after is null && written.Videos.Count == 0 && !sql.IsNarrowed ? 0 : null);
        if (total is not null)
        {
            total += after is null && videos.Count < most ? videos.Count : await CountOneAsync(spoken, ct);
        }

        return new(
            [.. written.Videos.Concat(videos).OrderBy(row => row.Position, VideoPosition.ComparerFor(filter.Order)).Take(most)],
            total
        );

        async Task<IReadOnlyList<ListedVideo>> PageAsync(WordLookup lookup) =>
            (await ReadAsync(spoken, after, most, lookup, ct)).Page.Videos;
    }

    /// <returns>The number of videos; above 1,000 an estimate.</returns>
    public async Task<long> CountAsync(VideoFilter filter, CancellationToken ct)
    {
        if (filter.Ids is not null)
        {
            return (await ListAmongAsync(filter, null, 1, ct)).Total ?? 0;
        }

        var hasTracks =
            filter.Search is { Alternatives.Count: > 0 }
            && await database.Source.ScalarAsync<bool>("select exists (select from spoken_words)", [], ct);
        return await CountOneAsync(filter, ct) + (hasTracks ? await CountOneAsync(filter with { IsSpoken = true }, ct) : 0);
    }
}
