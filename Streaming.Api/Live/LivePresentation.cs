using Streaming.Api.Playlists;

namespace Streaming.Api.Live;

/// <summary>Presents a live stream's window, which is the same in all replicas for the same last segment.</summary>
internal static class LivePresentation
{
    /// <summary>The same for all streams, because it must not change during a stream (RFC 8216, 6.2.1).</summary>
    public const int TargetSeconds = 2;

    /// <summary>A replay has playlists of its own, because a live one must never get back the segments that it has dropped.</summary>
    public const string ReplayPrefix = "replay-";

    /// <summary>Segments shorter than half the target duration do not count for the peak bit rate (RFC 8216, 4.1).</summary>
    private const long MinForPeak = TargetSeconds * 1_000_000L / 2;

    /// <summary>Finished segments whose parts are listed.</summary>
    private const int SegmentsWithParts = 3;

    public static Presentation Of(LiveStreamRow stream, LiveTimeline timeline, bool isReplay = false)
    {
        if (timeline.Kept is not [.., { Generation: var newest }])
        {
            return new(PresentationKind.Live, TargetSeconds, stream.HasEnded, []);
        }

        var edge = isReplay ? null : timeline.Parts.EdgeAfter(timeline.Kept[^1]);
        var tracks = timeline.Generations.Prepend(newest).SelectMany(generation => generation.Tracks).DistinctBy(track => track.Name);
        return new(PresentationKind.Live, TargetSeconds, stream.HasEnded, [.. tracks.Select(track => track.Row).Select(Present)])
        {
            Query = stream.Resource.EntitlementQuery,
            Prefix = isReplay ? ReplayPrefix : "",
            IsReplay = isReplay,
            Edge = edge,
        };

        PresentedTrack Present(LiveTrackRow row)
        {
            var rated = (isReplay ? Array.Find(timeline.Kept, each => each.Generation.Number == row.Generation)?.Generation : null)
                ?? newest;
            var (peak, average) = Rate(timeline, rated, rated.IndexFor(row.Name, row.IsVideo));
            var segments = SegmentsOf(timeline, row, hasParts: edge is not null);
            var open = stream.HasEnded || isReplay ? [] : OpenSegmentOf(timeline, row);
            return new(row.Name, row.Codecs, peak, average, segments.Concat(open))
            {
                Video = row.IsVideo ? new(row.Width ?? 0, row.Height ?? 0, row.FrameRate) : null,
                Audio = row.IsVideo ? null : new("Audio", "und", Channels: 2, IsDefault: true),
                IsRetired = row.Generation != rated.Number,
            };
        }
    }

    private static IEnumerable<PresentedSegment> SegmentsOf(LiveTimeline timeline, LiveTrackRow track, bool hasParts)
    {
        foreach (var (sequence, generation, begins, files) in timeline.Kept.TakeLast(timeline.Window.Length))
        {
            var index = generation.IndexFor(track.Name, track.IsVideo);
            yield return new(new(generation.Number, generation.Tracks[index].Name, (int)sequence), files[index].Microseconds / 1e6)
            {
                Period = generation.Earlier,
                FollowsDiscontinuity = begins && generation.Earlier > 0,
                CapturedAt = files[index].At,
                Parts =
                    hasParts && sequence > timeline.Kept[^1].Sequence - SegmentsWithParts
                        ? PartsOf(timeline, sequence, generation.Tracks[index].Row)
                        : null,
            };
        }
    }

    private static IEnumerable<PresentedSegment> OpenSegmentOf(LiveTimeline timeline, LiveTrackRow track)
    {
        if (timeline.Parts.Newest?.File is not { } newest || newest.Sequence <= timeline.Kept[^1].Sequence)
        {
            yield break;
        }

        var generation = timeline.Generations.Last(each => each.Number == newest.Generation);
        var played = generation.Tracks[generation.IndexFor(track.Name, track.IsVideo)].Row;
        yield return new(new(generation.Number, played.Name, (int)newest.Sequence), 0)
        {
            Period = generation.Earlier,
            FollowsDiscontinuity = generation.Number != timeline.Kept[^1].Generation.Number,
            CapturedAt = timeline.Parts.Of(newest.Sequence, generation.Number, played.Name).First().File.At,
            Parts = PartsOf(timeline, newest.Sequence, played),
            IsOpen = true,
        };
    }

    private static PresentedPart[] PartsOf(LiveTimeline timeline, long sequence, LiveTrackRow track) =>
        [
            .. from part in timeline.Parts.Of(sequence, track.Generation, track.Name)
            select new PresentedPart(
                new(PartWindow.Version, track.Name, part.Number),
                part.File.Seconds,
                part.IsIndependent || !track.IsVideo
            ),
        ];

    /// <summary>The peak is the encoder's limit, or the measured peak if that is higher. The average is measured.</summary>
    private static (long Peak, long Average) Rate(LiveTimeline timeline, LiveGeneration generation, int index)
    {
        long peak = generation.Tracks[index].Row.Bandwidth,
            bits = 0,
            microseconds = 0;
        foreach (var segment in timeline.Window.Span)
        {
            if (segment.Generation == generation)
            {
                var file = segment.Files[index];
                bits += file.Object.Bytes * 8;
                microseconds += file.Microseconds;
                peak = file.Microseconds >= MinForPeak ? Math.Max(peak, PerSecond(file.Object.Bytes * 8, file.Microseconds)) : peak;
            }
        }

        return (peak, Math.Min(peak, PerSecond(bits, microseconds)));
    }

    private static long PerSecond(long bits, long microseconds) => (long)Math.Ceiling(bits * 1e6 / microseconds);
}
