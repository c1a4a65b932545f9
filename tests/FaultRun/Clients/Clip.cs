namespace FaultRun.Clients;

/// <summary>A source with small frames, so that processor time goes to recovery and not to encoding.</summary>
internal sealed record Clip(string Path, byte[] Bytes, int Frames)
{
    private const int FramesPerSecond = 10;

    /// <param name="kilobitsPerSecond">Reached with filler data, which spreads the frames over all parts of an upload.</param>
    public static async Task<Clip> CreateAsync(string folder, int seconds, int kilobitsPerSecond)
    {
        var path = System.IO.Path.Combine(folder, $"{seconds}-{kilobitsPerSecond}.mp4");
        await Command.RunAsync([
            .. $"ffmpeg -nostdin -v error -f lavfi -i testsrc2=s=160x90:r={FramesPerSecond} -f lavfi -i sine=r=48000".Split(' '),
            .. $"-t {seconds} -c:a aac -c:v libx264 -preset ultrafast -g {FramesPerSecond} -x264-params filler=1".Split(' '),
            .. $"-b:v {kilobitsPerSecond}k -maxrate {kilobitsPerSecond}k -bufsize {kilobitsPerSecond}k".Split(' '),
            path,
        ]);
        return new(path, await File.ReadAllBytesAsync(path), seconds * FramesPerSecond);
    }
}
