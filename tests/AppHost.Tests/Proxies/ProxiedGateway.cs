using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.ServiceDefaults;

namespace AppHost.Tests.Proxies;

/// <summary>The gateway in a real nginx, with its image's port for redirects, in front of a service that names its client.</summary>
public sealed class ProxiedGateway : IAsyncLifetime
{
    public const string Proxy = "127.0.0.2";
    public const string Stranger = "127.0.0.3";

    private readonly WebApplication _service = LocalServer.Create(builder => builder.AddServiceDefaults(_ => false));
    private readonly string _template = Path.GetTempFileName();
    private AppHostRun _run = null!;

    public Uri Address => _run.Application.GetEndpoint("gateway", "http");

    public Uri Redirecting { get; } = new($"http://127.0.0.1:{FreePorts.Tcp()}");

    public string AccessLog => File.ReadAllText(Directory.GetFiles(_run.StateFolder, "access.log", SearchOption.AllDirectories).Single());

    public async ValueTask InitializeAsync()
    {
        _service.UseServiceDefaults();
        _service.Run(context =>
        {
            context.Response.Headers.SetCookie = context.Request.Headers.Cookie;
            context.Response.Headers.Location = context.Request.QueryString.Value;
            return context.Response.WriteAsync($"{context.Connection.RemoteIpAddress} {context.Request.Scheme}", context.RequestAborted);
        });
        await _service.StartAsync(Ct);

        var site = await File.ReadAllTextAsync(Repository.PathOf("VideoPlatform.AppHost/gateway.conf.template"), Ct);
        var redirect = await File.ReadAllTextAsync(Repository.PathOf("VideoPlatform.AppHost/Servers/nginx-image/tls/redirect.conf"), Ct);
        site = site.Replace("include /etc/nginx/tls/*.conf;", redirect, StringComparison.Ordinal)
            .Replace("8081", $"{Redirecting.Port}", StringComparison.Ordinal)
            .Replace("flush=5s", "flush=100ms", StringComparison.Ordinal);
        await File.WriteAllTextAsync(_template, site, Ct);
        _run = await AppHostRun.CreateAsync([$"--Gateway:TrustedProxies={Proxy}, 198.51.100.0/24,2001:db8:f::/48"], Configure, Ct);
        await _run.StartAsync(Ct);
    }

    public async ValueTask DisposeAsync()
    {
        await _run.DisposeAsync();
        await _service.DisposeAsync();
        File.Delete(_template);
    }

    private void Configure(IDistributedApplicationTestingBuilder builder)
    {
        builder.KeepOnly("gateway");
        var gateway = builder.CreateResourceBuilder((ExecutableResource)builder.Resources.Single());
        gateway.WithArgs(context => context.Args[0] = _template);
        var server = $"server {new Uri(_service.Urls.Single()).Authority};";
        foreach (var upstream in LoneGateway.Upstreams)
        {
            gateway.WithEnvironment(upstream, server);
        }
    }
}
