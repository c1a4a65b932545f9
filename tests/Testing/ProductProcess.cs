using System.Collections.Concurrent;
using System.Diagnostics;

namespace Testing;

/// <summary>One of the product's programs in a process of its own, which can be killed.</summary>
public sealed class ProductProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly ConcurrentQueue<string> _lines = new();

    /// <param name="program">The path of its assembly.</param>
    /// <param name="environment">Variables in addition to the test's own. DOTNET_ROOT chooses the runtime.</param>
    public ProductProcess(string program, IEnumerable<string> arguments, params IEnumerable<(string Name, string Value)> environment)
        : this([], program, arguments, environment) { }

    /// <param name="launcher">A command that replaces itself with the program, such as taskset.</param>
    public ProductProcess(
        string[] launcher,
        string program,
        IEnumerable<string> arguments,
        IEnumerable<(string Name, string Value)> environment
    )
    {
        ProcessStartInfo start = new() { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment.Remove("ASPNETCORE_URLS"); // it would override the program's own settings
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        string[] command = [.. launcher, $"{start.Environment["DOTNET_ROOT"]}/dotnet", "exec", program, .. arguments];
        start.FileName = command[0];
        Array.ForEach(command[1..], start.ArgumentList.Add);
        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.ErrorDataReceived += (_, line) => _lines.Enqueue(line.Data ?? "");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    public bool HasExited => _process.HasExited;

    public int ExitCode => _process.ExitCode;

    /// <summary>Everything that the process has printed.</summary>
    public string Output => string.Join('\n', _lines);

    public int PeakMebibytes
    {
        get
        {
            _process.Refresh();
            return (int)(_process.PeakWorkingSet64 >> 20);
        }
    }

    public Task SignalAsync(string signal) => Signals.SendAsync(signal, Id);

    /// <summary>Waits for the end of the process and of its output.</summary>
    public Task ExitedAsync() => _process.WaitForExitAsync();

    public async Task KillAsync()
    {
        await SignalAsync("KILL");
        await ExitedAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (!HasExited)
        {
            _process.Kill(entireProcessTree: true);
            await ExitedAsync();
        }

        _process.Dispose();
    }
}
