using System.Diagnostics;
using System.Globalization;
using Bench.Quality;
using Testing;

namespace Bench.Lectures;

/// <summary>
/// Measures what lectures cost from POST to READY: ten minutes beside decoding them, and one minute also beside a peer's recipe and release
/// 1.0.0. The ratio is the highest of the times over their aims.
/// </summary>
internal static class LecturesBench
{
    private const string Release = "c18646c0";

    private static readonly string[] _settings =
    [
        "Access__OpenUpload=true",
        "quota__anonymousDailyLimit=0",
        "Encoding__Optimize=off",
        "Slides__NewUploads=false",
        "Worker__Slots=1",
        "Worker__Threads=1",
    ];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var lectures = await LectureClips.MakeAsync(session, ct);
        var minute = await Task.WhenAll(lectures.Select(each => LectureClips.LoopAsync(session, each, 1, ct)));
        var whole = session.Quick ? [] : await Task.WhenAll(lectures.Select(each => LectureClips.LoopAsync(session, each, 10, ct)));
        Lecture[] all = [.. minute, .. whole];
        var released = session.Quick ? null : await PublishReleasedAsync(session, minute, ct); // first, because its build can fail
        var ours = await PublishAsync(session, ".", [], all, ct);

        var worst = 0.0;
        foreach (var lecture in all)
        {
            var decoding = await FfmpegAsync(session, lecture, "-f null -", ct);
            Session.Print($"{Path.GetFileName(lecture.Path)}{(lecture.Aim is { } aim ? $" (aim {aim} for ten minutes)" : "")}");
            Print("decoding", decoding);
            Print("this version", ours[lecture]);
            if (released?.GetValueOrDefault(lecture) is { } old)
            {
                Print("1.0.0", old);
                Print("peer's recipe", await PeerAsync(session, lecture, ct));
            }
            worst =
                whole.Length == 0 || whole.Contains(lecture)
                    ? Math.Max(worst, ours[lecture].Seconds / decoding.Seconds / lecture.Aim ?? 0)
                    : 0;

            void Print(string side, Cost cost) =>
                Session.Print(
                    $"  {side, -14}{cost.Seconds, 7:0.0} s ={cost.Seconds / decoding.Seconds, 6:0.00} x decoding,"
                        + $"{cost.CpuSeconds, 7:0.0} s of CPU,{cost.Bytes / 1e6, 7:0.00} MB {cost.Renditions}"
                );
        }
        return worst;
    }

    private static async Task<Dictionary<Lecture, Cost>> PublishReleasedAsync(Session session, Lecture[] lectures, CancellationToken ct)
    {
        const string Unpack = """[[ -e $2/run ]] || git archive "$1" | tar -x -C "$2" """;
        var tree = Directory.CreateDirectory(Path.Combine(QualityClips.Cache, Release)).FullName;
        await Tool.RunAsync(".", ["bash", "-o", "pipefail", "-c", Unpack, "unpack", Release, tree], ct);
        string[] environment =
        [
            $"ArtifactsPath={tree}/artifacts",
            $"DOTNET_ROOT={Repository.Dotnet10}",
            $"PATH={Repository.Dotnet10}:{Environment.GetEnvironmentVariable("PATH")}",
        ];
        return await PublishAsync(session, tree, environment, lectures, ct);
    }

    private static async Task<Dictionary<Lecture, Cost>> PublishAsync(
        Session session,
        string tree,
        string[] environment,
        Lecture[] lectures,
        CancellationToken ct
    )
    {
        string[] options = ["--minimal", "--Replicas:processing-worker=2"];
        await using var platform = await RunScript.StartAsync(session, tree, [.. _settings, .. environment], options, ct);
        using HttpClient http = new() { BaseAddress = platform.Gateway };
        Dictionary<Lecture, Cost> costs = [];
        foreach (var lecture in lectures.Prepend(lectures[0])) // the first run compiles code and fills caches
        {
            await ProcessTimes.WaitUntilQuietAsync(ct);
            var (cpu, started) = (ProcessTimes.MachineSeconds(), Stopwatch.GetTimestamp());
            var video = await Platform.UploadAsync(http, lecture.Path, idempotencyKey: null, ct);
            var seconds = Stopwatch.GetElapsedTime(started, await StatusClient.ReadyAsync(platform.Gateway, video, ct)).TotalSeconds;
            cpu = ProcessTimes.MachineSeconds() - cpu;
            var (bytes, names) = await RenditionsAsync(http, new(platform.Gateway, $"/stream/{video}/manifest"), ct);
            costs[lecture] = new(seconds, cpu, bytes, names);
        }
        return costs;
    }

    /// <summary>Returns the bytes of the video renditions, and their names.</summary>
    private static async Task<(long Bytes, string Names)> RenditionsAsync(HttpClient http, Uri manifest, CancellationToken ct)
    {
        var (playlists, bytes) = (await EntriesAsync(manifest), 0L);
        foreach (var playlist in playlists)
        {
            foreach (var segment in await EntriesAsync(playlist))
            {
                bytes += (await http.GetByteArrayAsync(segment, ct)).Length;
            }
        }
        return (bytes, string.Join(' ', playlists.Select(each => each.Segments[^1])));

        async Task<List<Uri>> EntriesAsync(Uri playlist) =>
            [
                .. (await http.GetStringAsync(playlist, ct))
                    .Split('\n')
                    .Where(line => line is [not '#', ..])
                    .Select(line => new Uri(playlist, line)),
            ];
    }

    /// <summary>Encodes the sizes of our whole ladder in one ffmpeg.</summary>
    private static async Task<Cost> PeerAsync(Session session, Lecture lecture, CancellationToken ct)
    {
        string[] probe =
        [
            .. "ffprobe -v error -select_streams v -show_entries stream=height -of default=nw=1:nk=1".Split(' '),
            lecture.Path,
        ];
        var height = int.Parse(await Tool.RunAsync(session.Scratch, probe, ct), CultureInfo.InvariantCulture);
        var sizes = VideoPlatform.Media.LadderRung.Default.Select(rung => rung.ShortSide).Where(size => size <= height).ToList();
        var outputs = sizes.Select(size => $"-an -vf scale=-2:{size} {ClipCurves.PeerRecipe} -threads 0 peer-{size}.mp4");
        var cost = await FfmpegAsync(session, lecture, $"{string.Join(' ', outputs)} -vn -c:a aac peer.m4a", ct);
        return cost with { Bytes = sizes.Sum(size => new FileInfo(Path.Combine(session.Scratch, $"peer-{size}.mp4")).Length) };
    }

    private static async Task<Cost> FfmpegAsync(Session session, Lecture lecture, string outputs, CancellationToken ct)
    {
        var (cpu, started) = (ProcessTimes.MachineSeconds(), Stopwatch.GetTimestamp());
        await Tool.RunAsync(session.Scratch, ["ffmpeg", "-nostdin", "-y", "-v", "error", "-i", lecture.Path, .. outputs.Split(' ')], ct);
        return new(Stopwatch.GetElapsedTime(started).TotalSeconds, ProcessTimes.MachineSeconds() - cpu);
    }

    /// <param name="CpuSeconds">Of the whole machine.</param>
    /// <param name="Bytes">Of the video renditions.</param>
    private sealed record Cost(double Seconds, double CpuSeconds, long Bytes = 0, string Renditions = "");
}
