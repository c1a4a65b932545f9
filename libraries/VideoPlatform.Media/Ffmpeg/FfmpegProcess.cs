using System.Diagnostics;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// Supervises one process: drains its output, and kills it when it stalls, takes too long or is cancelled, with a bounded wait.
/// </summary>
internal sealed class FfmpegProcess(Process process, FfmpegCommand command, TimeProvider time)
{
    private const int StderrTailChars = 8 * 1024;
    private static readonly TimeSpan _killWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan _watchPeriod = TimeSpan.FromSeconds(1);

    private readonly ChildProcess _child = new(process, StderrTailChars);
    private long _lastActivity = time.GetTimestamp();

    /// <returns>The end of the process's standard error.</returns>
    /// <exception cref="MediaFailureException">The process failed, stalled or took too long.</exception>
    /// <exception cref="OperationCanceledException">The caller cancelled, and the process was killed.</exception>
    public async Task<string> RunAsync(CancellationToken ct)
    {
        using var done = new CancellationTokenSource();
        var output = DrainOutputAsync();
        var watch = WatchAsync(done.Token, ct);
        try
        {
            var ended = Task.WhenAll(output, _child.ExitAsync(CancellationToken.None));
            await Task.WhenAny(ended, watch);
            if (!ended.IsCompleted)
            {
                ct.ThrowIfCancellationRequested();
                throw new MediaFailureException(new MediaFailure(FailureCategory.Timeout, await watch, Tail()));
            }
            await ended;
            var (code, messages) = (process.ExitCode, Tail());
            return FfmpegFailures.HasFailed(code, messages)
                ? throw new MediaFailureException(FfmpegFailures.Classify(code, messages))
                : messages;
        }
        finally
        {
            await done.CancelAsync();
            await _child.KillAsync(_killWait, time);
        }
    }

    private async Task DrainOutputAsync()
    {
        try
        {
            while (await process.StandardOutput.ReadLineAsync(CancellationToken.None) is { } line)
            {
                if (command.OnLine(line))
                {
                    Volatile.Write(ref _lastActivity, time.GetTimestamp());
                }
            }
        }
        catch
        {
            // Nothing drains the pipe any more, so the process must end.
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    /// <returns>Why the process must be killed, or an empty string if it has ended or was cancelled.</returns>
    private async Task<string> WatchAsync(CancellationToken done, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        using var either = CancellationTokenSource.CreateLinkedTokenSource(done, ct);
        using var timer = new PeriodicTimer(_watchPeriod, time);
        try
        {
            while (await timer.WaitForNextTickAsync(either.Token))
            {
                if (time.GetElapsedTime(Volatile.Read(ref _lastActivity)) > command.StallTimeout)
                {
                    return $"The media process made no progress for {command.StallTimeout.TotalSeconds:0} s.";
                }
                if (time.GetElapsedTime(started) > command.TotalTimeout)
                {
                    return $"The media process exceeded its time limit of {command.TotalTimeout.TotalSeconds:0} s.";
                }
            }
        }
        catch (OperationCanceledException)
        {
            // Ended or cancelled: the caller knows which.
        }
        return "";
    }

    /// <summary>Returns the end of the messages, without paths of this machine.</summary>
    private string Tail()
    {
        var text = _child.Messages;
        if (text.Length > StderrTailChars)
        {
            text = text[^StderrTailChars..];
        }
        if (command.SourcePath is { } source)
        {
            text = text.Replace(source, "source");
        }
        return text.Replace(command.WorkDir, ".").Trim();
    }
}
