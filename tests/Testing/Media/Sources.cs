using System.Collections.Concurrent;

namespace Testing.Media;

/// <summary>Generated source videos. Each process gets its own copies of those in <see cref="GeneratedFiles"/>.</summary>
public static class Sources
{
    private static readonly Lazy<string> _folder = new(() =>
    {
        var path = Directory.CreateTempSubdirectory("media-tests-").FullName;
        if (!OperatingSystem.IsWindows()) // the product runs only on Linux, but the analyzer does not know that
        {
            File.SetUnixFileMode(path, (UnixFileMode)0b111_101_101);
        }
        return path;
    });

    private static readonly ConcurrentDictionary<string, Lazy<Task<string>>> _made = new(StringComparer.Ordinal);

    private const string DefaultSize = "320x180";
    private const string X264 = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p";
    private const string Tone = "-c:a aac -b:a 96k";

    /// <summary>By name: file extension, picture, sound, and encoder arguments.</summary>
    private static readonly Dictionary<string, (string Extension, string Video, string Audio, string Encode)> _recipes = new(
        StringComparer.Ordinal
    )
    {
        ["29.97"] = ("mp4", Picture("30000/1001", 14), Sine(14), $"{X264} -bf 3 {Tone}"),
        ["23.976"] = ("mp4", Picture("24000/1001", 13), Sine(13), $"{X264} -bf 2 {Tone}"),
        ["25"] = ("mp4", Picture("25", 20), Sine(20), $"{X264} {Tone}"),
        ["50"] = ("mp4", Picture("50", 8), Sine(8), $"{X264} {Tone}"),
        ["60"] = ("mp4", Picture("60", 8), Sine(8), $"{X264} -bf 3 {Tone}"),
        ["vfr"] = (
            "mkv",
            Picture("60", 14, ",select='lt(t,4)+gte(t,4)*lt(t,9)*not(mod(n,2))+gte(t,9)*not(mod(n,3))'"),
            Sine(14),
            $"-fps_mode passthrough {X264} -bf 3 {Tone}"
        ),
        ["slides"] = (
            "mkv",
            Picture("10", 24, ",select='lt(t,1)+eq(n,95)+eq(n,160)+gte(t,21)'"),
            Sine(24),
            $"-fps_mode passthrough {X264} -bf 3 {Tone}"
        ),
        ["odd"] = ("mkv", Picture("25", 4, size: "427x241"), Sine(4), "-c:v ffv1 -pix_fmt yuv444p -c:a flac"),
        ["no-audio"] = ("mp4", Picture("25", 7), "", X264),
        ["audio-only"] = ("m4a", "", Sine(15), Tone),
        ["mp3"] = ("mp3", "", Sine(9), "-c:a libmp3lame"),
        ["5.1"] = (
            "mp4",
            Picture("25", 8),
            Sine(8, ",aformat=channel_layouts=mono,pan=5.1|c0=c0|c1=c0|c2=c0|c3=c0|c4=c0|c5=c0"),
            $"{X264} {Tone}"
        ),
        ["open-gop"] = (
            "mp4",
            Picture("30", 14),
            Sine(14),
            $"-c:v libx264 -preset veryfast -pix_fmt yuv420p -bf 3 -g 40 -x264-params open_gop=1 {Tone}"
        ),
        ["hevc-10"] = (
            "mp4",
            Picture("30", 13),
            Sine(13),
            $"-c:v libx265 -preset ultrafast -pix_fmt yuv420p10le -x265-params log-level=none {Tone}"
        ),
        ["hdr"] = (
            "mp4",
            Picture("24", 3),
            Sine(3),
            "-vf setparams=color_primaries=bt2020:color_trc=smpte2084:colorspace=bt2020nc "
                + $"-c:v libx265 -preset ultrafast -pix_fmt yuv420p10le -x265-params log-level=none {Tone}"
        ),
        ["vp9"] = (
            "webm",
            Picture("30", 9),
            Sine(9),
            "-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -auto-alt-ref 1 -lag-in-frames 16 -b:v 300k -c:a libopus"
        ),
        ["vp8"] = (
            "webm",
            Picture("30", 9),
            Sine(9),
            "-c:v libvpx -deadline good -cpu-used 8 -auto-alt-ref 1 -lag-in-frames 16 -b:v 300k -c:a libvorbis"
        ),
        ["ts"] = ("ts", Picture("30000/1001", 14), Sine(14), $"{X264} -bf 3 -g 50 -bsf:v h264_mp4toannexb {Tone}"),
        ["interlaced"] = (
            "ts",
            Picture("50", 8, ",tinterlace=interleave_top,fieldorder=tff"),
            Sine(8),
            $"-c:v mpeg2video -flags +ildct+ilme -b:v 2M -bf 2 -c:a mp2"
        ),
        ["avi"] = ("avi", Picture("25", 13), Sine(13), "-c:v mpeg4 -bf 2 -q:v 5 -c:a libmp3lame"),
        ["mkv"] = ("mkv", Picture("30000/1001", 13), Sine(13), $"{X264} -bf 3 {Tone}"),
        ["flv"] = ("flv", Picture("30", 13), Sine(13, ",aformat=sample_rates=44100"), $"{X264} -bf 2 {Tone}"),
        ["mov-offset"] = ("mov", Picture("25", 8), Sine(8), $"-output_ts_offset 100 {X264} -bf 2 {Tone}"),
        ["short"] = ("mp4", Picture("30", 0.5), Sine(0.5), $"{X264} -bf 3 {Tone}"),
        ["one-frame"] = ("mp4", Picture("30", 0.033), "", X264),
        ["mono-44k"] = ("mp4", Picture("25", 7), Sine(7, ",aformat=sample_rates=44100:channel_layouts=mono"), $"{X264} {Tone}"),
        ["mono-8k"] = ("mkv", Picture("25", 8), Sine(8, ",aformat=sample_rates=8000:channel_layouts=mono"), $"{X264} -c:a flac"),
        ["22k"] = ("mp4", Picture("25", 13), Sine(13, ",aformat=sample_rates=22050"), $"{X264} {Tone}"),
        ["32k"] = ("mkv", Picture("25", 12), Sine(12, ",aformat=sample_rates=32000"), $"{X264} -c:a libmp3lame"),
        ["96k"] = ("mkv", Picture("25", 7), Sine(7, ",aformat=sample_rates=96000"), $"{X264} -c:a flac"),
        ["tiny"] = ("mp4", Picture("25", 3, size: "64x36"), "", X264),
    };

