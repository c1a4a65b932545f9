using System.Globalization;
using System.Runtime.InteropServices;
using Bench;
using Bench.Latency;
using Bench.Lectures;
using Bench.Quality;

// ./bench/run NAME [--quick] runs one benchmark and prints its figures. The last line is NAME RATIO.
Dictionary<string, Func<Session, CancellationToken, Task<double>>> benches = new(StringComparer.Ordinal)
{
    ["transcode"] = TranscodeBench.RunAsync,
    ["lectures"] = LecturesBench.RunAsync,
    ["first-frame"] = FirstFrameBench.RunAsync,
    ["recording"] = RecordingBench.RunAsync,
    ["seek"] = SeekBench.RunAsync,
    ["segments"] = SegmentsBench.RunAsync,
    ["private"] = PrivateBench.RunAsync,
    ["live"] = LiveBench.RunAsync,
    ["latency"] = LatencyBench.RunAsync,
    ["upload"] = UploadBench.RunAsync,
    ["cli"] = CliBench.RunAsync,
    ["status"] = StatusBench.RunAsync,
    ["search"] = SearchBench.RunAsync,
    ["transcripts"] = TranscriptsBench.RunAsync,
    ["members"] = MembersBench.RunAsync,
    ["retention"] = RetentionBench.RunAsync,
    ["start"] = PlatformStartBench.RunAsync,
    ["attack"] = AttackBench.RunAsync,
    ["idle"] = IdleBench.RunAsync,
    ["large"] = LargeBench.RunAsync,
    ["crowd"] = CrowdBench.RunAsync,
    ["scale"] = ScaleBench.RunAsync,
    ["quality"] = QualityBench.RunAsync,
    ["copy"] = CopyBench.RunAsync,
    ["edit"] = EditBench.RunAsync,
    ["costs"] = CostsBench.RunAsync,
};
if (args is not [var name, ..] || !benches.TryGetValue(name, out var bench))
{
    await Console.Error.WriteLineAsync($"Usage: ./bench/run NAME [--quick]. NAME is one of: {string.Join(", ", benches.Keys)}");
    return 2;
}

// Ctrl-C, SIGTERM and the timeout cancel the benchmark. Disposing the session ends every process. A second signal ends this one
// immediately.
using CancellationTokenSource stop = new(TimeSpan.FromMinutes(40));
void Stop(PosixSignalContext signal)
{
    signal.Cancel = !stop.IsCancellationRequested;
    stop.Cancel();
}

using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
try
{
    await using Session session = new(quick: args.Contains("--quick", StringComparer.Ordinal));
    var ratio = await bench(session, stop.Token);
    await session.DisposeAsync(); // so that the ratio is the last line
    Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{name} {ratio:0.00}"));
    return 0;
}
catch (OperationCanceledException) when (stop.IsCancellationRequested)
{
    await Console.Error.WriteLineAsync("Stopped.");
    return 130;
}
catch (Exception exception)
{
    // Caught so that the session is disposed.
    await Console.Error.WriteLineAsync(exception.ToString());
    return 1;
}
