using System.Diagnostics;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>
/// Gives threads real-time priority, as RealtimeKit does for audio on a desktop. Otherwise sound is lost whenever both cores are in use.
/// Without the right to do so, as for most users but root, nothing changes.
/// </summary>
internal static class RealTime
{
    /// <param name="names">A regular expression that selects among the processes' threads.</param>
    public static async Task GrantAsync(IEnumerable<int> pids, string names = ".")
    {
        var threads = string.Join(' ', pids.Select(pid => $"/proc/{pid}/task/*/comm"));
        var script = $"grep -lsE '{names}' {threads} | cut -d/ -f5 | xargs -rn1 chrt -rp 5 2>/dev/null";
        using var chrt = Process.Start("bash", ["-c", script]);
        await chrt.WaitForExitAsync(Ct);
    }
}
