using System.Globalization;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Optimizing;

/// <summary>
/// Normalises loudness as EBU R 128 does: one gain for a whole track, so its dynamics stay. It measures the served track, because that has
/// the downmix and the trim.
/// </summary>
internal sealed class LoudnessPlanner(FfmpegRunner ffmpeg)
{
    private const double MaxTruePeakDb = -1;
    private const double ToleranceDb = 0.5;

    /// <summary>A quieter track has only noise.</summary>
    private const double SilenceLufs = -60;

    /// <param name="lufs"><see langword="null"/> undoes an earlier gain.</param>
    /// <returns>The tracks to encode, all or none, and the loudness of the version with them.</returns>
    public async Task<(IReadOnlyList<AudioTrackPlan> Tracks, IReadOnlyList<TrackLoudness> Loudness)> PlanAsync(
        MediaPlan plan,
        ServedMedia served,
        double? lufs,
        string scratchDir,
        CancellationToken ct
    )
    {
        var before = served.Catalogue.Optimization?.Loudness ?? [];
        var tracks = served.Catalogue.Audio;
        if (
            !plan
                .Audio.Select(each => (each.Name, each.Channels, each.IsDescription))
                .SequenceEqual(tracks.Select(each => (each.Name, each.Channels, each.IsDescription)))
        )
        {
            return ([], before); // an earlier release made other tracks of this source
        }

        List<TrackLoudness> after = [];
        foreach (var track in tracks)
        {
            if (lufs is { } target && await MeasureAsync(plan, served, track, scratchDir, ct) is (> SilenceLufs and var level, var peak))
            {
                var (applied, change) = (GainOf(before, track.Name), Math.Min(target - level, MaxTruePeakDb - peak));
                var gain = applied + (Math.Abs(change) > ToleranceDb ? change : 0);
                after.Add(new(track.Name, Math.Round(level - applied, 1), Math.Round(gain, 1)));
            }
        }

        var changes = tracks.Any(track => GainOf(after, track.Name) != GainOf(before, track.Name));
        return (changes ? [.. plan.Audio.Select(track => track with { GainDb = GainOf(after, track.Name) })] : [], after);
    }

    private static double GainOf(IEnumerable<TrackLoudness> tracks, string name) =>
        tracks.FirstOrDefault(each => each.Name == name)?.GainDb ?? 0;

    private async Task<(double Lufs, double PeakDb)?> MeasureAsync(
        MediaPlan plan,
        ServedMedia served,
        Track track,
        string scratchDir,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            await served.JoinAsync(track, .., Path.Combine(workDir, "audio.mp4"), ct);
            string[] arguments =
            [
                .. FfmpegArguments.Quiet.Select(argument => argument == "error" ? "info" : argument),
                .. FfmpegArguments.Input("mov"),
                .. "-i audio.mp4 -af ebur128=peak=true:framelog=verbose -f null -".Split(' '),
            ];
            var messages = await ffmpeg.RunAsync(FfmpegCommand.Of(plan.Settings, arguments, workDir, sourcePath: null), ct);
            var words = messages.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
            return After("I:") is { } lufs && After("Peak:") is { } peak ? (lufs, peak) : null;

            double? After(string label) =>
                double.TryParse(words.ElementAtOrDefault(Array.LastIndexOf(words, label) + 1), CultureInfo.InvariantCulture, out var value)
                && double.IsFinite(value)
                    ? value
                    : null;
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }
}
