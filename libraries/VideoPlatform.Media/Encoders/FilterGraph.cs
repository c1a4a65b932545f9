using System.Text;

namespace VideoPlatform.Media.Encoders;

/// <summary>
/// Builds the filter graph of a chunk. Each size is scaled from the next larger one, which is a third cheaper than scaling from the source.
/// The quickest rendition starts from the source again, because viewers wait for it alone. Frames take the same way whichever renditions
/// a chunk has, so their bytes are the same. Storyboard and poster frames are taken from a rendition's.
/// </summary>
internal static class FilterGraph
{
    public const string TilesLabel = "tiles";
    public const string PosterLabel = "poster";
    public const string FramesLabel = "frames";

    private const int PosterShortSide = 720;

    /// <summary>How far a frame's time can differ from the plan's, because both are converted from the source's time base.</summary>
    public const int RoundingTicks = 2;

    public static string RenditionLabel(int index) => $"r{index}";

    /// <param name="coversHoles">Whether to fill holes in the picture with the previous frame, or with black if there is none.</param>
    public static string Build(MediaPlan plan, ChunkPlan chunk, bool coversHoles)
    {
        var video = plan.Video!;
        var ladder = video.Renditions.ToList();
        var quickest = ladder.IndexOf(RenditionPlan.Quickest(ladder));
        var (starts, outputs) = Connect(ladder, chunk, quickest);
        var graph = new StringBuilder($"[0:{video.StreamIndex}]{Source(plan, chunk, coversHoles)}");
        if (ListsFrames(plan, chunk, coversHoles))
        {
            // They are tiny, because ffmpeg 7.1 keeps them while another output waits for a frame.
            var listing = $"scale=2:2:flags=neighbor[{FramesLabel}]";
            if (starts.Count == 0)
            {
                return $"{graph},{listing}";
            }
            graph.Append($",split[listed][used];[listed]{listing};[used]null");
        }
        var (fitting, picture) = GeometryFilters.FitFrames(video.Picture);
        var (width, height) = GeometryFilters.FittedSize(picture);
        var dropping =
            video.RepeatsStills && !coversHoles ? StillFrames.Filters(chunk.NeededTicks!.Except(Repeats(plan, chunk)), width, height) : [];
        string[] shaping = ["", .. fitting, .. dropping, .. GeometryFilters.Upright(picture)];
        graph.AppendJoin(',', shaping).Append(Split(starts));
        foreach (var (i, rendition) in ladder.Index().Where(each => outputs[each.Index].Count > 0))
        {
            var filters =
                i == 0 || i == quickest
                    ? Convert(picture, rendition)
                        + (coversHoles ? CoverHoles(video, chunk, rendition, i) : ShowAgain(plan, chunk, rendition, i))
                    : Scale(rendition.Width, rendition.Height);
            graph.Append($";[n{i}]{filters},setsar=1{Split(outputs[i])}");
        }

        if (chunk.PosterTick is { } poster)
        {
            graph.Append($";[p]select='{IsFrame(poster)}',scale={ColourFilters.ToJpeg}[{PosterLabel}]");
        }
        if (chunk.TileTicks.Count > 0)
        {
            var tile = video.Storyboard!;
            graph.Append($";[t]select='{string.Join('+', chunk.TileTicks.Distinct().Select(IsFrame))}',");
            graph.Append($"{Scale(tile.TileWidth, tile.TileHeight)}:{ColourFilters.ToJpeg}[{TilesLabel}]");
        }
        return graph.ToString();
    }

    /// <summary>Whether the times of all decoded frames are needed: to check a copy, or to repeat those that are not encoded.</summary>
    public static bool ListsFrames(MediaPlan plan, ChunkPlan chunk, bool coversHoles) =>
        plan.For(chunk).CopiesTop || (plan.Video!.RepeatsStills && !coversHoles);

    /// <summary>Splits a graph of <see cref="Build"/>, so that the poster and the tiles have one each. This needs ffmpeg 7.1.</summary>
    public static string[] WithImagesApart(string graph) => graph.Replace(";[p]", "\n[p]").Replace(";[t]", "\n[t]").Split('\n');

