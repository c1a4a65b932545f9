using Lifecycle.Contracts.Videos;
using Streaming.Api.Playlists;
using Streaming.Api.Segments;

namespace Streaming.Api.Videos;

internal sealed record SeekableView(SeekableVideo Video, VideoState State, AccessResource Resource);

/// <summary>The planned segments of one job, and those of them that are encoded. Thread-safe.</summary>
internal sealed class SeekableVideo(Guid jobId, VersionOutline outline)
{
    private const int BytesPerSegment = 600;

    private readonly ConcurrentDictionary<SegmentId, ServedObject> _encoded = new();
    private readonly ConcurrentDictionary<(string Track, int? Task), long> _wantedIn = new();

    public Guid JobId => jobId;

    /// <summary>The approximate memory in bytes, once all is encoded.</summary>
    public long Weight { get; } = outline.Tracks.Sum(track => (long)track.Seconds.Count) * BytesPerSegment;

    public IEnumerable<string> Keys => _encoded.Values.Select(segment => segment.Key);

    public void Update(EarlyCatalogue published)
    {
        foreach (var track in outline.Tracks)
        {
            for (var index = -1; index < track.Seconds.Count; index++)
            {
                SegmentId id = new(outline.Version, track.Name, index < 0 ? null : index);
                if (!_encoded.ContainsKey(id) && published.Find(id.Track, id.Index) is { } stored)
                {
                    _encoded[id] = new(stored);
                }
            }
        }
    }

    /// <returns><see langword="null"/> if the plan has no such segment, or the grant does not allow it.</returns>
    public OutlinedTrack? TrackOf(SegmentId id, PlaybackGrant? grant) =>
        Allowed(grant)
            .FirstOrDefault(track => id.Version == outline.Version && id.Track == track.Name && (id.Index ?? 0) < track.Seconds.Count);

    public ServedObject? Find(SegmentId id) => _encoded.GetValueOrDefault(id);

    /// <summary>Chooses one of the requests for a task in each second, so that many viewers cause no more writes than one.</summary>
    public bool IsFirstToWant(OutlinedTrack track, int? index, long second)
    {
        (string, int?) key = (track.Name, index is { } at ? track.Tasks[at] : null);
        return _wantedIn.TryGetValue(key, out var last)
            ? last != second && _wantedIn.TryUpdate(key, second, last)
            : _wantedIn.TryAdd(key, second);
    }

    /// <param name="name">A media playlist's name, or <see langword="null"/> for the multivariant playlist.</param>
    public string? Playlist(string? name, PlaybackGrant? grant)
    {
        Presentation presentation = new(
            PresentationKind.Seekable,
            outline.TargetSeconds,
            HasEnded: true,
            [.. Allowed(grant).Select(Present)]
        )
        {
            Query = grant is null ? "?seekable=1" : $"{grant.Query}&seekable=1",
            Prefix = outline.Version > 1 ? $"v{outline.Version}-" : "",
            FirstVariant = outline.FirstVariant,
        };
        if (name is null)
        {
            return HlsWriter.Multivariant(presentation);
        }

        var (version, track) = VersionedName.Parse(name);
        return (version ?? 1) == outline.Version ? HlsWriter.Media(presentation, track) : null;
    }

    private IEnumerable<OutlinedTrack> Allowed(PlaybackGrant? grant) =>
        outline.Tracks.Where(track => grant is null || track.Video is not { } video || grant.Allows(video.Width, video.Height));

    private PresentedTrack Present(OutlinedTrack track)
    {
        var segments = track.Seconds.Select((seconds, index) => new PresentedSegment(new(outline.Version, track.Name, index), seconds));
        return new(track.Name, track.Codecs, track.Bandwidth, track.Bandwidth, segments)
        {
            Video = track.Video is { } video ? new(video.Width, video.Height, video.FrameRate) : null,
            Audio = track.Audio is { } audio
                ? new(audio.Label, audio.Language, audio.Channels, audio.IsDefault, audio.IsDescription)
                : null,
        };
    }
}
