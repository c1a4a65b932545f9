using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media;

/// <summary>
/// Checks a version's segments and catalogue before the version becomes READY. The caller checks stored sizes and checksums.
/// </summary>
internal sealed class Conformance(MediaPlan plan, IReadOnlyList<ChunkResult> chunks)
{
    private const double MaxTrackEndDifferenceSeconds = 0.1;
    private const double MaxGapSeconds = 0.001;

    /// <summary>What browsers tolerate. Times that ffmpeg has rounded otherwise than the plan cause a tick or two.</summary>
    private const long MaxMisfitTicks = VideoPlan.Timescale / 1000;

    /// <summary>Whether the decoder produced fewer frames than the container has, even when reading from further back.</summary>
    private bool IsDamaged => chunks.Any(IsDamagedChunk);

    /// <param name="damagedAudio">See <see cref="AudioResult.Damaged"/>.</param>
    public ConformanceReport Check(
        IReadOnlyList<TrackPart> video,
        IReadOnlyList<TrackPart> audio,
        IReadOnlyList<string> damagedAudio,
        Catalogue catalogue
    )
    {
        List<TrackPart> tracks = [.. video, .. audio];
        List<ConformanceCheck> checks =
        [
            Check("segments-continue", tracks, Continues),
            Check("no-gaps", tracks, Gaps),
            Check("sample-timing", video, Timing),
            Check("start-with-key-frame", video, track =>
                track.Segments.All(part => part.KeyFrameBytes > 0) ? null : "a segment starts without a key frame"
            ),
            Check("same-boundaries", video, track => SameBoundaries(track, video[0])),
            Check("frame-count", video, FrameCount) with
            {
                Detail = $"{video.Take(1).Sum(FramesOf)} of {plan.Video?.Frames ?? 0} frames",
            },
            Check("codecs", tracks, track => track.Codecs.StartsWith(PlannedCodec(track), StringComparison.Ordinal) ? null : track.Codecs),
            Check("durations", tracks, track => track.Segments.All(part => part.Duration > 0) ? null : "a segment has no duration"),
            Check("track-ends", tracks, TrackEnd),
            SameInit(chunks),
            Bandwidth(catalogue),
            new(
                "no-upscaling",
                catalogue.Video.All(rendition =>
                    rendition.Width <= Math.Max(2, plan.Video!.Picture.Width) && rendition.Height <= Math.Max(2, plan.Video.Picture.Height)
                ),
                string.Join(", ", catalogue.Video.Select(rendition => $"{rendition.Width}x{rendition.Height}"))
            ),
        ];
        if (Damage(damagedAudio) is { Length: > 0 } damage)
        {
            checks.Add(new("damaged", Passed: true, damage)); // not a failure: the playable part is published
        }
        return new ConformanceReport(checks);
    }

    /// <summary>Repeats the checks that new times and cuts can affect.</summary>
    public static List<ConformanceCheck> OfRewritten(List<TrackPart> video, List<TrackPart> audio, Catalogue catalogue) =>
        [
            Check("segments-continue", [.. video, .. audio], Continues),
            Check("sample-timing", video, Misfit),
            Check("same-boundaries", video, track => SameBoundaries(track, video[0])),
            Bandwidth(catalogue),
        ];

    private static ConformanceCheck Bandwidth(Catalogue catalogue) =>
        new(
            "bandwidth",
            catalogue.Tracks.All(track => track.PeakBandwidth >= track.AverageBandwidth && track.AverageBandwidth > 0),
            string.Join(
                ", ",
                catalogue.Tracks.Select(track => $"{track.Name}: peak {track.PeakBandwidth}, average {track.AverageBandwidth} bit/s")
            )
        );

    private static ConformanceCheck Check(string name, IReadOnlyList<TrackPart> tracks, Func<TrackPart, string?> fault)
    {
        var faults = tracks.Select(track => (track.Name, Fault: fault(track))).Where(found => found.Fault is not null).ToList();
        return new ConformanceCheck(
            name,
            faults.Count == 0,
            faults.Count == 0 ? $"{tracks.Count} tracks" : string.Join("; ", faults.Select(found => $"{found.Name}: {found.Fault}"))
        );
    }

    /// <summary>Checks that each segment starts exactly where the previous one ended.</summary>
    private static string? Continues(TrackPart track)
    {
        for (var i = 1; i < track.Segments.Count; i++)
        {
            var expected = track.Segments[i - 1].Start + track.Segments[i - 1].Duration;
            if (track.Segments[i].Start != expected)
            {
                return $"segment {i} starts at {track.Segments[i].Start}, not at {expected}";
            }
        }
        return null;
    }

