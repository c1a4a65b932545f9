using System.Buffers.Binary;
using System.Globalization;
using VideoPlatform.Media.Live.Flv;

namespace Media.Tests.Live;

internal static class LiveSources
{
    /// <summary>Returns a file with a key frame every second, as broadcasters send it.</summary>
    /// <param name="more">Encoder options that replace the defaults.</param>
    public static Task<string> PushAsync(string rate, int seconds, params string[] more) =>
        Sources.MakeAsync(
            $"push-{rate}-{seconds}{string.Concat(more)}",
            "flv",
            [
                .. Sources.Inputs(Sources.Picture(rate, seconds), Sources.Sine(seconds)),
                .. "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g".Split(' '),
                rate,
                "-c:a",
                "aac",
                "-b:a",
                "96k",
                .. more,
            ]
        );

    /// <summary>Shows white and beeps in the first tenth of each second. Has a key frame every two seconds.</summary>
    public static Task<string> FlashingAsync(int seconds, params string[] sound) =>
        Sources.MakeAsync(
            $"push-flashing-{seconds}{string.Concat(sound)}",
            "flv",
            [
                .. Sources.Inputs(
                    $"color=0x202020:s=320x180:r=25:d={seconds},format=yuv420p,drawbox=w=iw:h=ih:c=white:t=fill:enable='lt(mod(t,1),0.1)'",
                    $"aevalsrc='if(lt(mod(t,1),0.1),0.8*sin(2*PI*1000*t),0)':s=48000:d={seconds}"
                ),
                .. "-c:v libx264 -preset ultrafast -g 50 -sc_threshold 0 -c:a aac".Split(' '),
                .. sound,
            ]
        );

    /// <summary>Changes the picture's size within one connection, by joining the tags of two files.</summary>
    public static async Task<string> ChangingAsync(int seconds, string size)
    {
        var before = await FlvFiles.ReadAsync(await PushAsync("25", seconds));
        var after = await FlvFiles.ReadAsync(await PushAsync("25", seconds, "-s", size));
        return await FlvFiles.WriteAsync("changing", before.Concat(after.Later(seconds * 1000)));
    }

    /// <summary>Returns a file whose pictures cannot be decoded, after half a second in which the broadcaster finds their size.</summary>
    public static async Task<string> UndecodableAsync(int seconds)
    {
        var tags = await FlvFiles.ReadAsync(await PushAsync("25", seconds));
        foreach (var tag in tags.Where(tag => tag is { Type: FlvTag.Picture, Milliseconds: >= 500, Body: [_, 1, ..] }))
        {
            const int Header = 5 + 4 + 1; // the tag's header, and the first unit's length and type
            tag.Body.AsSpan(Header).Clear();
        }

        return await FlvFiles.WriteAsync("undecodable", tags);
    }

    /// <summary>Returns HEVC in the tags of enhanced RTMP. They are made from an MP4, because ffmpeg 5.1 cannot write them.</summary>
    public static async Task<string> HevcAsync(int seconds)
    {
        const string Encode = "-c:v libx265 -preset ultrafast -x265-params keyint=25:bframes=0:log-level=none -tag:v hvc1";
        var path = await Sources.ClipAsync("push-hevc", "mp4", Sources.Picture("25", seconds), "", Encode);
        var mp4 = await File.ReadAllBytesAsync(path, Ct);
        var box = mp4.AsSpan().LastIndexOf("hvcC"u8) - 4;
        List<FlvTag> tags = [Tag(0, 0x90, box + 8, BinaryPrimitives.ReadInt32BigEndian(mp4.AsSpan(box)) - 8)];
        foreach (var (i, packet) in (await Tool.ProbeAsync(path, "v", "packet=size,pos,flags")).Select(row => row.Split(',')).Index())
        {
            var (size, at) = (int.Parse(packet[0], CultureInfo.InvariantCulture), int.Parse(packet[1], CultureInfo.InvariantCulture));
            tags.Add(Tag(i * 40, packet[2][0] == 'K' ? 0x93 : 0xA3, at, size));
        }

        return await FlvFiles.WriteAsync("hevc", tags);

        FlvTag Tag(int milliseconds, int kind, int at, int size) =>
            new(FlvTag.Picture, (uint)milliseconds, [(byte)kind, .. "hvc1"u8, .. mp4.AsSpan(at, size)]);
    }

    /// <summary>Returns noise at about 200 Mbit/s, which is more than is accepted.</summary>
    public static Task<string> TooFastAsync(int seconds) =>
        Sources.ClipAsync(
            $"too-fast-{seconds}",
            "flv",
            Sources.Picture("25", seconds, ",noise=alls=100:allf=t", "960x540"),
            "",
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 25 -qp 6"
        );
}
