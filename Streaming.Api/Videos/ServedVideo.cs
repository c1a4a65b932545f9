using System.Text.Json;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Videos;
using Streaming.Api.Delivery;
using Streaming.Api.Edge;
using Streaming.Api.Playlists;
using Streaming.Api.Segments;

namespace Streaming.Api.Videos;

/// <summary>
/// A READY version, or what can be played before it, with all answers prepared; immutable. Only the playlists of a private video are
/// rendered on request: its methods take the viewer's grant, which is null for other videos.
/// </summary>
public sealed class ServedVideo
{
    /// <summary>Measured memory of an entry in the segment table, without its strings.</summary>
    private const int BytesPerSegment = 600;

    /// <summary>Measured memory of an erasure-coded chunk in the edge copy's manifest.</summary>
    private const int BytesPerChunk = 2000;

    private readonly Dictionary<string, ServedObject> _segments = [];
    private readonly Dictionary<string, ServedText> _playlists = [];
    private readonly PrivatePlaylists? _private;
    private readonly ServedText? _multivariant;
    private readonly ServedText? _dash;
    private readonly ServedText? _storyboard;
    private readonly ServedVideo[] _kept;
    private readonly IReadOnlyList<string> _removed;

    private ServedVideo(Catalogue catalogue, PublishedVideo video, EdgeCopy? edge, ServedVideo[] kept)
    {
        _kept = kept;
        From = new(catalogue.Version, edge?.Id, video.Resource, video.Revision);
        (Range, File) = (video.Range, video.File);
        Extent = catalogue.Extent;
        IReadOnlyList<EdgePlace> places = edge is null ? [] : EdgeLayout.Of(catalogue);
        var firsts = places.DistinctBy(place => place.Object.Key).ToDictionary(place => place.Object.Key, place => place.First);
        catalogue = catalogue.WithDescriptions(video.DescribedAudio); // after the layout, because an edge copy lacks them
        Conformance = new(video.Conformance ?? "{}", "application/json");
        TextTracks =
        [
            .. video.Captions.Select(track => new PresentedSubtitles(track, track.SegmentOf(catalogue.Version), catalogue.DurationSeconds)),
        ];
        PresentedSubtitles[] subtitles = [.. TextTracks.Where(each => !each.Track.IsDescriptions)];
        IsArchived = catalogue.IsArchived;
        _removed = catalogue.RemovedRenditions ?? [];
        var presentation = Presentation.Of(catalogue) with { Subtitles = subtitles, HidesClosedCaptions = video.HidesClosedCaptions };
        if (!video.Resource.Visibility.NeedsToken())
        {
            _multivariant = HlsWriter.Multivariant(presentation) is { } variants ? new(variants, HlsWriter.ContentType) : null;
            _dash = DashWriter.Manifest(presentation) is { } mpd ? new(mpd, DashWriter.ContentType) : null;
            _storyboard = StoryboardTrack.Render(catalogue) is { } cues ? new(cues, StoryboardTrack.ContentType) : null;
            var names = catalogue.Tracks.SelectMany(track => (string[])[track.Name, track.Name + TrackName.IFramesSuffix]);
            foreach (var name in names.Concat(video.Captions.Select(track => track.PlaylistName)))
            {
                if (HlsWriter.Media(presentation, name) is { } playlist)
                {
                    _playlists.Add(name, new(playlist, HlsWriter.ContentType));
                }
            }
        }
        else
        {
            _private = new(catalogue, presentation);
        }

        foreach (var track in catalogue.Tracks)
        {
            var before = AddSegment(track, null, track.Init);
            for (var index = 0; index < track.Segments.Count; index++)
            {
                var segment = AddSegment(track, index, track.Segments[index].Object);
                segment.Neighbours = (before, null);
                before.Neighbours = before.Neighbours with { After = segment };
                before = segment;
            }
        }

        Poster = (video.Poster ?? catalogue.Poster) is { } poster ? new(poster) : null;
        StoryboardSprite = catalogue.Storyboard is { } storyboard ? new(storyboard.Sprite) : null;

        Weight =
            (_multivariant?.Weight ?? 0)
            + (_dash?.Weight ?? 0)
            + Conformance.Weight
            + kept.Sum(old => old.Weight)
            + _playlists.Values.Sum(text => text.Weight)
            + ((long)_segments.Count * BytesPerSegment)
            + (places.Sum(place => (long)place.Count) * BytesPerChunk);

        // All are served as video/mp4: the contract requires video/*, and players ignore it.
        ServedObject AddSegment(Track track, int? index, StoredObject stored)
        {
            ServedObject segment = new(
                stored with
                {
                    ContentType = "video/mp4",
                },
                edge is not null && firsts.TryGetValue(stored.Key, out var first) ? new(edge, first) : null
            );
            _segments.Add($"{new SegmentId(catalogue.Version, track.Name, index)}", segment);
            return segment;
        }
    }

