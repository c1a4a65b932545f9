using System.Text;

namespace Live.Tests;

/// <summary>Live.Api in a process of its own, which a fault point can kill.</summary>
internal sealed class LiveProcess : IAsyncDisposable
{
    private readonly ProductProcess _process;

    /// <param name="faults">The folder in which fault points are armed.</param>
    public LiveProcess(TestStore store, string faults)
    {
        var address = $"http://127.0.0.1:{FreePorts.Tcp()}";
        _process = new(
            Path.Combine(AppContext.BaseDirectory, "Live.Api.dll"),
            LiveHost.Arguments(store, ("urls", address), ("FaultPoints:Directory", faults), ("Logging:LogLevel:Default", "Trace"))
        );
        Http = new(FailedConnections.Of(new())) { BaseAddress = new(address), Timeout = TimeSpan.FromSeconds(60) };
    }

    public HttpClient Http { get; }

    /// <summary>Everything that the process has logged, at level Trace.</summary>
    public string Output => _process.Output;

    public Task AnswersAsync() =>
        Poll.UntilAsync(
            async () =>
            {
                Assert.False(_process.HasExited, $"Live.Api has ended: {Output}");
                try
                {
                    using var answer = await Http.GetAsync("/alive", Ct);
                    return answer.IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            StreamRows.Within,
            "Live.Api to answer"
        );

    /// <summary>Sends a request that can kill the process, or whose response does not matter.</summary>
    public async Task TryAsync(HttpMethod method, string body)
    {
        try
        {
            using HttpRequestMessage request = new(method, "/streams")
            {
                Content = new StringContent(body, Encoding.UTF8, "application/json"),
            };
            using var answer = await Http.SendAsync(request, Ct);
        }
        catch (HttpRequestException)
        {
            // The process was killed during the request.
        }
    }

    public async Task IsKilledAsync()
    {
        await Poll.UntilAsync(() => _process.HasExited, StreamRows.Within, "the fault point to kill Live.Api");
        Assert.Equal(128 + 9, _process.ExitCode);
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _process.DisposeAsync();
    }
}
