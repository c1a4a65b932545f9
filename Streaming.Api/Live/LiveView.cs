using Lifecycle.Contracts.Live;
using Streaming.Api.Delivery;
using Streaming.Api.Playlists;

namespace Streaming.Api.Live;

/// <summary>
/// A stream at one moment; immutable. Each playlist is rendered once, when it is first requested. Only those of a private stream are
/// rendered for each request, because they contain the viewer's token.
/// </summary>
internal sealed class LiveView(LiveStreamRow stream, LiveTimeline timeline, LivePlaybackMetrics metrics, bool isReplay = false)
{
    /// <summary>For a stream that is over and has nothing to show.</summary>
    private const int OverRetrySeconds = 60;

    /// <summary>
    /// The approximate memory for one segment of one track: its object's key, checksum and ETag, and its lines in the playlist's three
    /// encodings.
    /// </summary>
    private const int BytesPerFile = 900;

    private readonly Lazy<Presentation> _presentation = new(() => LivePresentation.Of(stream, timeline, isReplay));

    /// <summary>By the track's name. The multivariant playlist has the empty one.</summary>
    private readonly ConcurrentDictionary<string, Lazy<ServedText?>> _playlists = new();

    public LiveStreamRow Stream => stream;

    public LiveTimeline Timeline => timeline;

    /// <summary><see langword="null"/> unless the stream has low latency.</summary>
    public LiveEdge? Edge => _presentation.Value.Edge;

    /// <summary>Whether the broadcast is over. Its worker can still be adding the last segments.</summary>
    public bool HasReplay => (stream.HasEnded || StreamLifecycle.IsOver(stream.Status)) && !timeline.Window.IsEmpty;

    /// <summary>Whether a new player would miss the beginning: the live playlists have no end yet, or have dropped segments.</summary>
    public bool NeedsReplay => HasReplay && (!stream.HasEnded || timeline.Window.Span[0].Sequence > 0);

    /// <summary>Why there is no playlist, or <see langword="null"/> if there is one.</summary>
    public ProblemResult? NotReady { get; } =
        stream.IsOpen && timeline.Kept.Length > 0
            ? null
            : new(
                Problems.NotReady,
                "The stream cannot be played yet.",
                StreamLifecycle.IsOver(stream.Status) ? OverRetrySeconds : LivePresentation.TargetSeconds,
                StreamLifecycle.Table.NameOf(stream.Status)
            );

    /// <summary>The approximate memory in bytes, with all playlists rendered.</summary>
    public long Weight { get; } = timeline.Kept.Sum(segment => (long)segment.Files.Length) * BytesPerFile;

    /// <summary>Whether no replica shows a newer playlist before the end of this second, which is a Unix time.</summary>
    public bool IsHeldThrough(long second) => stream.HeldUntil?.ToUnixTimeSeconds() > second;

    /// <returns>Null if the grant allows no track.</returns>
    public ServedText? Multivariant(PlaybackGrant? grant) => Serve("", grant);

    /// <summary>Whether the grant allows a track of the generations that are known here.</summary>
    public bool IsAllowed(string name, PlaybackGrant? grant) =>
        grant?.MaxHeight is null || _presentation.Value.For(grant).Find(name) is not null;

    /// <summary>Finds tracks of all generations that are listed, or were until recently.</summary>
    public ServedText? FindPlaylist(string name, PlaybackGrant? grant) =>
        _presentation.Value.Find(name) is null ? null : Serve(name, grant);

    private ServedText? Serve(string name, PlaybackGrant? grant) =>
        grant is null
            ? _playlists.GetOrAdd(name, key => new(() => Write(_presentation.Value, key))).Value
            : Write(_presentation.Value.For(grant), name);

    private ServedText? Write(Presentation presentation, string name)
    {
        metrics.Rendered();
        var text = name.Length == 0 ? HlsWriter.Multivariant(presentation) : HlsWriter.Media(presentation, name);
        return text is null ? null : new(text, HlsWriter.ContentType);
    }
}