    public ServedFrom From { get; }

    public Extent Extent { get; }

    public bool IsArchived { get; }

    public SourceRange Range { get; }

    /// <inheritdoc cref="PublishedVideo.File"/>
    public string File { get; }

    private FormerAudience? Audience { get; init; }

    /// <summary>Includes descriptions, which no playlist names.</summary>
    public IReadOnlyList<PresentedSubtitles> TextTracks { get; }

    /// <summary>Empty before the version is READY.</summary>
    public ServedText Conformance { get; }

    public ServedObject? StoryboardSprite { get; }

    public ServedObject? Poster { get; }

    /// <summary>The approximate memory in bytes.</summary>
    public long Weight { get; }

    public IEnumerable<string> Keys =>
        _segments
            .Values.Concat(new[] { Poster, StoryboardSprite }.OfType<ServedObject>())
            .Select(served => served.Key)
            .Concat(_kept.SelectMany(old => old.Keys));

    /// <exception cref="JsonException">A document is invalid.</exception>
    public static ServedVideo Read(PublishedVideo video, IEnumerable<KeptVersion> kept, EdgeCopy? edge)
    {
        var replaced = kept.Select(old => new ServedVideo(
            Parse(old.Catalogue),
            video with
            {
                Range = old.Range,
                File = old.File,
                DescribedAudio = old.DescribedAudio,
                Captions = old.Captions,
            },
            null,
            []
        )
        {
            Audience = old.Audience,
        });
        return new(Parse(video.Catalogue!), video, edge, [.. replaced]);

        static Catalogue Parse(string json) =>
            JsonSerializer.Deserialize(json, MediaJson.Default.Catalogue) ?? throw new JsonException("The catalogue is null.");
    }

    /// <param name="catalogue">What is finished of a version that is not READY.</param>
    public static ServedVideo Early(Catalogue catalogue, AccessResource media) =>
        new(catalogue, new(VideoState.Processing, null, "", null, media), null, []);

    /// <returns>This version or a replaced one, or <see langword="null"/> if it is not served to this viewer.</returns>
    public ServedVideo? At(int version, Principal viewer) =>
        version == From.Version
            ? this
            : Array.Find(_kept, old => old.From.Version == version && (old.Audience is not { } had || viewer.WasIn(had, From.Resource)));

    /// <summary>Whether it has this segment. Does not say who can load it.</summary>
    public bool Has(string segmentId) => _segments.ContainsKey(segmentId);

    /// <summary>Whether this is the name of a playlist that an archiving has removed.</summary>
    public bool WasRemoved(string name) => _removed.Any(track => name == track || name == track + TrackName.IFramesSuffix);

    /// <returns>Null if the grant allows no track.</returns>
    public ServedText? Multivariant(PlaybackGrant? grant) => grant is null ? _multivariant : _private?.Multivariant(grant);

    public ServedText? Dash(PlaybackGrant? grant) => grant is null ? _dash : _private?.Dash(grant);

    public ServedText? FindPlaylist(string name, PlaybackGrant? grant) =>
        grant is null ? _playlists.GetValueOrDefault(name) : _private?.Find(name, grant);

    public ServedText? Storyboard(PlaybackGrant? grant) => grant is null ? _storyboard : _private?.Storyboard(grant);

    public ServedObject? FindSegment(string segmentId, PlaybackGrant? grant) =>
        _private is null || (grant is not null && _private.IsAllowed(segmentId, grant)) ? _segments.GetValueOrDefault(segmentId) : null;
}
