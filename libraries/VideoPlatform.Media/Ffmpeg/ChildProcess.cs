using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// A started process. Its standard error is drained continuously, because a full pipe would block it, and the end of the messages is kept.
/// </summary>
internal sealed class ChildProcess
{
    private readonly Process _process;
    private readonly int _messageChars;
    private readonly StringBuilder _messages = new();
    private readonly Task _draining;

    /// <param name="messageChars">Number of characters to keep at least.</param>
    public ChildProcess(Process process, int messageChars)
    {
        (_process, _messageChars) = (process, messageChars);
        _draining = DrainAsync();
    }

    public string Messages
    {
        get
        {
            lock (_messages)
            {
                return _messages.ToString();
            }
        }
    }

    /// <summary>Waits until the process has ended and all its messages are read.</summary>
    public async Task<int> ExitAsync(CancellationToken ct)
    {
        await _process.WaitForExitAsync(ct);
        await _draining.WaitAsync(ct);
        return _process.ExitCode;
    }

    /// <summary>Kills the process and its children if it still runs, and waits for its end.</summary>
    public async Task KillAsync(TimeSpan timeout, TimeProvider time)
    {
        try
        {
            if (!_process.HasExited)
            {
                _process.Kill(entireProcessTree: true);
            }
            using var bound = new CancellationTokenSource(timeout, time);
            await ExitAsync(bound.Token);
        }
        catch (Exception failure) when (failure is OperationCanceledException or InvalidOperationException or Win32Exception)
        {
            // It has already ended, or hangs in the kernel. The parent-death signal and the leases handle that.
        }
    }

    private async Task DrainAsync()
    {
        var buffer = new char[1024];
        try
        {
            int read;
            while ((read = await _process.StandardError.ReadAsync(buffer, CancellationToken.None)) > 0)
            {
                lock (_messages)
                {
                    _messages.Append(buffer, 0, read);
                    if (_messages.Length > 2 * _messageChars)
                    {
                        _messages.Remove(0, _messages.Length - _messageChars);
                    }
                }
            }
        }
        catch (Exception failure) when (failure is IOException or ObjectDisposedException)
        {
            // Disposed while the process hung.
        }
    }
}