    public static string[] Names { get; } = [.. _recipes.Keys, "portrait", "two-tracks", "late-audio", "long-audio"];

    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <param name="size">Size of the picture. odd and tiny keep their own.</param>
    public static async Task<string> GetAsync(string name, string size = DefaultSize)
    {
        var file = size == DefaultSize ? name : $"{name}-{size}";
        switch (name)
        {
            case "portrait":
                var upright = await ClipAsync($"upright-{size}", "mp4", Picture("30", 8, size: size), Sine(8), $"{X264} -bf 3 {Tone}");
                return await _made.GetOrAdd(file, _ => new(() => RotateAsync(upright))).Value;
            case "two-tracks":
                return await MakeAsync(
                    file,
                    "mkv",
                    [
                        .. Inputs(Picture("25", 8, size: size), Sine(8)),
                        .. Inputs(Sine(8).Replace("440", "880", StringComparison.Ordinal)),
                        .. "-map 0 -map 1 -map 2".Split(' '),
                        .. (
                            $"{X264} {Tone} -metadata:s:a:0 language=eng -metadata:s:a:1 language=deu -metadata:s:a:1 title=Kommentar "
                            + "-disposition:a:1 default -disposition:a:0 0"
                        ).Split(' '),
                    ]
                );
            case "late-audio":
                return await MakeAsync(
                    file,
                    "mkv",
                    [.. Inputs(Picture("25", 9, size: size)), "-itsoffset", "1.5", .. Inputs(Sine(6)), .. $"{X264} {Tone}".Split(' ')]
                );
            case "long-audio":
                return await ClipAsync(file, "mp4", Picture("25", 7, size: size), Sine(21), $"{X264} {Tone}");
            default:
                var (extension, video, audio, encode) = _recipes[name];
                return await ClipAsync(
                    file,
                    extension,
                    video.Replace($"s={DefaultSize}", $"s={size}", StringComparison.Ordinal),
                    audio,
                    encode
                );
        }
    }

    /// <summary>Makes a file with ffmpeg, once for the same arguments.</summary>
    public static Task<string> MakeAsync(string name, string extension, IEnumerable<string> arguments)
    {
        var list = arguments.ToList();
        return _made
            .GetOrAdd($"{name}.{extension} {string.Join(' ', list)}", _ =>
                new(async () =>
                    await GeneratedFiles.MakeAsync(Path.Combine(NewFolder(name), $"{name}.{extension}"), await ForBuildAsync(list))
                )
            )
            .Value;
    }

