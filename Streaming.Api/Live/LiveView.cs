using Lifecycle.Contracts.Live;
using Streaming.Api.Delivery;
using Streaming.Api.Playlists;

namespace Streaming.Api.Live;

/// <summary>
/// A stream at one moment; immutable. Each playlist is rendered once, when it is first requested. Only those of a private stream are
/// rendered for each request, because they contain the viewer's token.
/// </summary>
internal sealed class LiveView(LiveStreamRow stream, LiveTimeline timeline, LivePlaybackMetrics metrics)
{
    /// <summary>For a stream that is over and has nothing to show.</summary>
    private const int OverRetrySeconds = 60;

    /// <summary>
    /// The approximate memory for one segment of one track: its object's key, checksum and ETag, and its lines in the playlist's three
    /// encodings.
    /// </summary>
    private const int BytesPerFile = 900;

    private readonly string _query = Entitlement.Query(stream.Entitlement);
    private readonly ConcurrentDictionary<string, Lazy<ServedText>> _playlists = new();
    private readonly Lazy<ServedText> _multivariant = new(() =>
        Serve(LiveMultivariant.Render(timeline, Entitlement.Query(stream.Entitlement), static _ => true), metrics)
    );

    public LiveStreamRow Stream => stream;

    public LiveTimeline Timeline => timeline;

    /// <summary>Why there is no playlist, or <see langword="null"/> if there is one.</summary>
    public ProblemResult? NotReady { get; } =
        stream.IsOpen && timeline.Kept.Length > 0
            ? null
            : new(
                Problems.NotReady,
                "The stream cannot be played yet.",
                StreamLifecycle.IsOver(stream.Status) ? OverRetrySeconds : LivePlaylist.TargetSeconds,
                StreamLifecycle.Table.NameOf(stream.Status)
            );

    /// <summary>The approximate memory in bytes, with all playlists rendered.</summary>
    public long Weight { get; } = timeline.Kept.Sum(segment => (long)segment.Files.Length) * BytesPerFile;

    /// <summary>Whether no replica shows a newer playlist before the end of this second, which is a Unix time.</summary>
    public bool IsHeldThrough(long second) => stream.HeldUntil?.ToUnixTimeSeconds() > second;

    /// <returns>Null if the grant allows no track.</returns>
    public ServedText? Multivariant(PlaybackGrant? grant) =>
        grant is null ? _multivariant.Value
        : timeline.Window.Span[^1].Generation.Tracks.Any(track => IsAllowed(track, grant))
            ? Serve(LiveMultivariant.Render(timeline, grant.Query, track => IsAllowed(track, grant)), metrics)
        : null;

    /// <summary>Whether the grant allows a track of the generations that are known here.</summary>
    public bool IsAllowed(string name, PlaybackGrant? grant) =>
        grant?.MaxHeight is null || (Find(name) is { } track && IsAllowed(track, grant));

    /// <summary>Finds tracks of all generations that are listed, or were until recently.</summary>
    public ServedText? FindPlaylist(string name, PlaybackGrant? grant)
    {
        if (grant is not null)
        {
            return Find(name) is { } found && IsAllowed(found, grant)
                ? Serve(LivePlaylist.Render(timeline, name, found.Row.IsVideo, grant.Query, stream.HasEnded), metrics)
                : null;
        }

        if (!_playlists.TryGetValue(name, out var rendered) && Find(name) is { } track)
        {
            rendered = _playlists.GetOrAdd(name, _ =>
                new(() => Serve(LivePlaylist.Render(timeline, name, track.Row.IsVideo, _query, stream.HasEnded), metrics))
            );
        }

        return rendered?.Value;
    }

    private TimelineTrack? Find(string name) =>
        timeline.Generations.SelectMany(generation => generation.Tracks).FirstOrDefault(track => track.Name == name);

    private static bool IsAllowed(TimelineTrack track, PlaybackGrant grant) =>
        !track.Row.IsVideo || grant.Allows(track.Row.Width ?? 0, track.Row.Height ?? 0);

    private static ServedText Serve(string text, LivePlaybackMetrics metrics)
    {
        metrics.Rendered();
        return new(text, Playlist.ContentType);
    }
}
