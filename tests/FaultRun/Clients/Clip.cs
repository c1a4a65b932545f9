namespace FaultRun.Clients;

/// <summary>A source with small frames, so that processor time goes to recovery and not to encoding.</summary>
/// <param name="FirstFrame">Each frame shows its number in binary, as bars at its top. Clips of different lengths share none.</param>
internal sealed record Clip(string Path, byte[] Bytes, int FirstFrame, int Frames)
{
    public const int FramesPerSecond = 10;
    public const int NumberBits = 16;

    /// <param name="kilobitsPerSecond">Reached with filler data, which spreads the frames over all parts of an upload.</param>
    /// <param name="lines">360 give two renditions.</param>
    public static async Task<Clip> CreateAsync(string folder, int seconds, int kilobitsPerSecond, int lines = 90)
    {
        var path = System.IO.Path.Combine(folder, $"{seconds}-{kilobitsPerSecond}.mp4");
        var first = seconds * 1000;
        var bars =
            $"scale={NumberBits}:2,geq=lum='16+219*mod(floor((N+{first})/pow(2,X)),2)':cb=128:cr=128:i=n,scale=160:16:flags=neighbor";
        await Command.RunAsync([
            .. $"ffmpeg -nostdin -v error -f lavfi -i testsrc2=s=160x90:r={FramesPerSecond} -f lavfi -i sine=r=48000".Split(' '),
            .. $"-vf split[image][copy];[copy]{bars}[bars];[image][bars]overlay,scale=-2:{lines}:flags=neighbor".Split(' '),
            .. $"-t {seconds} -c:a aac -c:v libx264 -preset ultrafast -g {FramesPerSecond} -x264-params filler=1".Split(' '),
            .. $"-b:v {kilobitsPerSecond}k -maxrate {kilobitsPerSecond}k -bufsize {kilobitsPerSecond}k".Split(' '),
            path,
        ]);
        return new(path, await File.ReadAllBytesAsync(path), first, seconds * FramesPerSecond);
    }
}
