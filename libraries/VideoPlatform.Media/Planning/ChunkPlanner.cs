using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Planning;

/// <summary>Groups segments into chunk tasks, in the order in which they are to be encoded.</summary>
internal static class ChunkPlanner
{
    /// <summary>The last segments get a chunk each, so that the workers finish at nearly the same time.</summary>
    private const int SingleSegments = 4;

    /// <summary>The opening is at most this part of all segments, so that short videos have none.</summary>
    private const double MaxOpeningPart = 0.2;

    /// <summary>The opening is decoded twice. This is what that may cost, to the nearest segment, as a part of all the work.</summary>
    private const double MaxOpeningCost = 0.025;

    /// <summary>Fewer frames are encoded in the time that a second process needs to start.</summary>
    private const int MinHalvedFrames = 24;

    /// <summary>If a copy's first segment is this much longer than the target, the smallest rendition makes up for it.</summary>
    private const double LongSegmentPart = 1.1;

    /// <summary>
    /// Reading starts this long before a chunk's first frame. In tests the demuxer then found a key frame before that frame.
    /// </summary>
    private const double SeekMarginSeconds = 1;

    private const double SafeSeekMarginSeconds = 30;

    private const int SafeSeekMarginFrames = 8;

    /// <summary>Keeps a seek position from being rounded to a time before its key frame.</summary>
    private const double RoundingSeconds = 0.001;

    /// <summary>Work for a decoded pixel relative to an encoded one, measured with the preset veryfast.</summary>
    private const double DecodeWeight = 0.2;

    /// <param name="originTicks">Source time that becomes 0 in the output.</param>
    /// <param name="startSeconds">The container's start time, from which seek positions count.</param>
    /// <param name="sourcePixels">Pixels of a decoded frame.</param>
    public static IReadOnlyList<ChunkPlan> Plan(
        VideoPlan video,
        FrameTimes frames,
        long originTicks,
        double startSeconds,
        long sourcePixels,
        MediaSettings settings
    )
    {
        var forcesKeyFrames = video.Renditions.All(each => EncoderProfile.Codec(each.Encoding.Codec).ForcesKeyFrames);
        var chunkSegments = forcesKeyFrames ? settings.ChunkSegments : 1;
        var chunks = new List<ChunkPlan>();
        var grouped = Math.Max(0, video.Segments.Count - SingleSegments);
        var tiles = TileFrames(video.Storyboard, frames, originTicks);
        var opening = OpeningSegments(video, DecodeWeight * sourcePixels, settings);
        var beginsLong = video.Renditions[0].IsCopied && VideoPlan.SecondsOf(video.EndOf(0)) > LongSegmentPart * settings.SegmentSeconds;
        var first = beginsLong ? video.Renditions[^1] : RenditionPlan.Quickest([.. video.Renditions.Where(each => !each.IsCopied)]);
        AddUntil(opening, isOpening: true);
        AddUntil(video.Segments.Count, isOpening: false);
        if (opening > 0 && (beginsLong || video.RepeatsStills))
        {
            chunks[0] = chunks[0] with { DecoderThreads = Math.Max(2, settings.Threads) }; // decoding is most of its work
        }
        else if (opening > 0 && chunks[0] is { Frames: >= MinHalvedFrames } halved && video.Segments[0].Repeats is null)
        {
            var middle = halved.Frames / 2;
            SegmentPlan half = new(frames.Ticks[middle] - originTicks, frames.CutBefore(middle), halved.Frames - middle);
            chunks[0] = halved with { SecondHalf = new(half, SeekFor(middle)) };
        }
        return video.RepeatsStills ? chunks.ConvertAll(WithNeededTicks) : chunks;

        // Only the last frame tells x264 how long the one before it is shown, and so how sharp it must be.
        ChunkPlan WithNeededTicks(ChunkPlan chunk)
        {
            var segments = video.Segments.Skip(chunk.FirstSegment).Take(chunk.SegmentCount).Select(each => each.Start).ToList();
            var last = frames.Ticks[Array.BinarySearch(frames.Ticks, originTicks + segments[0]) + chunk.Frames - 1] - originTicks;
            return chunk with { NeededTicks = [.. segments.Union(chunk.TileTicks).Union([chunk.PosterTick ?? last, last]).Order()] };
        }

        void AddUntil(int end, bool isOpening)
        {
            var earlier = chunks.Count;
            var firstFrame = 0;
            for (var segment = 0; segment < end; )
            {
                var limit = segment < opening ? opening : grouped;
                // The very first segment is encoded alone, because a viewer waits for it.
                var count = segment >= grouped || (isOpening && segment == 0) ? 1 : Math.Min(chunkSegments, limit - segment);
                List<RenditionPlan> renditions =
                [
                    .. video.Renditions.Where(rendition => segment >= opening || (rendition == first) == isOpening),
                ];
                var frameCount = video.Segments.Skip(segment).Take(count).Sum(part => part.Frames);
                var start = frames.Ticks[firstFrame] - originTicks;
                var next = firstFrame + frameCount < frames.Count ? frames.Ticks[firstFrame + frameCount] - originTicks : long.MaxValue;
                chunks.Add(
                    new ChunkPlan(
                        chunks.Count,
                        segment,
                        count,
                        SeekFor(firstFrame),
                        SafeSeekFor(firstFrame),
                        frameCount,
                        Math.Round(
                            frameCount * (PixelsOf(renditions.Where(each => !each.IsCopied)) + (DecodeWeight * sourcePixels)) / 1e6,
                            1
                        ),
                        isOpening ? [] : [.. tiles.Where(tile => tile >= start && tile < next)],
                        !isOpening && chunks.Count - earlier < settings.PosterCandidates
                            ? frames.Ticks[firstFrame + (video.Segments[segment].Frames / 2)] - originTicks
                            : null
                    )
                    {
                        Renditions = segment < opening ? [.. renditions.Select(rendition => rendition.Name)] : null,
                    }
                );
                segment += count;
                firstFrame += frameCount;
            }
        }

        // The source's frame that is on screen can be much earlier: it can be repeated, or a trim can begin long after it.
        long TimeOf(int frame)
        {
            var time = frames.OriginalOf(frame) is > 0 and var original ? frames.Ticks[original] : Math.Min(frames.First, frames.Ticks[0]);
            return video.Kept?.SourceTimeOf(time) ?? time;
        }

        // With the margin, a chunk that begins at a key frame would decode the whole group of pictures before it.
        double? SeekFor(int frame)
        {
            var early = VideoPlan.SecondsOf(TimeOf(frame)) - SeekMarginSeconds;
            var key = frames.KeyFrameFor(TimeOf(frame));
            return SeekTo(key is null ? early : Math.Max(early, VideoPlan.SecondsOf(key.Value) + RoundingSeconds));
        }

        // MP4 is searched by decode times. Between slides, a later key frame can be decoded minutes before it is shown.
        double? SafeSeekFor(int frame)
        {
            var earlier = Enumerable.Range(0, SafeSeekMarginFrames).Aggregate(frame, (at, _) => Math.Max(0, frames.OriginalOf(at) - 1));
            return SeekTo(Math.Min(VideoPlan.SecondsOf(TimeOf(frame)) - SafeSeekMarginSeconds, VideoPlan.SecondsOf(TimeOf(earlier))));
        }

        // A demuxer can fail to find anything before the first frame.
        double? SeekTo(double seconds) =>
            seconds > Math.Max(startSeconds + SeekMarginSeconds, VideoPlan.SecondsOf(frames.Earliest))
                ? Math.Round(seconds - startSeconds, 3)
                : null;
    }

