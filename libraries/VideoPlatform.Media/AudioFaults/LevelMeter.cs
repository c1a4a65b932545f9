using System.Globalization;
using System.Text;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.AudioFaults;

/// <summary>Measures the sum and the difference of a track's channels, in a branch of the filters that feed its encoder.</summary>
internal static class LevelMeter
{
    private const double WindowSeconds = 0.25;

    /// <summary>RMS in dB below full scale. The noise of an unused input is quieter.</summary>
    private const double SilenceDb = -55;

    /// <summary>Between sum and difference. That is a correlation of 0.82, far beyond what wide music has in the negative.</summary>
    private const double VanishingDb = 10;

    /// <summary>Ends a chain of filters, whose samples go on unchanged, labelled with the track's name.</summary>
    public static string Branch(AudioTrackPlan track) =>
        $",asplit[{track.Name}][levels];[levels]"
        + $"pan=stereo|{(track.Channels == 1 ? "c0=c0|c1=0*c0" : "c0=0.5*c0+0.5*c1|c1=0.5*c0-0.5*c1")},"
        + $"asetnsamples={(int)(track.SampleRate * WindowSeconds)}:p=0,"
        + "astats=metadata=1:reset=1:measure_overall=none:measure_perchannel=RMS_level,"
        + $"ametadata=print:file={FileName(track)}[{FileName(track)}]";

    /// <summary>Returns the output that takes the branch. With a sink in its place, ffmpeg 7.1 crashes at the end of the audio.</summary>
    public static string[] Output(AudioTrackPlan track) => ["-map", $"[{FileName(track)}]", "-f", "null", "-"];

    public static async Task<TrackLevels> ReadAsync(AudioTrackPlan track, string workDir, CancellationToken ct)
    {
        var printed = Encoding.ASCII.GetString(await OutputFile.ReadAsync(Path.Combine(workDir, FileName(track)), ct) ?? []).Split('\n');
        var leads = LevelsOf(1)
            .Zip(LevelsOf(2), (sum, difference) => (Level: Math.Max(sum, difference), Lead: sum - difference))
            .Where(window => window.Level > SilenceDb)
            .Select(window => window.Lead)
            .ToList();
        return new(
            track.Name,
            track.IsDescription,
            WindowSeconds * leads.Count,
            WindowSeconds * leads.Count(lead => lead <= -VanishingDb),
            WindowSeconds * leads.Count(lead => lead >= VanishingDb)
        );

        // Digital silence is printed as -inf.
        IEnumerable<double> LevelsOf(int channel)
        {
            var key = $"lavfi.astats.{channel}.RMS_level=";
            return from line in printed
                where line.StartsWith(key, StringComparison.Ordinal)
                select double.TryParse(line.AsSpan(key.Length), CultureInfo.InvariantCulture, out var db) ? db : double.NegativeInfinity;
        }
    }

    private static string FileName(AudioTrackPlan track) => $"{track.Name}.levels";
}
