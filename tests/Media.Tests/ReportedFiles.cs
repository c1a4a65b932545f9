using System.Buffers.Binary;
using System.Globalization;

namespace Media.Tests;

/// <summary>Generates the sources of <see cref="ReportedFileTests"/>.</summary>
internal static class ReportedFiles
{
    private const string Usual = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 25 -c:a aac";
    private const string Fields = "scroll=horizontal=0.01,tinterlace=interleave_bottom,fieldorder=bff";
    private const string Key = "76a6c65c5ea762046bd749a2e632ccbb";

    public static async Task<string> MakeAsync(string name)
    {
        var extension = Path.GetExtension(name)[1..];
        return await (
            name switch
            {
                "c-10ch.mov" => ClipAsync(
                    "-c:a pcm_s16le",
                    Video(3),
                    $"aevalsrc={string.Join('|', Enumerable.Repeat("0.3*sin(880*PI*t)", 10))}:d=3"
                ),
                "c-preview-first.mov" => ClipAsync(
                    "-map 0 -map 1 -disposition:v:0 0 -disposition:v:1 default",
                    Video(0.04, "160x90"),
                    Video(5)
                ),
                "d-image.avif" => ClipAsync("-c:v libaom-av1 -cpu-used 8", Video(0.04, "64x64")),
                "d-jump-back.ts" => JoinAsync(PartAsync(5000, "", Video(6), Tone(6)), PartAsync(0, "", Video(6), Tone(6))),
                "d-still1.mp4" => ClipAsync("", Video(0.04), Tone(40)),
                "d-titles2.mkv" => ClipAsync("-map 0 -map 1 -map 1 -map 1 -metadata:s:a title=X", Video(4), Tone(4)),
                "d-trunc-fmp4.mp4" => CutAsync(ClipAsync("-movflags +frag_keyframe+empty_moov", Video(33)), 780, at => ..at),
                "d-wrongdur.mkv" => ChangeAsync(ClipAsync("", Video(12), Tone(12)), DeclareAMinute),
                "dv-ntsc-interlaced.avi" => ClipAsync("-c:v dvvideo -pix_fmt yuv411p", $"smptebars=s=720x480:r=60000/1001:d=0.5,{Fields}"),
                "f-mixed-interlace.ts" => JoinAsync(
                    PartAsync(0, "", "smptebars=s=320x240:r=25:d=7,scroll=horizontal=0.02"),
                    PartAsync(7, "-flags +ildct+ilme -x264-params bff=1", $"smptebars=s=320x240:r=50:d=7,{Fields}")
                ),
                "f-p3.mp4" => ClipAsync(
                    "-vf hue=s=0.5,setparams=range=tv:colorspace=bt709:color_primaries=smpte432:color_trc=bt709",
                    Video(2)
                ),
                "g-cenc.mp4" => ClipAsync($"-encryption_scheme cenc-aes-ctr -encryption_key {Key} -encryption_kid {Key}", Video(2)),
                "g-outlier.mkv" => ClipAsync("-bsf:v setts=pts='if(eq(N,60),PTS+3600/TB,PTS)':dts=DTS", Video(5), Tone(5)),
                "h264-b2.avi" => ClipAsync("-bf 2 -c:a libmp3lame", Video(4), Tone(4)),
                "hole.mp4" => ChangeAsync(ClipAsync("-movflags +faststart", Video(24), Tone(24)), content =>
                    content.AsSpan(content.Length / 3, content.Length / 3).Clear()
                ),
                "late-video.mkv" => ClipAsync("-vf setpts=PTS+2/TB -fps_mode passthrough", Video(8), Tone(10)),
                "layout-change.ts" => JoinAsync(
                    PartAsync(0, "-c:a ac3 -ac 2", Video(4), Tone(4)),
                    PartAsync(4, "-c:a ac3 -ac 6", Video(4), Tone(4, 660)),
                    PartAsync(8, "-c:a ac3 -ac 2", Video(4), Tone(4))
                ),
                "mid-gop.ts" => CutAsync(PartAsync(0, "-g 250", Video(30), Tone(30)), 50, at => at..),
                "pf-gray.mp4" => ClipAsync(
                    "-pix_fmt gray -color_range pc",
                    "color=s=320x180:d=2,format=gray,geq=lum='if(lt(X,160),29,226)'"
                ),
                "rate-change.ts" => JoinAsync(PartAsync(0, "-ar 44100", Video(4), Tone(4)), PartAsync(4, "", Video(4), Tone(4, 660))),
                "raw-bgr24.avi" => ClipAsync("-c:v rawvideo -pix_fmt bgr24", "smptebars=s=160x90:r=10:d=1"),
                "res-change.ts" => JoinAsync(
                    PartAsync(0, "", "color=white:s=320x180:d=4"),
                    PartAsync(4, "", "color=white:s=1280x720:d=4"),
                    PartAsync(8, "", "color=white:s=320x240:d=4")
                ),
                _ => throw new ArgumentException($"{name} has no recipe.", nameof(name)),
            }
        );

        Task<string> ClipAsync(string options, params string[] inputs) =>
            Sources.MakeAsync("reported", extension, [.. Sources.Inputs(inputs), .. $"{Usual} {options}".TrimEnd().Split(' ')]);

        Task<string> PartAsync(int from, string options, params string[] inputs) =>
            ClipAsync($"-muxdelay 0 -muxpreload 0 -output_ts_offset {from + 1} {options}", inputs);

        async Task<string> JoinAsync(params Task<string>[] parts) =>
            await Sources.WriteAsync([.. (await Task.WhenAll(parts)).SelectMany(File.ReadAllBytes)], extension);

        async Task<string> ChangeAsync(Task<string> clip, Action<byte[]> change)
        {
            var content = await File.ReadAllBytesAsync(await clip, Ct);
            change(content);
            return await Sources.WriteAsync(content, extension);
        }

        async Task<string> CutAsync(Task<string> clip, int frame, Func<int, Range> kept)
        {
            var at = int.Parse((await Tool.ProbeAsync(await clip, "v:0", "packet=pos"))[frame], CultureInfo.InvariantCulture);
            return await Sources.WriteAsync((await File.ReadAllBytesAsync(await clip, Ct))[kept(at)], extension);
        }
    }

    private static string Video(double seconds, string size = "320x180") => Sources.Picture("25", seconds, size: size);

    private static string Tone(int seconds, int hertz = 440) => $"sine=f={hertz}:r=48000:d={seconds}";

    private static void DeclareAMinute(byte[] matroska) =>
        BinaryPrimitives.WriteDoubleBigEndian(
            matroska.AsSpan(matroska.AsSpan().IndexOf((ReadOnlySpan<byte>)[0x44, 0x89, 0x88]) + 3),
            60_000
        );
}
