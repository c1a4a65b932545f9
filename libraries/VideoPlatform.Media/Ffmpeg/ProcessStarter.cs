using System.ComponentModel;
using System.Diagnostics;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// Starts each child process from a thread that lives as long as the child. The kernel sends a parent-death signal when the <em>thread</em>
/// that forked ends (prctl(2), PR_SET_PDEATHSIG), so children started from the thread pool would die with an idle pool thread. Disposing
/// ends every child that still runs.
/// </summary>
internal sealed class ProcessStarter : IDisposable
{
    private const int StackBytes = 512 << 10;

    private readonly CancellationTokenSource _disposed = new();

    /// <param name="confinement">Applies from the process's first instruction.</param>
    public Task<Process> StartAsync(ProcessStartInfo start, Confinement? confinement)
    {
        var started = new TaskCompletionSource<Process>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() => Run(start, confinement, started), StackBytes) { IsBackground = true, Name = "ffmpeg-starter" }.Start();
        return started.Task;
    }

    public void Dispose() => _disposed.Cancel();

    private void Run(ProcessStartInfo start, Confinement? confinement, TaskCompletionSource<Process> started)
    {
        int id;
        try
        {
            if (confinement is not null && HostSystem.IsLinux)
            {
                Landlock.ConfineThread(confinement);
            }
            var process = Process.Start(start)!;
            id = process.Id; // the caller can dispose the process at any time
            started.SetResult(process);
        }
        catch (Exception failure)
        {
            started.SetException(failure);
            return;
        }

        try
        {
            using var process = Process.GetProcessById(id);
            process.WaitForExitAsync(_disposed.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            process.Kill(); // not every system has a parent-death signal
        }
        catch (Exception failure) when (failure is ArgumentException or InvalidOperationException or Win32Exception)
        {
            // The process has ended, or ends now with this thread.
        }
    }
}
