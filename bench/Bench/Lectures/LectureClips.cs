using Bench.Quality;

namespace Bench.Lectures;

/// <param name="Aim">For the time to READY over the time to decode it.</param>
internal sealed record Lecture(string Name, string Path, double Seconds, double? Aim);

/// <summary>Makes a minute of each kind of lecture. A slide stays for 15 s, and a pointer moves during the first two.</summary>
internal static class LectureClips
{
    private const string Obs = "-c:v libx264 -preset veryfast -crf 18 -g 250 -c:a aac";
    private const string Browser = "-c:v libvpx -deadline realtime -cpu-used 8 -b:v 2500k -g 100 -c:a libopus";

    private static readonly (string File, double? Aim)[] _kinds = [("slides.mp4", 2.5), ("slides-and-camera.mp4", 3), ("slides.webm", 7)];

    /// <summary>Takes those minutes from the folder <c>LECTURE_CLIPS</c> instead, if that is set.</summary>
    public static async Task<List<Lecture>> MakeAsync(Session session, CancellationToken ct)
    {
        var folder = Environment.GetEnvironmentVariable("LECTURE_CLIPS") ?? await DrawAsync(session, ct);
        Lecture screen = new("screen", Path.GetFullPath(await QualityClips.FetchAsync("screen", ct)), 8.3, null);
        return [.. _kinds.Select(kind => new Lecture(kind.File, Path.GetFullPath(Path.Combine(folder, kind.File)), 60, kind.Aim)), screen];
    }

    /// <summary>Returns the path of the minute that a browser has recorded.</summary>
    public static async Task<string> BrowserMinuteAsync(Session session, CancellationToken ct) =>
        Path.GetFullPath(
            _kinds[2].File,
            Path.GetFullPath(Environment.GetEnvironmentVariable("LECTURE_CLIPS") ?? await DrawAsync(session, ct))
        );

    /// <summary>Repeats a whole lecture without encoding it. A cut among B-frames would leave a gap, and so prevent a copy.</summary>
    public static async Task<Lecture> LoopAsync(Session session, Lecture lecture, int minutes, CancellationToken ct)
    {
        var path = Path.Combine(session.Scratch, $"{minutes}-{lecture.Name}{(Path.HasExtension(lecture.Name) ? "" : ".mp4")}");
        var loops = $"{Math.Round(60 * minutes / lecture.Seconds) - 1}";
        await Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, "-stream_loop", loops, "-i", lecture.Path, "-c", "copy", path], ct);
        return lecture with { Path = path };
    }

    private static async Task<string> DrawAsync(Session session, CancellationToken ct)
    {
        var lines = Enumerable
            .Range(0, 8)
            .Select(line =>
                $"drawtext=text='Step %{{eif\\:8*n+{line}\\:d}} moves sodium and potassium across the membrane':"
                + $"x=120+40*mod(n+{line}\\,3):y={260 + (80 * line)}:fontsize=38"
            );
        var slides =
            "color=white:s=1920x1080:r=1/15:d=60,drawbox=h=200:c=navy:t=fill,"
            + $"drawtext=text='Transport %{{n}}':x=120:y=70:fontsize=72:fontcolor=white,{string.Join(',', lines)},format=yuv420p,fps=30[s];"
            + "color=red:s=16x16:r=30[p];[s][p]overlay=x='200+300*min(mod(t,15),2)':y=400:shortest=1";
        string[] sound = ["-f", "lavfi", "-i", "sine=220,tremolo=4"];
        string[] camera = ["-stream_loop", "-1", "-an", "-i", Path.GetFullPath(await QualityClips.FetchAsync("film", ct))];
        var corner = $"{slides}[t];[1]scale=320:180,fps=30[c];[t][c]overlay=1580:880";
        await RunAsync([.. sound, "-filter_complex", slides], Obs, _kinds[0].File);
        await RunAsync([.. sound, .. camera, "-filter_complex", corner], Obs, _kinds[1].File);
        await RunAsync(["-i", _kinds[0].File], Browser, _kinds[2].File);
        return session.Scratch;

        Task RunAsync(string[] inputs, string recorder, string file) =>
            Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, .. inputs, "-t", "60", .. recorder.Split(' '), file], ct);
    }
}
