using System.Globalization;
using System.Text;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

public enum VideoOrder
{
    Newest,
    Oldest,
    Title,

    /// <summary>The last change first.</summary>
    Updated,

    /// <summary>The best match first. Requires a search.</summary>
    Relevance,
}

/// <summary>Which videos a list contains, and in which order.</summary>
/// <param name="OwnerId">Null for the videos of all accounts.</param>
/// <param name="States">Names of states.</param>
public sealed record VideoFilter(Guid? OwnerId, string[] States, VideoOrder Order)
{
    public SearchQuery? Search { get; init; }

    /// <summary>The videos are among these. Null for any.</summary>
    public IReadOnlyCollection<Guid>? Ids { get; init; }

    /// <summary>Leaves this account's videos out of <see cref="Ids"/>.</summary>
    public Guid? ExceptOwnerId { get; init; }

    /// <summary>The videos have one of them. Empty for any.</summary>
    public IReadOnlyList<Visibility> Visibilities { get; init; } = [];

    /// <summary>Whether the list has the videos that match only in their captions, instead of the others.</summary>
    internal bool IsSpoken { get; init; }

    /// <summary>The videos have all of them.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    public DateTimeOffset? CreatedAfter { get; init; }

    public DateTimeOffset? CreatedBefore { get; init; }

    /// <summary>Narrows the filter to what the caller can find of any account. File names are not public.</summary>
    public VideoFilter FindableBy(Principal caller)
    {
        var findable = Array.FindAll(caller.Findable(), each => Visibilities.Count == 0 || Visibilities.Contains(each));
        return this with
        {
            OwnerId = null,
            States = findable.Length > 0 ? [.. States.Intersect([VideoLifecycle.Table.NameOf(VideoState.Ready)])] : [],
            Visibilities = findable,
            Search = Search is null ? null : Search with { FileText = null },
        };
    }

    /// <summary>Narrows the filter to videos that a grant or a link opens. Their file names are not searched.</summary>
    public VideoFilter Among(IEnumerable<Guid> ids) =>
        this with
        {
            Ids = [.. Ids?.Intersect(ids) ?? ids],
            Search = Search is null ? null : Search with { FileText = null },
        };

    /// <summary>Whether <c>video_words</c> decides which videos match.</summary>
    internal bool UsesWords => Search is not null || Visibilities.Count > 0 || Tags.Count > 0;
}

/// <summary>The place of a video in a list. The next page begins after it, even if the video has changed or was deleted.</summary>
/// <param name="Key">The value that the list was ordered by, or null if this was the id.</param>
public sealed record VideoPosition(Guid Id, string? Key)
{
    private const string Exact = "R";

    internal static VideoPosition Of(Guid id, object key) =>
        new(
            id,
            key switch
            {
                string title => title,
                DateTime updated => updated.ToString("O"),
                float rank => rank.ToString(Exact),
                _ => null,
            }
        );

    /// <summary>Orders positions as Postgres does.</summary>
    internal static Comparer<VideoPosition> ComparerFor(VideoOrder order) =>
        Comparer<VideoPosition>.Create(
            (one, other) =>
            {
                var byKey =
                    order == VideoOrder.Title
                        ? Encoding.UTF8.GetBytes(one.Key!).AsSpan().SequenceCompareTo(Encoding.UTF8.GetBytes(other.Key!))
                        : Comparer<object>.Default.Compare(one.KeyFor(order), other.KeyFor(order));
                return (byKey != 0 ? byKey : one.Id.CompareTo(other.Id)) * (order is VideoOrder.Oldest or VideoOrder.Title ? 1 : -1);
            }
        );

    /// <returns>The key as a parameter for Postgres, or null if the position is not from a list in this order.</returns>
    public object? KeyFor(VideoOrder order) =>
        order switch
        {
            VideoOrder.Title when Key?.Contains('\0') == false => Key,
            VideoOrder.Updated
                when DateTime.TryParseExact(Key, "O", CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind, out var updated)
                    && updated.Kind == DateTimeKind.Utc => updated,
            VideoOrder.Relevance when float.TryParse(Key, out var rank) => rank,
            VideoOrder.Newest or VideoOrder.Oldest when Key is null => Id,
            _ => null,
        };
}

public sealed record ListedVideo(VideoDetails Video, VideoPosition Position);

/// <param name="Total">The number of videos in the whole list, if the search for this page has counted them.</param>
public sealed record FoundVideos(IReadOnlyList<ListedVideo> Videos, long? Total);
