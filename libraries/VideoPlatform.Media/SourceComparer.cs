using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media;

/// <summary>Compares a finished version with its source. A difference is a warning, because the file's own header can be wrong.</summary>
internal static class SourceComparer
{
    /// <summary>Containers differ in whether their duration counts encoder delay and the last frame.</summary>
    private const double DurationToleranceSeconds = 0.5;

    private const double AudioToleranceSeconds = 0.15;
    private const double AacFrameSamples = 1024;

    /// <summary>Adds the plan's account of the source, the comparisons, and the warnings of both.</summary>
    public static ConformanceReport Complete(ConformanceReport report, MediaPlan plan, Catalogue catalogue)
    {
        var entries = plan.Account?.Entries ?? [];
        List<SourceComparison> comparisons = [];
        List<MediaWarning> warnings =
        [
            .. from each in entries where each.Warning is not null select new MediaWarning(each.Warning!, each.Detail),
        ];
        if (report.Checks.FirstOrDefault(check => check.Name == "damaged") is { } damage)
        {
            warnings.Add(new(WarningCodes.Damaged, $"Parts of the file are damaged and could not be decoded: {damage.Detail}."));
        }

        var seconds = plan.Account?.DurationSeconds ?? plan.DurationSeconds;
        Compare("duration", WarningCodes.Duration, seconds, catalogue.DurationSeconds, DurationToleranceSeconds, " s");
        foreach (var (planned, track) in plan.Audio.Zip(catalogue.Audio))
        {
            // A decoder plays every packet, whatever its timestamp says.
            var decoded = ((track.Segments.Sum(segment => segment.Samples) * AacFrameSamples) - track.Priming) / track.Timescale;
            Compare($"length of {track.Name}", WarningCodes.AudioLength, plan.EndOf(planned), decoded, AudioToleranceSeconds, " s");
        }
        if (plan.Account?.Aspect is { } aspect && catalogue.Video is [var best, ..])
        {
            var rounding = aspect * ((2.0 / best.Width) + (2.0 / best.Height));
            Compare("display aspect", WarningCodes.Aspect, aspect, (double)best.Width / best.Height, rounding, ":1");
        }
        return report with { Source = entries, Comparisons = comparisons, Warnings = warnings };

        void Compare(string name, string code, double source, double output, double tolerance, string unit)
        {
            comparisons.Add(new(name, Math.Round(source, 3), Math.Round(output, 3), Math.Abs(source - output) <= tolerance));
            if (!comparisons[^1].Matches)
            {
                // Audio is compared with the plan, which counts the file's packets and pads a short track to the video's end.
                var basis = code == WarningCodes.AudioLength ? "the uploaded file's timestamps call for" : "the uploaded file declares";
                warnings.Add(new(code, $"The {name} is {output:0.00}{unit}, but {basis} {source:0.00}{unit}."));
            }
        }
    }
}
