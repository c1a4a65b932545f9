using System.Net;
using System.Net.Security;
using Live.Ingest.MediaMtx;
using Live.Ingest.Relay;
using Live.Ingest.Restreaming;
using Live.Ingest.Sessions;
using Live.Ingest.Spooling;
using Live.Ingest.Tls;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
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

        // 2. Live.Api decides who can publish and play; the relay connects them, and the spool keeps pushes for their recordings.
        builder.Services.AddSingleton<LiveApiCallbacks>().AddSingleton<StreamRelay>();
        AddSpool(builder.Services, builder.Configuration["STATE_DIRECTORY"]);

        // 3. SRT and WHIP come from MediaMTX, and restreams go to other servers.
        builder.Services.AddValidatedOptions<RestreamOptions>(RestreamOptions.Section);
        builder.Services.AddMediaMtx().AddWebhookTargets().AddSingleton<RestreamConnector>().AddSingleton<Restreamer>();

        // 4. RTMP and RTMPS, and HTTP for health checks and MediaMTX.
        builder.Services.AddValidatedOptions<RtmpsOptions>(RtmpsOptions.Section);
        builder.Services.AddSingleton<RtmpsCertificate>().AddSingleton<RtmpConnectionHandler>();
        builder.WebHost.UseSockets(sockets => sockets.MaxReadBufferSize = ReadAheadBytes).ConfigureKestrel(ListenForRtmp);
        KeepHttpAddresses(builder.Configuration);

        return builder.Build().MapMediaMtx().MapDefaultEndpoints();
    }

    private static void AddSpool(IServiceCollection services, string? state)
    {
        services
            .AddValidatedOptions<SpoolOptions>(SpoolOptions.Section)
            .PostConfigure<IOptions<IngestOptions>>(
                (spool, ingest) =>
                    spool.Path =
                        spool.Path.Length > 0 ? spool.Path
                        : state is { Length: > 0 } ? Path.Combine(state, "spool")
                        : Path.Combine(Path.GetTempPath(), $"videoplatform-spool-{ingest.Value.Port}")
            );
        services.AddSingleton<SpoolSpace>().AddSingleton<PushSender>().AddSingleton<Spool>();
        services.AddHostedService(provider => provider.GetRequiredService<Spool>());
    }

    private static void ListenForRtmp(KestrelServerOptions kestrel)
    {
        var services = kestrel.ApplicationServices;
        var (options, handler) = (services.GetOptions<IngestOptions>(), services.GetRequiredService<RtmpConnectionHandler>());
        Listen(options.Port, null);
        if (services.GetOptions<RtmpsOptions>() is { CertificateFile.Length: > 0 } rtmps)
        {
            var certificate = services.GetRequiredService<RtmpsCertificate>();
            certificate.Load(); // a wrong file stops the start
            TlsHandshakeCallbackOptions tls = new()
            {
                HandshakeTimeout = TimeSpan.FromSeconds(options.StartTimeoutSeconds),
                OnConnection = _ =>
                    new(new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Load(), ApplicationProtocols = [] }),
            };
            Listen(rtmps.Port, tls);
        }

        void Listen(int port, TlsHandshakeCallbackOptions? tls)
        {
            if (options.Address.Length == 0)
            {
                kestrel.ListenAnyIP(port, UseRtmp);
            }
            else
            {
                kestrel.Listen(IPAddress.Parse(options.Address), port, UseRtmp);
            }

            void UseRtmp(ListenOptions listener)
            {
                listener.Use(next => connection => handler.LimitAsync(connection, next));
                (tls is null ? listener : listener.UseHttps(tls)).Run(handler.OnConnectedAsync);
            }
        }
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
