using System.Runtime.InteropServices;

namespace VideoPlatform.Portability;

/// <summary>Controls processes in the ways that .NET lacks. Signals have other numbers on macOS, and Windows has none.</summary>
public static class ProcessControl
{
    private const string MaxOomScore = "1000";

    private static int UserSignal => OperatingSystem.IsLinux() ? 10 : 30; // SIGUSR1

    private static int StopSignal => OperatingSystem.IsLinux() ? 19 : 17; // SIGSTOP

    /// <summary>Handles SIGUSR1, which otherwise ends the process, until the result is disposed.</summary>
    /// <returns><see langword="null"/> if the system has no signals.</returns>
    public static IDisposable? OnUserSignal(Action received) =>
        HostSystem.IsUnix ? PosixSignalRegistration.Create((PosixSignal)UserSignal, context =>
            {
                context.Cancel = true;
                received();
            }) : null;

    public static bool TrySendUserSignal(int process) => TrySend(process, UserSignal);

    /// <summary>Stops this process until it receives SIGCONT.</summary>
    public static bool TrySuspend() => TrySend(Environment.ProcessId, StopSignal);

    /// <summary>Asks Linux to kill a process first when memory runs out.</summary>
    public static void MakeExpendable(int process)
    {
        try
        {
            if (HostSystem.IsLinux)
            {
                File.WriteAllText($"/proc/{process}/oom_score_adj", MaxOomScore);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The process has already ended.
        }
    }

    /// <summary>IDs below 1 would address whole groups of processes.</summary>
    private static bool TrySend(int process, int signal) => HostSystem.IsUnix && process > 0 && Libc.Kill(process, signal) == 0;
}
