using Lifecycle.Contracts.Media;
using Media.Tests.Kinds;
using VideoPlatform.Media;

namespace Media.Tests.Editing;

/// <summary>A video of 20 s, whose frames show their numbers in binary above a moving picture.</summary>
internal static class NumberedVideo
{
    public const int Rate = 48_000;
    public const string SuitsAv1 = "mandelbrot=s=160x64:r=12:maxiter=64,trim=duration=20,gblur=sigma=1,format=yuv420p";

    private const string Numbered =
        "color=s=8x2:r=12:d=20,geq=lum='16+219*mod(floor(N/pow(2,X)),2)':cb=128:cr=128,scale=160:32:flags=neighbor,setsar=1[n];";

    /// <summary>Its frequency rises, so it fits only at one time.</summary>
    private const string Sweep = "aevalsrc='0.5*sin(2*PI*(200+5*t)*t)':s=48000:d=20";

    private static readonly Lazy<Task<Published>> _plain = new(EncodeAsync);

    /// <summary>At the usual bit rate, the sweep's coding noise is as large as an offset of one sample.</summary>
    public static MediaSettings Clear { get; } = new() { AudioKbps = 256, PrimesAudio = true };

    public static MediaSettings Settings { get; } = (Clear with { Ladder = [new(96, 900), new(48, 300)] }).ForStreaming(namesRungs: true);

    public static Task<Published> Plain => _plain.Value;

    public static double SweepAt(double time) => 0.5 * Math.Sin(Math.Tau * (200 + (5 * time)) * time);

    public static Task<string> SourceAsync(string options, string picture = "testsrc2=s=160x64:r=12:d=20", string container = "mp4") =>
        Clips.MakeAsync(
            container,
            $"-c:v libx264 -g 24 -sc_threshold 0 -pix_fmt yuv420p {options} -c:a aac -b:a 128k",
            $"{Numbered}{picture}[p];[n][p]vstack",
            Sweep
        );

    public static IEnumerable<byte[]> FilesOf(Track track) =>
        track.Segments.Select(each => each.Object).Prepend(track.Init).Select(each => File.ReadAllBytes(each.Key));

    public static Task<string> JoinAsync(Track track) => Sources.WriteAsync([.. FilesOf(track).SelectMany(bytes => bytes)], "mp4");

    public static async Task<List<int>> NumbersAsync(string path, string filters = "")
    {
        var options = $"-vf {filters}crop=iw:ih/4:0:0,scale=8:1:flags=area,format=gray -fps_mode passthrough -enc_time_base 1/90000";
        var raw = await Sources.MakeAsync("numbers", "raw", ["-xerror", "-i", path, .. options.Split(' '), "-f", "rawvideo"]);
        return [.. (await File.ReadAllBytesAsync(raw, Ct)).Chunk(8).Select(bits => bits.Select((bit, at) => (bit >> 7) << at).Sum())];
    }

    public static async Task<string[]> HashesAsync(Track track)
    {
        var lines = await Tool.CheckedAsync(
            "ffmpeg",
            ["-v", "error", "-i", await JoinAsync(track), .. "-fps_mode passthrough -enc_time_base 1/90000 -f framemd5 -".Split(' ')]
        );
        return [.. lines.Split('\n').Where(line => line is ['0', ..]).Select(line => line.Split(',')[5])];
    }

    private static async Task<Published> EncodeAsync() => await Pipeline.RunAsync(await SourceAsync("-preset medium"), Settings);
}
