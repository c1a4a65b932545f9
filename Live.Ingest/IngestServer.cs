using System.Net;
using Live.Ingest.Relay;
using Live.Ingest.Sessions;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest;

/// <summary>Composes the RTMP server, for Program and for tests. Broadcasters push to rtmp://HOST:1935/live/STREAMID?key=KEY.</summary>
public static class IngestServer
{
    /// <summary>What Kestrel reads ahead of a session. Its default is 1 MiB, also for clients without a key.</summary>
    private const int ReadAheadBytes = 64 << 10;

    public static WebApplication Build(string[] args)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. Common services and settings. There is no store.
        builder.AddServiceDefaults(isOutage: static _ => false);
        builder
            .Services.AddValidatedOptions<IngestOptions>(IngestOptions.Section)
            .Configure(options =>
            {
                options.Port = builder.Configuration.GetValue("RTMP_PORT", options.Port);
                options.LiveApi = builder.Configuration["LIVE_API"] ?? options.LiveApi;
            });

        // 2. Live.Api decides who can publish and play; the relay connects them.
        builder.Services.AddSingleton<LiveApiCallbacks>().AddSingleton<StreamRelay>();

        // 3. RTMP, and HTTP for health checks.
        builder.WebHost.UseSockets(sockets => sockets.MaxReadBufferSize = ReadAheadBytes).ConfigureKestrel(ListenForRtmp);
        KeepHttpAddresses(builder.Configuration);

        return builder.Build().MapDefaultEndpoints();
    }

    private static void ListenForRtmp(KestrelServerOptions kestrel)
    {
        var options = kestrel.ApplicationServices.GetOptions<IngestOptions>();
        if (options.Address.Length == 0)
        {
            kestrel.ListenAnyIP(options.Port, UseRtmp);
        }
        else
        {
            kestrel.Listen(IPAddress.Parse(options.Address), options.Port, UseRtmp);
        }

        static void UseRtmp(ListenOptions listener) => listener.UseConnectionHandler<RtmpConnectionHandler>();
    }

    /// <summary>Kestrel ignores URLS and HTTP_PORTS once it has an endpoint of its own, so they become such endpoints too.</summary>
    private static void KeepHttpAddresses(ConfigurationManager configuration)
    {
        var (urls, ports) = (Take(WebHostDefaults.ServerUrlsKey), Take(WebHostDefaults.HttpPortsKey));
        foreach (var (i, url) in (urls.Length > 0 ? urls : ports.Select(port => $"http://*:{port}")).Index())
        {
            configuration[$"Kestrel:Endpoints:Http{i}:Url"] = url;
        }

        string[] Take(string key)
        {
            var values = (configuration[key] ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            configuration[key] = values.Length > 0 ? ";" : null; // an empty list; with "", the host falls back to the old value and warns
            return values;
        }
    }
}
