using System.Diagnostics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using VideoPlatform.Portability;

namespace VideoPlatform.Data;

/// <summary>
/// For tests only: kills, stops, delays or fails this process at a named point. Does nothing outside Development or without
/// <c>FaultPoints:Directory</c>. A file with the point's name arms it once, for one process. Its text is <c>kill</c>, <c>stop</c>
/// (SIGSTOP), <c>fail</c> or <c>delay SECONDS</c>. After use it is renamed to <c>POINT.PID.hit</c>.
/// </summary>
public sealed partial class FaultPoints(
    IConfiguration configuration,
    IHostEnvironment environment,
    TimeProvider time,
    ILogger<FaultPoints> logger
)
{
    private readonly string? _directory = environment.IsDevelopment() ? configuration["FaultPoints:Directory"] : null;

    /// <summary>Passes the point. Returns immediately unless a test has armed it.</summary>
    /// <exception cref="IOException">The armed text is <c>fail</c>.</exception>
    public ValueTask PassAsync(FaultPoint point, CancellationToken ct) => PassAsync(point.ToString(), ct);

    /// <summary>Passes the point for one item. Armed by a file named <c>POINT.OF</c>.</summary>
    public ValueTask PassAsync(FaultPoint point, string of, CancellationToken ct) =>
        _directory is null ? default : PassAsync($"{point}.{of}", ct);

    private async ValueTask PassAsync(string point, CancellationToken ct)
    {
        if (_directory is null || Take(point) is not { } action)
        {
            return;
        }

        Log.FaultTaken(logger, point, action);
        switch (action.Split(' '))
        {
            case ["kill"]:
                Process.GetCurrentProcess().Kill();
                break;
            case ["stop"] when ProcessControl.TrySuspend():
                break;
            case ["delay", var seconds]:
                await Task.Delay(TimeSpan.FromSeconds(double.Parse(seconds)), time, ct);
                break;
            default:
                throw new IOException($"Fault point {point}: {action}");
        }
    }

    private string? Take(string point)
    {
        var armed = Path.Combine(_directory!, point);
        if (!File.Exists(armed))
        {
            return null;
        }

        var taken = $"{armed}.{Environment.ProcessId}.hit";
        try
        {
            File.Move(armed, taken); // atomic: one process wins
        }
        catch (IOException)
        {
            return null;
        }

        return File.ReadAllText(taken).Trim();
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Fault point {Point}: {Action}")]
        public static partial void FaultTaken(ILogger logger, string point, string action);
    }
}
