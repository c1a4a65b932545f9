using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.AppHost.Servers;

namespace AppHost.Tests.Proxies;

/// <summary>The script and configuration of the gateway's image, moved to a folder and loopback, before a service that echoes.</summary>
internal sealed class ImageGateway : IAsyncDisposable
{
    public const string StoppingFile = "stopping";

    /// <summary>The site gets a route that names the addresses with which nginx was configured.</summary>
    private const string Script = """
        cp Servers/nginx-image/{gateway,*.conf,settings.sh} "$0"
        cp gateway.conf.template "$0/site.conf.template"
        cd "$0"
        sed -i -E "s#/tmp|/etc/nginx|/var/(cache|log)/nginx#$0#g; s/^ *listen /&127.0.0.1:/; /mime.types/d" ./*
        sed -i "s/^worker_processes auto;/worker_processes 2; user $(id -un) $(id -gn);/" gateway.conf
        sed -i 's#location = /workers {#& return 200 "; server service:1;";#' site.conf.template
        getent() { if [[ $2 == service ]]; then cat addresses; else echo "$2"; fi; }
        sed -i 's#nginx -c#nginx -e stderr -c#' gateway
        export -f getent
        exec bash gateway
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("gateway-").FullName;
    private readonly WebApplication _service = LocalServer.Create();
    private Process? _nginx;

    public HttpClient Http { get; } = LocalClient.Create(new($"http://127.0.0.1:{FreePorts.Tcp()}"));

    public async Task StartAsync()
    {
        _service.Run(async context =>
        {
            using MemoryStream body = new();
            var request = context.Request;
            await request.Body.CopyToAsync(body, context.RequestAborted);
            await context.Response.WriteAsync($"{request.Path.Value} {request.QueryString} {body.Length}", context.RequestAborted);
        });
        await _service.StartAsync(Ct);
        var programs = PinnedPrograms.PrefersDistribution ? null : PinnedPrograms.PrefixOf(Repository.Root, PinnedPrograms.Platform);
        ProcessStartInfo start = new("bash", ["-ec", Script, _folder])
        {
            WorkingDirectory = Repository.PathOf("VideoPlatform.AppHost"),
            Environment =
            {
                ["PATH"] = $"{programs ?? "/usr"}/sbin:{Environment.GetEnvironmentVariable("PATH")}",
                ["HTTP_PORT"] = $"{Http.BaseAddress!.Port}",
                ["UPLOADER_PORT"] = $"{FreePorts.Tcp()}",
                ["GATEWAY_CACHE"] = "segments",
                ["Gateway__RequestsPerSecond"] = "100000",
            },
        };
        Array.ForEach(LoneGateway.Upstreams, name => start.Environment[name] = $"server {new Uri(_service.Urls.Single()).Authority};");
        await File.WriteAllTextAsync(Path.Combine(_folder, "addresses"), "first", Ct);
        _nginx = Process.Start(start)!;
        await Poll.UntilAsync(() => File.Exists(Path.Combine(_folder, "nginx.pid")), Timely.Within(10), "the start of nginx");
    }

    /// <summary>Changes a name's address, and waits until nginx has reloaded.</summary>
    public async Task ChangeAddressAsync(string address)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "next"), address, Ct);
        File.Move(Path.Combine(_folder, "next"), Path.Combine(_folder, "addresses"), overwrite: true);
        await Poll.UntilAsync(
            () => Http.GetStringAsync("/workers", Ct),
            servers => servers.Contains(address, StringComparison.Ordinal),
            Timely.Within(20),
            "the reload"
        );
    }

    public Task AnnounceStopAsync() => File.WriteAllTextAsync(Path.Combine(_folder, StoppingFile), "", Ct);

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        using (_nginx)
        {
            _nginx?.Kill(entireProcessTree: true);
            await (_nginx?.WaitForExitAsync() ?? Task.CompletedTask);
        }

        await _service.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }
}
