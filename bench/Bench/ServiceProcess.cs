using System.Diagnostics;
using Testing;

namespace Bench;

/// <summary>One service of the product without the platform.</summary>
public sealed class ServiceProcess : IAsyncDisposable
{
    private static readonly TimeSpan _lookEvery = TimeSpan.FromMilliseconds(2);

    private readonly Process _process;

    private ServiceProcess(Process process, Uri address) => (_process, Address) = (process, address);

    public Uri Address { get; }

    public static async Task<ServiceProcess> StartAsync(
        HttpClient http,
        string project,
        IReadOnlyDictionary<string, string> environment,
        CancellationToken ct
    )
    {
        Uri address = new($"http://127.0.0.1:{FreePorts.Tcp()}");
        ProcessStartInfo start = new(
            "dotnet",
            [Repository.ProgramOf(project), "--urls", address.AbsoluteUri, "--Logging:LogLevel:Default=Warning"]
        );
        start.Environment["ASPNETCORE_ENVIRONMENT"] = "Development";
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        ServiceProcess service = new(Process.Start(start)!, address);
        try
        {
            while (!await service.IsHealthyAsync(http, ct))
            {
                await Task.Delay(_lookEvery, TimeProvider.System, ct);
            }

            return service;
        }
        catch
        {
            await service.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
            await _process.WaitForExitAsync(CancellationToken.None);
        }

        _process.Dispose();
    }

    private async Task<bool> IsHealthyAsync(HttpClient http, CancellationToken ct)
    {
        if (_process.HasExited)
        {
            throw new InvalidOperationException($"{_process.StartInfo.ArgumentList[0]} ended with {_process.ExitCode}.");
        }

        try
        {
            using var answer = await http.GetAsync(new Uri(Address, "/health"), ct);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // not listening yet
        }
    }
}
