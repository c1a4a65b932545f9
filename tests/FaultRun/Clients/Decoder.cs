namespace FaultRun.Clients;

internal static class Decoder
{
    /// <param name="file">One track: its init segment and its segments.</param>
    /// <param name="readsNumbers">Whether to read the number that each frame of a <see cref="Clip"/> shows.</param>
    public static async Task<Decoded> DecodeAsync(string video, string file, bool readsNumbers)
    {
        var (_, output, errors) = await Command.TryAsync([
            .. "ffprobe -v error -count_frames -show_entries stream=codec_type,nb_read_frames -of csv=p=0".Split(' '),
            file,
        ]);
        var fields = output.Split(',');
        var frames = int.TryParse(fields.ElementAtOrDefault(1), out var count) ? count : 0;
        return new(video, fields[0] == "audio", frames, errors, readsNumbers && fields[0] == "video" ? await NumbersAsync(file) : null);
    }

    private static async Task<string> NumbersAsync(string file)
    {
        var bars = $"{file}.gray";
        await Command.RunAsync([
            .. "ffmpeg -nostdin -v error -i".Split(' '),
            file,
            .. $"-vf crop=iw:8:0:0,scale={Clip.NumberBits}:1:flags=area,format=gray -fps_mode passthrough -f rawvideo".Split(' '),
            bars,
        ]);
        var frames = (await File.ReadAllBytesAsync(bars)).Chunk(Clip.NumberBits);
        return string.Join(' ', frames.Select(frame => frame.Select((luma, bit) => luma > 127 ? 1 << bit : 0).Sum()));
    }
}