    /// <summary>Checks that no gap between frames is larger than the source's largest. A damaged source is exempt.</summary>
    private string? Gaps(TrackPart track)
    {
        if (Audio(track) is not null)
        {
            var longest = track.Segments.Max(part => part.MaxGap);
            return longest <= 1024 + (MaxGapSeconds * track.Timescale) ? null : $"a sample lasts {longest} ticks";
        }
        var largest = track.Segments.Max(part => Math.Max(part.MaxGap, part.FirstPresented - part.Start));
        return largest <= plan.Video!.MaxFrameGap + (MaxGapSeconds * VideoPlan.Timescale) || IsDamaged
            ? null
            : $"a gap of {Seconds(largest)} s, the source's largest is {Seconds(plan.Video.MaxFrameGap)} s";
    }

    /// <summary>
    /// Checks that each frame lasts until the next one is shown, also across segments. A plan of an earlier release has no delay for that,
    /// and lost frames can need a longer one.
    /// </summary>
    private string? Timing(TrackPart track) => plan.Video!.Delay is null || IsDamaged ? null : Misfit(track);

    private static string? Misfit(TrackPart track) =>
        track.Segments.MaxBy(part => part.Misfit) is { Misfit: > MaxMisfitTicks } worst
            ? $"a gap or overlap of {worst.Misfit} ticks in the segment at {Seconds(worst.Start)} s"
            : null;

    private static string? SameBoundaries(TrackPart track, TrackPart first) =>
        track
            .Segments.Select(part => (part.Start, part.Duration, part.Samples, part.FirstPresented))
            .SequenceEqual(first.Segments.Select(part => (part.Start, part.Duration, part.Samples, part.FirstPresented)))
            ? null
            : $"differs from {first.Name}";

    private string? FrameCount(TrackPart track)
    {
        var frames = FramesOf(track);
        return frames == plan.Video!.Frames || IsDamaged ? null : $"{frames} frames, the source has {plan.Video.Frames}";
    }

    private static int FramesOf(TrackPart track) => track.Segments.Sum(part => part.Samples);

    private bool IsDamagedChunk(ChunkResult chunk) => chunk.HasHoles || chunk.Frames != plan.Chunks[chunk.Index].Frames;

    /// <summary>Describes which parts of the source are missing. A damaged picture is located only to its chunk.</summary>
    private string Damage(IReadOnlyList<string> damagedAudio) =>
        string.Join(
            "; ",
            [
                .. chunks
                    .Where(chunk => IsDamagedChunk(chunk) && chunk.Renditions[0].Name == plan.Video!.Renditions[0].Name)
                    .Select(chunk => (First: chunk.Renditions[0].Segments[0], Last: chunk.Renditions[0].Segments[^1]))
                    .Select(part => $"picture from {Seconds(part.First.Start)} to {Seconds(part.Last.Start + part.Last.Duration)} s"),
                .. plan.Video?.Picture.HasStrays == true ? ["frames with invalid times"] : Array.Empty<string>(),
                .. damagedAudio,
            ]
        );

    /// <summary>Checks that a track ends where the plan expects it: see <see cref="MediaPlan.EndOf"/>.</summary>
    private string? TrackEnd(TrackPart track)
    {
        var expected = Audio(track) is { } audio ? plan.EndOf(audio) : VideoPlan.SecondsOf(plan.Video!.EndTicks);
        return Math.Abs(track.EndSeconds - expected) <= MaxTrackEndDifferenceSeconds
            ? null
            : $"ends at {track.EndSeconds:0.000} s instead of {expected:0.000} s";
    }

    /// <summary>Checks that the first chunk's initialization segment, which is the one that is kept, decodes all chunks.</summary>
    public static ConformanceCheck SameInit(IReadOnlyList<ChunkResult> chunks)
    {
        var different = chunks
            .SelectMany(chunk => chunk.Renditions)
            .GroupBy(part => part.Name, part => part.Init.Sha256, StringComparer.Ordinal)
            .Where(rendition => rendition.Distinct(StringComparer.Ordinal).Skip(1).Any())
            .Select(rendition => rendition.Key)
            .ToList();
        return new ConformanceCheck(
            "same-init",
            different.Count == 0,
            different.Count == 0
                ? $"{chunks.Count} chunks"
                : $"The chunks of {string.Join(", ", different)} have different codec parameters. "
                    + "Give all workers the same ffmpeg, and replay the dead letter."
        );
    }

    private string PlannedCodec(TrackPart track) =>
        plan.Video?.Renditions.FirstOrDefault(rendition => rendition.Name == track.Name) is { } planned
            ? $"{EncoderProfile.Codec(planned.Encoding.Codec).Tag}."
            : "mp4a.40.2";

    private AudioTrackPlan? Audio(TrackPart track) => plan.Audio.FirstOrDefault(audio => audio.Name == track.Name);

    private static string Seconds(long ticks) => $"{VideoPlan.SecondsOf(ticks):0.000}";
}
