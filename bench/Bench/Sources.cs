using System.Globalization;

namespace Bench;

public static class Sources
{
    /// <summary>The name of the short clip that the video repeats.</summary>
    public const string Piece = "piece.mp4";

    private const double PieceSeconds = 6;

    /// <summary>
    /// Creates a video with a moving test picture, film-like noise and a tone, at 30 frames per second. Repeats a short encoded clip,
    /// because creating the video must not take longer than measuring.
    /// </summary>
    /// <param name="noise">0 to 100. More noise makes the encoders' output larger.</param>
    public static async Task<string> VideoAsync(
        Session session,
        string size,
        double seconds,
        int noise,
        CancellationToken ct,
        string bitrate = "12M"
    )
    {
        var name = $"source-{bitrate}-{Text(seconds)}.mp4";
        var quiet = "ffmpeg -nostdin -y -v error".Split(' ');
        await Tool.RunAsync(
            session.Scratch,
            [
                .. quiet,
                "-f",
                "lavfi",
                "-i",
                $"testsrc2=s={size}:r=30:d={Text(PieceSeconds)},noise=alls={noise}:allf=t",
                .. "-c:v libx264 -preset ultrafast -b:v".Split(' '),
                bitrate,
                "-g",
                "60",
                "-pix_fmt",
                "yuv420p",
                Piece,
            ],
            ct
        );
        await Tool.RunAsync(
            session.Scratch,
            [
                .. quiet,
                "-stream_loop",
                "-1",
                "-i",
                Piece,
                "-f",
                "lavfi",
                "-i",
                $"sine=r=48000:d={Text(seconds)}",
                .. "-map 0:v -map 1:a -c:v copy -c:a aac -t".Split(' '),
                Text(seconds),
                name,
            ],
            ct
        );
        var path = Path.Combine(session.Scratch, name);
        Session.Print($"source: {Text(seconds)} s, {size}, 30 frames/s, {new FileInfo(path).Length / 1e6:0.0} MB");
        return path;
    }

    private static string Text(double value) => value.ToString("0.###", CultureInfo.InvariantCulture);
}
