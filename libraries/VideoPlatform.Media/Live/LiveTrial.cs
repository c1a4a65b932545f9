using System.Text.RegularExpressions;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Live;

/// <summary>Runs the live encoder on generated clips, to find out whether it works and how fast.</summary>
internal sealed partial class LiveTrial(FfmpegRunner ffmpeg, string preset, string folder)
{
    private const int Lowest = 19;
    private const int ClipSeconds = 4;

    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 120, TaskTimeoutSeconds = 120 };

    /// <summary>Encodes small frames and a tone.</summary>
    public async Task<SourceFile> EncodeAsync(int frames, MediaSettings limits, CancellationToken ct)
    {
        var clip = $"testsrc2=s=64x64:r=25:d={frames / 25.0}[out0];sine=r=48000:d={frames / 25.0}[out1]";
        string[] input = [.. FfmpegArguments.Quiet, "-f", "lavfi", "-i", clip];
        var arguments = LiveArguments.Encoder(Plan(64, 64, 25, hasAudio: true), input, "clip.mp4");
        await ffmpeg.RunAsync(FfmpegCommand.Of(limits, arguments, folder, sourcePath: null), ct);
        return new(Path.Combine(folder, "clip.mp4"));
    }

    /// <summary>Encodes a clip with moving detail in 480p and 240p, like a live stream.</summary>
    /// <returns>Pixels per second of CPU time.</returns>
    public async Task<long> MeasureAsync(CancellationToken ct)
    {
        var clip =
            $"-f lavfi -i testsrc2=s=1280x720:r=30:d={ClipSeconds},noise=alls=8:allf=t"
            + " -c:v libx264 -preset ultrafast -threads 1 -pix_fmt yuv420p -f mpegts clip.ts";
        await RunAsync(clip.Split(' '), ct);
        var plan = Plan(1280, 720, 30, hasAudio: false);
        var arguments = LiveArguments.Encoder(plan, LiveArguments.Input("clip.ts", "file"), "out.mp4").ToList();
        arguments[arguments.IndexOf("error")] = "info"; // ffmpeg prints the times only at this level
        var messages = await RunAsync(["-benchmark", .. arguments], ct);
        if (Times().Match(messages) is not { Success: true } times)
        {
            throw new IOException("ffmpeg did not print its CPU times.");
        }

        var seconds = double.Parse(times.Groups["user"].Value) + double.Parse(times.Groups["system"].Value);
        return (long)(plan.Load * ClipSeconds / Math.Max(seconds, 0.01));
    }

    private LivePlan Plan(int width, int height, int rate, bool hasAudio)
    {
        OutputColours colours = new("bt709", "bt709", "bt709");
        PictureFormat picture = new(width, height, Interlaced: false, DropRepeated: false, ColourConversion.None, colours);
        return LiveLadder.Encoded(new(picture, new(rate, 1), hasAudio, []), new(preset, null));
    }

    private Task<string> RunAsync(IReadOnlyList<string> arguments, CancellationToken ct) =>
        ffmpeg.RunAsync(FfmpegCommand.Of(_limits, ["-nostdin", "-y", .. arguments], folder, null) with { Niceness = Lowest }, ct);

    [GeneratedRegex(@"bench: utime=(?<user>[\d.]+)s stime=(?<system>[\d.]+)s", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Times();
}
