using System.Globalization;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;

namespace Bench.Quality;

/// <param name="Ssim">Of all planes, in dB.</param>
/// <param name="Xpsnr">Of luma, in dB.</param>
internal sealed record RatePoint(string Rendition, long Bytes, double Ssim, double Xpsnr);

/// <summary>Compares each rendition with the source at the rendition's size. XPSNR needs ffmpeg 7.1.</summary>
internal static class QualityMeter
{
    public static IReadOnlyList<string> Ffmpeg { get; } = "ffmpeg -nostdin -y -v error -filter_complex_threads 1 -threads 1".Split(' ');

    /// <param name="folder">Has a file for each rendition, as <see cref="EngineRun.EncodeAsync"/> writes it.</param>
    /// <param name="hasRepeats">Whether the files have the frames with which the plan fills gaps. Only their bytes count.</param>
    public static async Task<List<RatePoint>> MeasureAsync(
        string source,
        VideoPlan video,
        string folder,
        bool hasRepeats,
        CancellationToken ct
    )
    {
        // Frames are paired by their numbers, and equal tags keep ffmpeg from converting colours.
        var alike = $"{ColourFilters.Declare(video.Picture.Colours)},settb=1/25,setpts=N";
        var own = hasRepeats ? WithoutRepeats(video) : "";
        var graphs = video.Renditions.Select(
            (each, i) =>
                $"[0:v]{FilterGraph.Scale(each.Width, each.Height)},{alike}[r{i}];[{i + 1}:v]{own}{alike},split[a{i}][b{i}];"
                + $"[r{i}][a{i}]ssim=f={i}.ssim[s{i}];[s{i}][b{i}]xpsnr=f={i}.xpsnr"
        );
        var inputs = video.Renditions.SelectMany(each => (string[])["-threads", "1", "-i", $"{each.Name}.mp4"]);
        await Tool.RunAsync(folder, [.. Ffmpeg, "-i", source, .. inputs, "-lavfi", string.Join(';', graphs), "-f", "null", "-"], ct);
        return [.. video.Renditions.Select(Read)];

        RatePoint Read(RenditionPlan rendition, int i) =>
            new(
                rendition.Name,
                new FileInfo(Path.Combine(folder, $"{rendition.Name}.mp4")).Length,
                -10 * Math.Log10(1 - Values($"{i}.ssim", "All:").Average(Number)),
                Number(Values($"{i}.xpsnr", "y:").Last()) // the last line has the average
            );

        IEnumerable<string> Values(string file, string label) =>
            File.ReadAllText(Path.Combine(folder, file)).Split(label).Skip(1).Select(rest => rest.TrimStart().Split()[0]);
    }

    private static string WithoutRepeats(VideoPlan video) =>
        video.RepeatTicks is { } step
            ? "setpts=PTS-STARTPTS,"
                + string.Concat(
                    video
                        .Segments.SelectMany(each => RepeatMask.TimesOf(each, step))
                        .Select(time => $"select='gt(abs(t*{VideoPlan.Timescale}-{time}),{step / 4})',")
                )
            : "";

    private static double Number(string text) => text == "inf" ? double.MaxValue : double.Parse(text, CultureInfo.InvariantCulture);
}
