using Lifecycle.Store.Objects;
using Lifecycle.Store.Outbox;
using Lifecycle.Store.Workers;
using Live.Api.Channels;
using Live.Api.Ingest;
using Live.Api.Monitoring;
using Live.Api.OpenApi;
using Live.Api.Orchestration;
using Live.Api.Restreaming;
using Live.Api.Streams;
using VideoPlatform.Accounts;

namespace Live.Api;

/// <summary>Composes the service, for Program and for tests.</summary>
public static class LiveApi
{
    public static WebApplication Build(string[] args)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. Common services, and the stores by connection name.
        builder
            .AddServiceDefaults(Outages.IsOutage)
            .AddPostgres("videodb", Limits.DatabaseConnectionsPerProcess)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));
        builder.Services.AddStreamStore().AddWorkerStore().AddOutboxRelay();
        builder.Services.AddValidatedOptions<CdnOptions>(CdnOptions.Section);

        // 2. Authentication, rate limits, error format.
        builder.Services.AddAccountAuthentication().AddRateLimits().AddMessageErrors();

        // 3. Streams and their workflow, access to the RTMP server, health.
        builder.Services.AddStreams().AddOrchestration().AddIngest().AddPushes().AddHealth();
        builder.Services.AddChannels().AddRestreams().AddValidatedOptions<PushOptions>(PushOptions.Section);

        var app = builder.Build();
        app.UseServiceDefaults();
        app.UseAuthentication().UseRateLimits("/streams", ChannelRoutes.Path).UseAuthorization().UseViewerAccess();

        // 4. Routes.
        app.MapStreams();
        app.MapChannels();
        app.MapIngest();
        app.MapPushes();
        app.MapRestreams();
        app.MapHealth();
        new LiveDocument().Map(app);
        app.MapDefaultEndpoints();
        return app;
    }
}
