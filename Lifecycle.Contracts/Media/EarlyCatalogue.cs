namespace Lifecycle.Contracts.Media;

/// <summary>Consecutive segments that players can load before their version is READY.</summary>
/// <param name="First">The index of the first of them in each track.</param>
/// <param name="Part">Describes the tracks, with only these segments.</param>
public sealed record EarlySegments(int First, Catalogue Part)
{
    public bool IsSound => Part.Video.Count == 0;
}

/// <summary>
/// Joins the early segments of a version. They must be added in the order in which they were published: when a task is repeated, the
/// segments of its first run still count, because players can have them already.
/// </summary>
public sealed class EarlyCatalogue
{
    private readonly Dictionary<string, EarlyTrack> _tracks = new(StringComparer.Ordinal);
    private Catalogue? _version;

    public void Add(EarlySegments published)
    {
        _version ??= published.Part;
        foreach (var track in published.Part.Tracks)
        {
            if (!_tracks.TryGetValue(track.Name, out var early))
            {
                _tracks.Add(track.Name, early = new(track));
            }

            early.Add(published.First, track);
        }
    }

    /// <summary>Finds a segment, also after a missing one.</summary>
    /// <param name="index"><see langword="null"/> for the initialization segment.</param>
    public StoredObject? Find(string track, int? index) => _tracks.GetValueOrDefault(track)?.Find(index);

    /// <summary>Lists what can be played: each track up to its first missing segment. At least one segment must have been added.</summary>
    public Catalogue List(Extent extent)
    {
        var begun = _tracks.Values.Where(track => track.HasBegun).Select(track => track.Listed).ToList();
        return _version! with
        {
            Extent = extent,
            Video = [.. begun.OfType<VideoRendition>().OrderByDescending(rendition => (long)rendition.Width * rendition.Height)],
            Audio = [.. begun.OfType<AudioRendition>()],
        };
    }

    /// <summary>Returns a finished version in which the segments that players can have already are those that they have.</summary>
    public Catalogue KeepIn(Catalogue finished) =>
        finished with
        {
            Video = [.. finished.Video.Select(Keep).OfType<VideoRendition>()],
            Audio = [.. finished.Audio.Select(Keep).OfType<AudioRendition>()],
        };

    private Track Keep(Track track) => _tracks.TryGetValue(track.Name, out var early) ? early.KeepIn(track) : track;

    private sealed class EarlyTrack(Track first)
    {
        private readonly Dictionary<int, Segment> _segments = [];
        private int _listed;

        public bool HasBegun => _listed > 0;

        public Track Listed => first with { Segments = [.. Enumerable.Range(0, _listed).Select(index => _segments[index])] };

        public StoredObject? Find(int? index) => index is { } at ? _segments.GetValueOrDefault(at)?.Object : first.Init;

        /// <summary>Leaves out segments that need another initialization segment, as those from another encoder can.</summary>
        public void Add(int index, Track part)
        {
            foreach (var segment in part.Init.Sha256 == first.Init.Sha256 ? part.Segments : [])
            {
                _segments.TryAdd(index++, segment);
            }

            while (_segments.ContainsKey(_listed))
            {
                _listed++;
            }
        }

        /// <summary>Keeps nothing if the initialization segment differs, because it could not decode the other segments.</summary>
        public Track KeepIn(Track track) =>
            track.Init.Sha256 == first.Init.Sha256
                ? track with
                {
                    Init = first.Init,
                    Segments = [.. track.Segments.Select((segment, index) => _segments.GetValueOrDefault(index, segment))],
                }
                : track;
    }
}