    /// <summary>Returns how many segments one rendition gets before the others. A single rendition needs no head start.</summary>
    /// <param name="decoding">The cost of decoding a frame, in encoded pixels.</param>
    private static int OpeningSegments(VideoPlan video, double decoding, MediaSettings settings)
    {
        var affordable = MaxOpeningCost * (PixelsOf(video.Renditions) + decoding) / decoding;
        // The long segments of a copy must not cost a video its opening.
        var segments = video.Renditions[0].IsCopied
            ? Math.Ceiling(VideoPlan.SecondsOf(video.EndTicks) / settings.SegmentSeconds)
            : video.Segments.Count;
        // Rounding down would take the opening from a short lecture, whose ladder is small.
        var most = (int)Math.Min(segments * MaxOpeningPart, Math.Round(segments * affordable));
        return video.Renditions.Count > 1 ? Math.Min(settings.OpeningSegments, most) : 0;
    }

    private static long PixelsOf(IEnumerable<RenditionPlan> renditions) =>
        renditions.Sum(rendition => (long)rendition.Width * rendition.Height);

    /// <summary>Returns the time of each tile's frame: the one on screen when the tile's interval begins.</summary>
    private static List<long> TileFrames(StoryboardPlan? storyboard, FrameTimes frames, long originTicks)
    {
        var tiles = new List<long>();
        for (var i = 0; i < storyboard?.Count; i++)
        {
            var time = originTicks + (long)(i * storyboard.IntervalSeconds * VideoPlan.Timescale);
            var found = Array.BinarySearch(frames.Ticks, time);
            tiles.Add(frames.Ticks[found >= 0 ? found : Math.Max(0, ~found - 1)] - originTicks);
        }
        return tiles;
    }
}
