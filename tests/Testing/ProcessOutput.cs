using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Channels;

namespace Testing;

/// <summary>Reads a process's redirected output and errors to their end, so that it never waits for a full pipe.</summary>
public sealed class ProcessOutput
{
    private readonly Channel<string> _lines = Channel.CreateBounded<string>(
        new BoundedChannelOptions(1000) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    public ProcessOutput(Process process) => _ = ReadAsync(process.StandardOutput, process.StandardError);

    /// <summary>Waits for the next line that matches. A failure shows the lines that did not.</summary>
    public async Task<Match> MatchAsync(string pattern, TimeSpan within)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        deadline.CancelAfter(within);
        StringBuilder others = new();
        try
        {
            await foreach (var line in _lines.Reader.ReadAllAsync(deadline.Token))
            {
                if (Regex.Match(line, pattern, RegexOptions.ExplicitCapture, within) is { Success: true } match)
                {
                    return match;
                }

                others.AppendLine(line);
            }
        }
        catch (OperationCanceledException timeout) when (!Ct.IsCancellationRequested)
        {
            throw new TimeoutException($"The process did not print '{pattern}' within {within.TotalSeconds:0} s:\n{others}", timeout);
        }

        throw new InvalidOperationException($"The process ended without printing '{pattern}':\n{others}");
    }

    private async Task ReadAsync(StreamReader output, StreamReader errors)
    {
        await Task.WhenAll(CopyAsync(output), CopyAsync(errors));
        _lines.Writer.Complete();
    }

    private async Task CopyAsync(StreamReader reader)
    {
        while (await reader.ReadLineAsync(CancellationToken.None) is { } line)
        {
            _lines.Writer.TryWrite(line);
        }
    }
}
