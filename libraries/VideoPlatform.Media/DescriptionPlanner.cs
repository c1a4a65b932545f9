using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>Fits the plan of an audio description's own file to a version of its video.</summary>
public static class DescriptionPlanner
{
    /// <summary>Allows for silence at the end. A file that differs more is probably for another cut, and would be out of step.</summary>
    private const double ToleranceSeconds = 5;

    /// <summary>For a file that fits both a trim and the whole. A wrong guess is out of step, and can play what was cut off.</summary>
    private const double AmbiguousToleranceSeconds = 1;

    /// <summary>Decides by its length which part of the video's file it describes.</summary>
    /// <exception cref="MediaUnusableException">It has no audio, or another length.</exception>
    public static SourceRange RangeOf(MediaPlan file, DescriptionOrder order)
    {
        var seconds = TrackOf(file).EndSeconds;
        var trim = order.MadeFor.End >= order.SourceSeconds ? order.MadeFor with { End = null } : order.MadeFor;
        var (range, other) = Distance(trim) <= Distance(SourceRange.Whole) ? (trim, SourceRange.Whole) : (SourceRange.Whole, trim);
        var isAmbiguous = trim.Parts() is not [{ Start: 0 }] && Distance(other) <= ToleranceSeconds;
        var expected = order.SecondsOf(trim);
        return Distance(range) <= (isAmbiguous ? AmbiguousToleranceSeconds : ToleranceSeconds)
            ? range
            : throw new MediaUnusableException(
                $"The audio lasts {seconds:0} s, but the video {expected:0} s. Upload a complete mix of the same length."
            );

        double Distance(SourceRange part) => Math.Abs(order.SecondsOf(part) - seconds);
    }

    /// <summary>Plans a track with the version's length, cuts, delay and audio format, so that players can switch anywhere.</summary>
    /// <param name="range">From <see cref="RangeOf"/>. It must cover the version.</param>
    public static MediaPlan Plan(MediaPlan file, DescriptionOrder order, SourceRange range, string name)
    {
        var (version, own) = (order.Version, TrackOf(file));
        var (channels, rate) = version.Audio is [var main, ..] ? (main.Channels, main.Timescale) : (own.Channels, own.SampleRate);
        var top = version.Video is [var first, ..] ? first : null;
        var part = range.PartOf(order.Shown);
        var end = part.ToSource(version.DurationSeconds);
        var isKnown = order.Language.Split('-')[0] != LanguageTags.Unknown;
        var track = own with
        {
            Name = name,
            Language = order.Language,
            Label = AudioRendition.DescribedLabel(isKnown ? LanguageTags.NameOf(order.Language) : null),
            IsDefault = false,
            IsDescription = true,
            Channels = channels,
            SampleRate = rate,
            Kbps = file.Settings.AudioKbps * channels / 2,
            Priming = (int)AudioPart.SampleAt(top?.Delay ?? 0, rate),
        };
        var settings = file.Settings with
        {
            Range = part with { End = end },
            SegmentStarts = top?.Segments.Select(each => each.Start).ToList(),
        };
        return TrimPlanner.Plan(
            file with
            {
                Settings = settings,
                DurationSeconds = end,
                Video = null,
                Chunks = [],
                Layout = null,
                Audio = [track],
            }
        );
    }

    private static AudioTrackPlan TrackOf(MediaPlan file) =>
        file.Audio.MaxBy(track => track.IsDescription) ?? throw new MediaUnusableException("The file has no audio.");
}
