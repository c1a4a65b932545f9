using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>Lists the videos that grants open. Their ids are read first, starting from the account's groups.</summary>
public sealed partial class VideoLists
{
    /// <summary>Fifty full playlists. Older videos are still found within their course.</summary>
    private const int MaxGranted = 10_000;

    /// <summary>Reads the caller's role for each video that a grant lets it find.</summary>
    public async Task<IReadOnlyDictionary<Guid, GrantRole?>> GrantedAsync(Principal caller, CancellationToken ct) =>
        caller.UserId is null
            ? []
            : (
                await database.Source.ListAsync(
                    $"""
                    select video_id, bool_or(role = 'editor') from granted_videos where user_id = (select $1)
                    group by 1 order by 1 desc limit {MaxGranted}
                    """,
                    [caller.UserId],
                    row => KeyValuePair.Create(row.GetGuid(0), GrantedRoles.RoleOf(row.GetBoolean(1))),
                    ct
                )
            ).ToDictionary();

    /// <summary>Reads the videos that have a grant of their own for the account.</summary>
    public Task<List<Guid>> GrantedDirectlyAsync(Guid userId, CancellationToken ct) =>
        database.Source.ListAsync(
            $"select distinct video_id from user_grants where user_id = $1 and video_id is not null order by 1 desc limit {MaxGranted}",
            [userId],
            row => row.GetGuid(0),
            ct
        );

    /// <summary>Adds to a page the playable videos that the caller finds only because of a grant.</summary>
    /// <param name="granted">A filter among the granted videos.</param>
    public async Task<FoundVideos> AddGrantedAsync(
        FoundVideos page,
        VideoFilter granted,
        Principal caller,
        VideoPosition? after,
        int most,
        CancellationToken ct
    )
    {
        var wanted = granted.Visibilities.Count > 0 ? granted.Visibilities : Enum.GetValues<Visibility>();
        var hidden = granted with
        {
            ExceptOwnerId = caller.UserId,
            Visibilities = [.. wanted.Except(caller.Findable())],
            States = [.. granted.States.Intersect([VideoLifecycle.Table.NameOf(VideoState.Ready)])],
        };
        if (hidden.Visibilities.Count == 0)
        {
            return page;
        }

        var added = await ListAmongAsync(hidden, after, most, ct);
        var both = page.Videos.UnionBy(added.Videos, row => row.Video.Id);
        return new([.. both.OrderBy(row => row.Position, VideoPosition.ComparerFor(granted.Order)).Take(most)], page.Total + added.Total);
    }

    private async Task<FoundVideos> ListAmongAsync(VideoFilter filter, VideoPosition? after, int most, CancellationToken ct)
    {
        if (filter.Ids is not { Count: > 0 })
        {
            return new([], 0);
        }

        // A page after the last video has no row that could carry the total.
        var (page, matches) = await ReadAsync(filter, after, most, WordLookup.NextVideos, ct);
        return page with { Total = matches == 0 && after is not null ? await CountAsync(filter, ct) : matches };
    }
}
