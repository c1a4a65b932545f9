using System.Diagnostics;

namespace Bench.Latency;

/// <summary>A broadcaster whose frames show when they were made: the low 32 bits of Unix milliseconds, as columns.</summary>
internal static class ClockedSource
{
    private const int Bits = 32;
    private const int Rate = 30;

    /// <summary>Sends the same encoded frames to all addresses, until it is cancelled.</summary>
    public static async Task PushAsync(IEnumerable<string> urls, CancellationToken ct)
    {
        var arguments =
            $"-v error -f rawvideo -pix_fmt gray -s {Bits}x1 -r {Rate} -probesize 32 -i pipe:0 -f lavfi -i sine=r=48000 -map 0 -map 1"
            + " -vf scale=640:360:flags=neighbor:out_range=tv,setsar=1,format=yuv420p"
            + $" -c:v libx264 -preset veryfast -tune zerolatency -g {2 * Rate}"
            + " -sc_threshold 0 -c:a aac -flags +global_header"
            + $" -f tee {string.Join('|', urls.Select(url => $"[f=flv:flush_packets=1]{url}"))}";
        using var ffmpeg = Process.Start(new ProcessStartInfo("ffmpeg", arguments.Split(' ')) { RedirectStandardInput = true })!;
        try
        {
            var (time, began) = (TimeProvider.System, TimeProvider.System.GetUtcNow());
            for (var frame = 0; ; frame++)
            {
                var due = began.AddSeconds((double)frame / Rate);
                await Task.Delay(TimeSpan.FromTicks(Math.Max(0, (due - time.GetUtcNow()).Ticks)), time, ct);
                byte[] columns =
                [
                    .. Enumerable.Range(1, Bits).Select(i => (byte)(((due.ToUnixTimeMilliseconds() >> (Bits - i)) & 1) * 255)),
                ];
                await ffmpeg.StandardInput.BaseStream.WriteAsync(columns, ct);
            }
        }
        finally
        {
            ffmpeg.Kill();
        }
    }
}
