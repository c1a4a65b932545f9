using System.Diagnostics;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>A running ffmpeg between pipes. Disposing kills it, with a bounded wait.</summary>
internal sealed class FfmpegPipe(Process process, FfmpegPipeCommand command, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan _killWait = TimeSpan.FromSeconds(5);

    private readonly ChildProcess _child = new(process, messageChars: 2 * 1024);

    public Stream Input => process.StandardInput.BaseStream;

    public Stream Output => process.StandardOutput.BaseStream;

    /// <returns>The exit code, and the end of the messages without secrets.</returns>
    public async Task<(int Code, string Messages)> ExitAsync(CancellationToken ct)
    {
        var code = await _child.ExitAsync(ct);
        var messages = _child.Messages.Trim();
        return (code, command.Secret is { } secret ? messages.Replace(secret, "the input") : messages);
    }

    public Task KillAsync() => _child.KillAsync(_killWait, time);

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        process.Dispose();
    }
}
