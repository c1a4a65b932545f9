using System.Collections.Concurrent;
using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using VideoPlatform.ServiceDefaults;

namespace AppHost.Tests;

/// <summary>Runs the platform's gateway configuration in a real nginx, in front of two replicas of the test's own.</summary>
public sealed class GatewayFixture : IAsyncLifetime
{
    private readonly WebApplication[] _replicas = [Create(), Create()];
    private Dictionary<int, string> _ports = [];
    private AppHostRun? _run;

    /// <summary>
    /// Answers a request to the replica with this number. The answer's X-Service header names the upstream that the gateway chose.
    /// </summary>
    public Func<int, HttpContext, Task> Handler { get; set; } = (_, _) => Task.CompletedTask;

    public ConcurrentQueue<(int Replica, string Request)> Seen { get; } = new();

    public HttpClient Http { get; private set; } = new();

    /// <summary>The address of one replica, without the gateway.</summary>
    public Uri Replica { get; private set; } = null!;

    /// <summary>A client of the gateway's uploader port.</summary>
    public HttpClient Uploader { get; private set; } = new();

    /// <summary>The files in the gateway's cache.</summary>
    public IEnumerable<FileInfo> Cached =>
        new DirectoryInfo(_run!.StateFolder)
            .GetDirectories("segments", SearchOption.AllDirectories)
            .Single()
            .EnumerateFiles("*", SearchOption.AllDirectories);

    public async ValueTask InitializeAsync()
    {
        List<Uri[]> addresses = [];
        foreach (var (replica, number) in _replicas.Select((r, i) => (r, i)))
        {
            replica.UseWebSockets();
            replica.Run(context =>
            {
                Seen.Enqueue((number, $"{context.Request.Method} {context.Request.Path}"));
                context.Response.Headers["X-Service"] = _ports.GetValueOrDefault(context.Connection.LocalPort);
                return context.Request.Path == "/health"
                    ? context.Response.WriteAsync("ok", context.RequestAborted)
                    : Handler(number, context);
            });
            await replica.StartAsync(Ct);
            addresses.Add([.. replica.Urls.Select(address => new Uri(address))]);
        }

        Replica = addresses[0][0];
        _ports = addresses
            .SelectMany(replica => replica.Select((address, i) => (address.Port, Name: LoneGateway.Upstreams[i])))
            .ToDictionary(each => each.Port, each => each.Name);
        _run = await LoneGateway.CreateAsync(i =>
            string.Join(' ', addresses.Select(replica => $"server {replica[i].Authority} max_fails=0;"))
        );
        await _run.StartAsync(Ct);
        Http = _run.Application.CreateHttpClient("gateway", "http");
        Uploader = _run.Application.CreateHttpClient("gateway", "uploader");
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        Uploader.Dispose();
        if (_run is not null)
        {
            await _run.DisposeAsync();
        }

        foreach (var replica in _replicas)
        {
            await replica.DisposeAsync();
        }
    }

    /// <summary>Creates a replica of all services, with a port for each.</summary>
    private static WebApplication Create() =>
        LocalServer.Create(builder => builder.WebHost.UseUrls([.. LoneGateway.Upstreams.Select(_ => "http://127.0.0.1:0")]));
}