    /// <summary>conda-forge's ffmpeg 5.1 has only its own Vorbis encoder, which needs stereo.</summary>
    private static async Task<List<string>> ForBuildAsync(List<string> arguments) =>
        arguments.IndexOf("libvorbis") is >= 0 and var at && !(await Tool.RunAsync("ffmpeg", "-encoders")).Output.Contains("libvorbis")
            ? [.. arguments[..at], "vorbis", "-strict", "-2", "-ac", "2", .. arguments[(at + 1)..]]
            : arguments;

    /// <summary>Encodes generated pictures and sound.</summary>
    /// <param name="encode">The encoder's arguments, separated by spaces.</param>
    public static Task<string> ClipAsync(string name, string extension, string picture, string sound, string encode) =>
        MakeAsync(name, extension, [.. Inputs(picture, sound), .. encode.Split(' ')]);

    /// <summary>Returns ffmpeg's arguments for generated inputs. Empty ones are left out.</summary>
    public static IEnumerable<string> Inputs(params IEnumerable<string> generators) =>
        generators.Where(input => input.Length > 0).SelectMany(input => (string[])["-f", "lavfi", "-i", input]);

    /// <summary>Writes a new file that any user can read, as the media engine requires.</summary>
    public static async Task<string> WriteAsync(byte[] content, string extension)
    {
        var path = Path.Combine(NewFolder("written"), $"upload.{extension}");
        await File.WriteAllBytesAsync(path, content);
        File.SetUnixFileMode(path, (UnixFileMode)0b110_100_100);
        return path;
    }

    /// <summary>Overwrites a video packet of an MP4, except its headers.</summary>
    public static async Task<string> DamageAsync(string mp4, int packet)
    {
        const int HeaderBytes = 24;
        var sizeAndStart = Array.ConvertAll((await Tool.ProbeAsync(mp4, "v", "packet=size,pos"))[packet].Split(','), int.Parse);
        var content = await File.ReadAllBytesAsync(mp4);
        content.AsSpan(sizeAndStart[1], sizeAndStart[0])[HeaderBytes..].Clear();
        return await WriteAsync(content, "mp4");
    }

    /// <summary>Writes a program that runs a line of shell script and then a tool on the PATH.</summary>
    public static async Task<string> WrapAsync(string tool, string script)
    {
        var program = Path.Combine(Directory.CreateDirectory(Path.Combine(NewFolder("script"), "bin")).FullName, tool);
        await File.WriteAllTextAsync(program, $"#!/bin/sh\n{script}\nexec {tool} \"$@\"\n");
        File.SetUnixFileMode(program, (UnixFileMode)0b111_101_101);
        return program;
    }

    /// <summary>Returns the file in <c>MEDIA_TESTS_CLIP</c>, or else 30 s that are as hard to encode as a film: 480p with noise.</summary>
    public static async Task<string> FilmAsync() =>
        Environment.GetEnvironmentVariable("MEDIA_TESTS_CLIP")
        ?? await ClipAsync(
            "film",
            "mp4",
            Picture("24", 30, ",noise=alls=8:allf=t", "854x480"),
            "anoisesrc=c=pink:d=30:seed=1,aformat=cl=stereo",
            "-c:v libx264 -preset veryfast -pix_fmt yuv420p -c:a aac -b:a 128k"
        );

    /// <summary>Creates a directory that any user can enter, as the media engine requires.</summary>
    public static string NewFolder(string name) =>
        Directory.CreateDirectory(Path.Combine(_folder.Value, $"{name}-{Guid.NewGuid():N}")).FullName;

    public static string Picture(string rate, double seconds, string filters = "", string size = DefaultSize) =>
        FormattableString.Invariant($"testsrc2=s={size}:r={rate}:d={seconds}{filters}");

    public static string Sine(double seconds, string filters = "") =>
        FormattableString.Invariant($"sine=f=440:r=48000:d={seconds}{filters}");

    /// <summary>Writes a quarter turn into the first track's matrix. No option of ffmpeg does that in all versions.</summary>
    private static async Task<string> RotateAsync(string mp4)
    {
        var content = await File.ReadAllBytesAsync(mp4);
        var moov = content.AsSpan(content.AsSpan().LastIndexOf("moov"u8));
        Convert.FromHexString("00000000FFFF0000000000000001000000000000").CopyTo(moov[(moov.IndexOf("tkhd"u8) + 44)..]);
        return await WriteAsync(content, "mp4");
    }

    /// <summary>
    /// Deletes the files after an assembly's last test. That can take longer than the 10 s that xUnit allows a process to exit.
    /// </summary>
    public sealed class Cleanup : IDisposable
    {
        public void Dispose()
        {
            if (_folder.IsValueCreated && Environment.GetEnvironmentVariable("MEDIA_TESTS_KEEP") is null)
            {
                Directory.Delete(_folder.Value, recursive: true);
            }
        }
    }
}
