using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;

namespace Media.Tests.Kinds;

/// <summary>Makes tiny sources, and writes into them what ffmpeg has no option for.</summary>
internal static class Clips
{
    public const string H264 = "-c:v libx264 -preset ultrafast -qp 10";
    public const string Gray = "color=gray:s=64x48:r=5:d=1";

    /// <summary>A clip of two seconds has two chunks.</summary>
    public static MediaSettings Settings { get; } = Pipeline.Quick with { SegmentSeconds = 1 };

    public static Task<string> MakeAsync(string extension, string options, params string[] inputs) =>
        Sources.MakeAsync("kind", extension, [.. Sources.Inputs(inputs), .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

    public static Task<string> RemuxAsync(string path, string extension) =>
        Sources.MakeAsync("remuxed", extension, ["-i", path, "-c", "copy"]);

    public static async Task<string> JoinAsync(params string[] parts) =>
        await Sources.WriteAsync([.. parts.SelectMany(File.ReadAllBytes)], "bin");

    /// <summary>A channel of amplitude 0.1 for each frequency.</summary>
    public static string Tones(double seconds, params int[] hertz) =>
        $"aevalsrc={string.Join('|', hertz.Select(each => $"0.1*sin({2 * each}*PI*t)"))}:s=48000:d={seconds}";

    /// <summary>Publishes a source, and checks that it gets exactly these warnings.</summary>
    public static async Task<Published> PublishAsync(string source, params string[] warnings)
    {
        var video = await Pipeline.RunAsync(source, Settings);
        video.AssertPassed();
        Assert.True(warnings.SequenceEqual(video.Report.Warnings!.Select(each => each.Code)), string.Join('\n', video.Report.Warnings!));
        return video;
    }

    /// <summary>Replaces bytes, which are given in hexadecimal.</summary>
    public static async Task<string> ReplaceAsync(string path, string old, string replacement)
    {
        var content = await File.ReadAllBytesAsync(path, Ct);
        var at = content.AsSpan().IndexOf(Convert.FromHexString(old));
        return await Sources.WriteAsync(
            [.. content[..at], .. Convert.FromHexString(replacement), .. content[(at + (old.Length / 2))..]],
            "bin"
        );
    }

    /// <summary>Changes the body of each box of a type, in an MP4 whose index is at its end.</summary>
    public static async Task<string> ChangeAsync(string path, string type, Func<byte[], byte[]> change)
    {
        return await Sources.WriteAsync(Boxes(await File.ReadAllBytesAsync(path, Ct)), "mp4");

        byte[] Boxes(byte[] content) =>
            [.. Box.Enumerate(content).SelectMany(box => Box.Write(box.Type, Body(box.Type, box.Body.ToArray())))];

        byte[] Body(string name, byte[] body) =>
            name == type ? change(body)
            : name is "moov" or "trak" or "edts" or "mdia" or "minf" or "stbl" ? Boxes(body)
            : name is "stsd" ? [.. body[..8], .. Boxes(body[8..])]
            : body;
    }

    public static Task<string> AddAsync(string path, string type, byte[] body) =>
        ChangeAsync(path, "avc1", entry => [.. entry, .. Box.Write(type, body)]);

    /// <summary>Whether this ffmpeg is too old for a container's crop and for PCM in MP4.</summary>
    public static async Task<bool> IsFfmpeg5Async() => (await Tool.RunAsync("ffmpeg", "-version")).Output.Contains("libavformat    59.");
}
