using System.Diagnostics;
using Testing;

namespace Bench;

/// <summary>Compares vp with curl for one large file through the gateway, each from the start of its process to the end.</summary>
internal static class CliBench
{
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var bytes = session.Quick ? 64L << 20 : 2L << 30;
        var small = await UploadBench.FileAsync(session, "small.mp4", 32 << 20, ct);
        var large = await UploadBench.FileAsync(session, "large.mp4", bytes, ct);
        var platform = await session.StartAsync(new(UploadSettings: PlatformOptions.Unlimited), ct);
        await platform.StopWorkersAsync(ct);
        var key = (await platform.AccountAsync(ct)).ApiKey;
        var tool = Path.Combine(Path.GetDirectoryName(Repository.ProgramOf("VideoPlatform.Cli"))!, "vp.dll");
        string[] Vp(string file) =>
            ["env", $"VIDEOPLATFORM_URL={platform.Gateway}", $"VIDEOPLATFORM_API_KEY={key}", "dotnet", tool, "upload", "--again", file];
        string[] Curl(string file) =>
            ["curl", "-fsS", "-H", $"X-API-Key: {key}", "-F", $"video=@{file}", $"{platform.Gateway}api/v1/videos/upload"];

        await MeasureAsync(session, Vp(small), ct);
        await MeasureAsync(session, Curl(small), ct);
        List<double> ratios = [];
        for (var round = 0; round < (session.Quick ? 1 : 3); round++)
        {
            var seen = new (double Seconds, long PeakBytes)[2];
            foreach (var (side, command) in Session.InTurn(round, new[] { Vp(large), Curl(large) }.Index()))
            {
                seen[side] = await MeasureAsync(session, command, ct);
            }

            ratios.Add(seen[1].Seconds / seen[0].Seconds);
            Session.Print($"{bytes >> 20} MiB: vp {seen[0].Seconds:0.0} s in {seen[0].PeakBytes / 1e6:0} MB, curl {seen[1].Seconds:0.0} s");
        }

        return new Figures(ratios).Median;
    }

    /// <summary>Only its parent learns the peak memory of a process that has ended, and .NET does not pass it on.</summary>
    private static async Task<(double Seconds, long PeakBytes)> MeasureAsync(Session session, string[] command, CancellationToken ct)
    {
        const string Parent = """
            import resource, subprocess, sys
            subprocess.run(sys.argv[1:], stdout=sys.stderr, check=True)
            print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
            """;
        var started = Stopwatch.GetTimestamp();
        var kibibytes = await Tool.RunAsync(session.Scratch, ["python3", "-c", Parent, .. command], ct);
        return (Stopwatch.GetElapsedTime(started).TotalSeconds, 1024 * long.Parse(kibibytes));
    }
}
