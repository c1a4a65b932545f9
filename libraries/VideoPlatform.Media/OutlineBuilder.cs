using System.Globalization;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media;

/// <summary>Says from a plan alone which segments a version will have, and which task makes each.</summary>
public static class OutlineBuilder
{
    public const int FirstChunkOrdinal = 2;

    /// <summary>Numbers the audio tasks so that each is claimed just before the first chunk of the same time.</summary>
    public static IReadOnlyList<(int Ordinal, AudioPart Part)> AudioTasks(MediaPlan plan)
    {
        List<(int Ordinal, AudioPart Part)> tasks = [];
        foreach (var part in AudioPart.Of(plan))
        {
            var chunk = plan.Chunks.TakeWhile(each => each.FirstSegment + each.SegmentCount <= part.FirstSegment).Count();
            var ordinal =
                tasks is [.., var previous] ? Math.Max(previous.Ordinal + 1, FirstChunkOrdinal + chunk)
                : plan.HasOpening ? FirstChunkOrdinal + 1
                : 1;
            tasks.Add((ordinal, part));
        }
        return tasks;
    }

    /// <summary>Leaves out a copied rendition, which is encoded after all if any of its chunks is damaged.</summary>
    /// <param name="plan">A plan of H.264 and AAC.</param>
    public static VersionOutline Build(MediaPlan plan, int version) =>
        new(
            version,
            CatalogueBuilder.TargetSeconds(plan),
            [
                .. plan.Video?.Renditions.Where(rendition => !rendition.IsCopied).Select(rendition => Video(plan, rendition)) ?? [],
                .. plan.Audio.Select(track => Audio(plan, track)),
            ],
            plan.HasOpening ? plan.Chunks[0].Renditions![0] : null
        );

    private static OutlinedTrack Video(MediaPlan plan, RenditionPlan rendition)
    {
        var video = plan.Video!;
        var tasks = plan
            .Chunks.Where(chunk => chunk.Has(rendition))
            .OrderBy(chunk => chunk.FirstSegment)
            .SelectMany(chunk => Enumerable.Repeat(FirstChunkOrdinal + chunk.Index, chunk.SegmentCount));
        return new(
            rendition.Name,
            $"avc1.6400{(int)(10 * decimal.Parse(rendition.Level, CultureInfo.InvariantCulture)):x2}",
            EncoderProfile.ForFile(plan.Settings).MaxBandwidth(rendition),
            Durations([.. video.Segments.Select(segment => segment.Start), video.EndTicks], VideoPlan.Timescale),
            [.. tasks]
        )
        {
            Video = new(rendition.Width, rendition.Height, video.FrameRate),
        };
    }

    private static OutlinedTrack Audio(MediaPlan plan, AudioTrackPlan track)
    {
        const double PeakOfAverage = 1.1;
        var (starts, tasks, rate) = (AudioSegmenter.Starts(plan, track), AudioTasks(plan), track.SampleRate);
        return new(
            track.Name,
            "mp4a.40.2",
            (int)(track.Kbps * 1000 * PeakOfAverage),
            Durations(
                [-track.Priming, .. starts.Skip(1).Select(start => AudioPart.SampleAt(start, rate)), (long)(plan.EndOf(track) * rate)],
                rate
            ),
            [.. starts.Select((_, segment) => tasks.Last(task => task.Part.FirstSegment <= segment).Ordinal)]
        )
        {
            Audio = new(track.Label, track.Language, track.Channels, track.IsDefault, track.IsDescription),
        };
    }

    private static double[] Durations(long[] times, double timescale) =>
        [.. times.Zip(times.Skip(1), (start, end) => Math.Round((end - start) / timescale, 6))];
}
