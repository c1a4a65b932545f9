using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media;

/// <summary>Describes encoded tracks as a catalogue does. Reads no files.</summary>
/// <param name="stored">Returns where a file was stored.</param>
public sealed class CatalogueBuilder(MediaPlan plan, int version, Func<MediaFile, StoredObject> stored)
{
    /// <summary>Describes segments that are finished while others are still being encoded.</summary>
    /// <param name="first">The index of the first of them in each track.</param>
    public EarlySegments Early(int first, IEnumerable<TrackPart> parts)
    {
        var withheld = plan.CopiesTop ? plan.Video!.Renditions[0].Name : null;
        var catalogue = Build([.. parts.Where(part => part.Name != withheld)], plan.DurationSeconds);
        return new(first, catalogue with { Video = [.. catalogue.Video.Select(WithLimit)] });

        // What follows can need a higher bit rate than the beginning.
        VideoRendition WithLimit(VideoRendition rendition) =>
            rendition with
            {
                PeakBandwidth = EncoderProfile
                    .ForFile(plan.Settings)
                    .MaxBandwidth(plan.Video!.Renditions.Single(planned => planned.Name == rendition.Name)),
            };
    }

    /// <param name="tracks">In any order. The catalogue has them in the plan's.</param>
    internal Catalogue Build(IReadOnlyList<TrackPart> tracks, double durationSeconds) =>
        new()
        {
            Version = version,
            DurationSeconds = durationSeconds,
            TargetSeconds = TargetSeconds(plan),
            Video = [.. plan.Video?.Renditions.Join(tracks, planned => planned.Name, track => track.Name, Picture) ?? []],
            Audio = [.. plan.Audio.Join(tracks, planned => planned.Name, track => track.Name, Sound)],
        };

    private VideoRendition Picture(RenditionPlan planned, TrackPart track) =>
        new()
        {
            Name = track.Name,
            Codecs = track.Codecs,
            Timescale = track.Timescale,
            PeakBandwidth = Peak(track),
            AverageBandwidth = Average(track),
            Init = stored(track.Init),
            Segments = Segments(track, stored),
            Width = planned.Width,
            Height = planned.Height,
            FrameRate = plan.Video!.FrameRate,
            Delay = plan.Video.Delay,
        };

    private AudioRendition Sound(AudioTrackPlan planned, TrackPart track) =>
        new()
        {
            Name = track.Name,
            Codecs = track.Codecs,
            Timescale = track.Timescale,
            PeakBandwidth = Peak(track),
            AverageBandwidth = Average(track),
            Init = stored(track.Init),
            Segments = Segments(track, stored),
            Language = planned.Language,
            Label = planned.Label,
            Channels = planned.Channels,
            IsDefault = planned.IsDefault,
            IsDescription = planned.IsDescription,
            Priming = planned.Priming,
        };

    /// <summary>Gives a track of another version these segments.</summary>
    internal static T WithSegments<T>(T old, TrackPart track, Func<MediaFile, StoredObject> stored)
        where T : Track =>
        old with
        {
            PeakBandwidth = Peak(track),
            AverageBandwidth = Average(track),
            Init = stored(track.Init),
            Segments = Segments(track, stored),
        };

    private static IReadOnlyList<Segment> Segments(TrackPart track, Func<MediaFile, StoredObject> stored) =>
        [.. track.Segments.Select(part => new Segment(stored(part.File), part.Start, part.Duration, part.Samples, part.KeyFrameBytes))];

    /// <summary>Returns the length of the longest segment, rounded as players do it (RFC 8216, 4.3.3.1).</summary>
    internal static int TargetSeconds(MediaPlan plan)
    {
        var picture = plan.Video is { } video
            ? video.Segments.Select((segment, index) => VideoPlan.SecondsOf(video.EndOf(index) - segment.Start))
            : [];
        var longest = picture.Concat(plan.Audio.Select(track => AudioSegmenter.MaxSeconds(plan, track))).DefaultIfEmpty(0).Max();
        return Math.Max(1, (int)Math.Round(longest, MidpointRounding.AwayFromZero));
    }

    private static int Peak(TrackPart track) =>
        (int)Math.Ceiling(track.Segments.Max(segment => segment.File.Bytes * 8.0 * track.Timescale / segment.Duration));

    private static int Average(TrackPart track) =>
        (int)
            Math.Ceiling(
                track.Segments.Sum(segment => segment.File.Bytes) * 8.0 * track.Timescale / track.Segments.Sum(segment => segment.Duration)
            );
}
