using System.Diagnostics;

namespace FaultRun;

internal static class Command
{
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(6);

    /// <summary>Runs a program to its end, or kills it at the timeout or on cancellation.</summary>
    public static async Task<(int Code, string Output, string Errors)> TryAsync(string[] words, CancellationToken ct = default)
    {
        using var process = Process.Start(
            new ProcessStartInfo(words[0], words[1..]) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(_timeout);
        await using var killing = limit.Token.Register(() => process.Kill(entireProcessTree: true));
        var texts = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(CancellationToken.None),
            process.StandardError.ReadToEndAsync(CancellationToken.None)
        );
        await process.WaitForExitAsync(CancellationToken.None);
        return (process.ExitCode, texts[0].Trim(), texts[1].Trim());
    }

    public static async Task<string> RunAsync(params string[] words)
    {
        var (code, output, errors) = await TryAsync(words);
        return code == 0 ? output : throw new InvalidOperationException($"{string.Join(' ', words)} exited with {code}: {errors}");
    }
}
