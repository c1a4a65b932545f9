using System.Diagnostics;

namespace Smart.Client.Terminal;

/// <summary>A program that plays its standard input. It shares this program's standard output and standard error.</summary>
internal sealed class PlayerProcess(Process process, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan _endWithin = TimeSpan.FromSeconds(2);

    public Stream Input => process.StandardInput.BaseStream;

    /// <exception cref="System.ComponentModel.Win32Exception">The program was not found.</exception>
    public static PlayerProcess Start(IReadOnlyList<string> command, TimeProvider time) =>
        new(
            Process.Start(new ProcessStartInfo(command[0], command.Skip(1)) { RedirectStandardInput = true, UseShellExecute = false })!,
            time
        );

    /// <summary>Closes the program's input and waits until it has played everything.</summary>
    /// <returns>The program's exit code.</returns>
    public async Task<int> FinishAsync(CancellationToken ct)
    {
        try
        {
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The program has already ended.
        }

        await process.WaitForExitAsync(ct);
        return process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!process.HasExited)
        {
            process.Kill(entireProcessTree: true);
            using CancellationTokenSource within = new(_endWithin, time);
            await process.WaitForExitAsync(within.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        process.Dispose();
    }
}