    /// <summary>Returns the labels that the source feeds, and those that each size feeds. A size without any is not needed.</summary>
    private static (List<string> Starts, List<List<string>> Outputs) Connect(List<RenditionPlan> ladder, ChunkPlan chunk, int quickest)
    {
        List<string> starts = [];
        var outputs = ladder.Select((each, i) => chunk.Has(each) && !each.IsCopied ? [RenditionLabel(i)] : new List<string>()).ToList();
        if (chunk.PosterTick is not null)
        {
            outputs[Math.Max(0, ladder.FindLastIndex(rendition => rendition.ShortSide >= PosterShortSide))].Add("p");
        }
        if (chunk.TileTicks.Count > 0)
        {
            outputs[^1].Add("t");
        }
        for (var i = ladder.Count - 1; i >= 0; i--)
        {
            if (outputs[i].Count > 0)
            {
                (i == 0 || i == quickest ? starts : outputs[i - 1]).Add($"n{i}");
            }
        }
        return (starts, outputs);
    }

    private static string Split(List<string> labels) =>
        $"{(labels.Count > 1 ? $",split={labels.Count}" : "")}[{string.Join("][", labels)}]";

    /// <summary>Repeats frames where the plan says so: overlays the frames on others that also have these times.</summary>
    private static string ShowAgain(MediaPlan plan, ChunkPlan chunk, RenditionPlan rendition, int i)
    {
        var (video, step) = (plan.Video!, RepeatStep(plan));
        var again = (video.RepeatsStills ? chunk.NeededTicks!.Intersect(Repeats(plan, chunk)) : Repeats(plan, chunk)).ToList();
        if (again.Count == 0)
        {
            return "";
        }
        var firsts = again.Where((time, at) => at == 0 || again[at - 1] != time - step);
        var lasts = again.Where((time, at) => at == again.Count - 1 || again[at + 1] != time + step);
        var black = Black(video, rendition, $"{VideoPlan.Timescale}/{step}", again[0], again[^1] + step);
        return $",setsar=1,split[own{i}][shown{i}];{black},select='{IsWithin([.. firsts.Zip(lasts)])}'[again{i}];"
            + $"[own{i}][again{i}]interleave,settb=1/{VideoPlan.Timescale}[times{i}];"
            + $"[times{i}][shown{i}]{Overlay(video)}";
    }

    private static int RepeatStep(MediaPlan plan) =>
        plan.Video!.RepeatTicks ?? (int)Math.Round(plan.Settings.SegmentSeconds * VideoPlan.Timescale);

    private static IEnumerable<long> Repeats(MediaPlan plan, ChunkPlan chunk) =>
        plan.Video!.Segments.Skip(chunk.FirstSegment)
            .Take(chunk.SegmentCount)
            .SelectMany(each => RepeatMask.TimesOf(each, RepeatStep(plan)))
            .Where(time => time > plan.Video.Segments[chunk.FirstSegment].Start); // see Source

    private static string IsWithin((long First, long Last)[] runs) =>
        Search(
            runs,
            run => $"gte(pts,{run.First + OutputClock.ShiftTicks})",
            run => $"between(pts,{run.First + OutputClock.ShiftTicks},{run.Last + OutputClock.ShiftTicks})"
        );

    /// <summary>
    /// Returns an expression for the value of the last run that has begun, or else of the first. It is a binary search, because a sum of
    /// hundreds of terms is nested too deeply for ffmpeg.
    /// </summary>
    public static string Search<T>(T[] runs, Func<T, string> hasBegun, Func<T, string> value)
    {
        var half = runs.Length / 2;
        return half == 0
            ? value(runs[0])
            : $"if({hasBegun(runs[half])},{Search(runs[half..], hasBegun, value)},{Search(runs[..half], hasBegun, value)})";
    }

    /// <summary>Overlays the frames on black ones at the video's frame rate, so that there is a picture at every moment.</summary>
    private static string CoverHoles(VideoPlan video, ChunkPlan chunk, RenditionPlan rendition, int i)
    {
        var end = video.EndOf(chunk.FirstSegment + chunk.SegmentCount - 1);
        var black = Black(video, rendition, $"{video.FrameRate}", video.Segments[chunk.FirstSegment].Start, end);
        return $",setsar=1[shown{i}];{black}[black{i}];"
            + $"[black{i}][shown{i}]{Overlay(video)},"
            + $"trim=end={OutputClock.SecondsOfTicks(end + OutputClock.ShiftTicks)}";
    }

    private static string Black(VideoPlan video, RenditionPlan rendition, string rate, long start, long end) =>
        $"color=black:s={rendition.Width}x{rendition.Height}:r={rate}:d={OutputClock.SecondsOfTicks(end - start)},setsar=1,"
        + $"{ColourFilters.Declare(video.Picture.Colours)},settb=1/{VideoPlan.Timescale},setpts=PTS+{start + OutputClock.ShiftTicks}";

    public static string Scale(int width, int height) => $"scale={width}:{height}:flags=bicubic";

    private static string Overlay(VideoPlan video) =>
        $"overlay=eof_action=repeat:format=yuv420{(video.Picture.Colours.IsHdr ? "p10" : "")}";

    private static string IsFrame(long tick) => $"eq(pts,{tick + OutputClock.ShiftTicks})";

    /// <summary>
    /// Selects the decoded frames of this chunk and moves them to the output clock. Deinterlacing comes first, because it needs neighbours
    /// across the cut.
    /// </summary>
    private static string Source(MediaPlan plan, ChunkPlan chunk, bool keepsEarlier)
    {
        var video = plan.Video!;
        var filters = GeometryFilters.Deinterlace(video.Picture).ToList();
        var sourceEnd = OutputClock.SecondsOfTicks(Math.Max(plan.OriginTicks + video.EndTicks, video.Kept?.Last + 2 ?? long.MinValue));
        if (video.Picture.HasStrays)
        {
            var earliest = video.Kept is { Runs: [var run, ..] } ? (run.First * 100 / 9) - 500_000 : video.Segments[0].Cut;
            filters.Add($"select='between(t,{OutputClock.Seconds(earliest)},{sourceEnd})'");
        }
        if (video.Picture.DropRepeated)
        {
            filters.Add("select='isnan(prev_selected_pts)+gt(pts,prev_selected_pts)'");
        }
        if (video.Picture.Grid is var (gridStart, step, distance))
        {
            var previous = $"if(isnan(prev_pts),pts-{distance},prev_pts)";
            string Interval(string time) => $"floor(({time}{-gridStart:+0;-0})/{step})";
            filters.Add($"settb=1/{VideoPlan.Timescale},select='not(eq({Interval("pts")},{Interval(previous)}))'");
        }

        if (video.Kept is { } kept)
        {
            // In ticks, because seconds would be rounded to the source's time base, which can be a whole frame.
            filters.Add($"settb=1/{VideoPlan.Timescale},trim=start_pts={kept.First}:end_pts={kept.Last + 1}");
            filters.AddRange(kept.Runs is { } runs ? [CutFilters.Video(runs)] : []);
        }

        // If the sound begins before the first frame, the first frame moves to the sound's start, as it does to the start of a trim.
        // It is recognized by its time, because a frame count would restart wherever pictures change their size.
        var first = (video.Segments[0].Cut * 9 / 100) + (VideoPlan.Timescale / 2);
        if (first > plan.OriginTicks + 1 || video.Kept is not null)
        {
            filters.Add($"settb=1/{VideoPlan.Timescale},setpts='if(lte(PTS,{first + RoundingTicks}),{plan.OriginTicks},PTS)'");
        }

        var (segment, next) = (video.Segments[chunk.FirstSegment], chunk.FirstSegment + chunk.SegmentCount);
        var cut =
            chunk.FirstSegment == 0 || keepsEarlier ? null
            : segment.BeginsAgain ? segment.RepeatedCut
            : segment.Cut;
        var end = next == video.Segments.Count ? sourceEnd : OutputClock.Seconds(video.Segments[next].Cut);
        filters.Add($"trim={(cut is null ? "" : $"start={OutputClock.Seconds(cut.Value)}:")}end={end}");
        filters.Add($"settb=1/{VideoPlan.Timescale},setpts=PTS{OutputClock.ShiftTicks - plan.OriginTicks:+0;-0}");
        if (segment.BeginsAgain && !keepsEarlier)
        {
            // The earlier frame itself becomes the chunk's first, so the count of frames shows if a seek has missed it.
            filters.Add($"setpts='max(PTS,{segment.Start + OutputClock.ShiftTicks})'");
        }
        return string.Join(',', filters);
    }

    /// <summary>Converts to the largest rendition: shape, then size, then colours, then 8 bits.</summary>
    public static string First(PictureFormat picture, RenditionPlan rendition) =>
        string.Join(',', GeometryFilters.Upright(picture).Append(Convert(picture, rendition)));

    private static string Convert(PictureFormat picture, RenditionPlan rendition)
    {
        var (width, height) = (rendition.Width, rendition.Height);
        string[] filters =
        [
            .. picture.ChangesSize ? [GeometryFilters.Fit(picture, width, height)] : Array.Empty<string>(),
            ColourFilters.Convert(picture, Scale(width, height)),
            ColourFilters.Declare(picture.Colours),
        ];
        return string.Join(',', filters);
    }
}
