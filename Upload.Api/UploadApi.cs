using Lifecycle.Store.Chunks;
using Lifecycle.Store.Database;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Monitoring;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Outbox;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Webhooks;
using Upload.Api.Chunks;
using Upload.Api.Status;
using Upload.Api.Uploads;
using Upload.Api.Uploads.Forms;
using Upload.Api.Uploads.Sessions;
using Upload.Api.Uploads.Tokens;
using Upload.Api.Uploads.Tus;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Events;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Monitoring;
using VideoPlatform.Management.OpenApi;
using VideoPlatform.Management.Playback;
using VideoPlatform.Management.Videos;
using VideoPlatform.Management.Webhooks;

namespace Upload.Api;

/// <summary>Composes the service, for <c>Program</c> and for tests.</summary>
public static class UploadApi
{
    /// <summary>The documentation of each feature, in the order of the OpenAPI document's tags.</summary>
    public static IReadOnlyList<FeatureDoc> Docs { get; } =
    [
        AccountDocs.Feature,
        UploadDocs.Feature,
        ChunkUploadDocs.Feature,
        SessionDocs.Feature,
        TusDocs.Feature,
        UploadTokenDocs.Feature,
        VideoDocs.Feature,
        PublicVideoDocs.Feature,
        PlaybackDocs.Feature,
        JobDocs.Feature,
        DeadLetterDocs.Feature,
        WebhookDocs.Feature,
        MonitoringDocs.Feature,
        StatusDocs.Feature,
        EventDocs.Feature,
    ];

    /// <param name="configure">Runs after all services are registered, so that a test can replace the clock or the log.</param>
    public static WebApplication Build(string[] args, Action<WebApplicationBuilder>? configure = null)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. The defaults of every service, and the stores' clients.
        builder
            .AddServiceDefaults(Outages.IsOutage)
            .AddPostgres("videodb", Limits.DatabaseConnectionsPerProcess)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));

        // 2. The stores of its features, the outbox relay, and the correction of leases after the database's clock was set back.
        builder
            .Services.AddUploadStore()
            .AddChunkUploadStore()
            .AddVideoStore()
            .AddEdgeStore()
            .AddPlaybackStore()
            .AddJobStore()
            .AddWebhookStore()
            .AddMonitoringStore()
            .AddOutboxRelay()
            .AddPeriodicService<ClockSteps>("clock", TimeSpan.FromSeconds(5), (steps, ct) => steps.PassAsync(ct));

        // 3. JSON as in the Transcoding API. The External API contract's camelCase properties set their names explicitly.
        builder.Services.AddApiDocument(Docs);
        builder.Services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower;
            json.SerializerOptions.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
            JsonSerializerContext[] bodies =
            [
                AccountJson.Default,
                SessionJson.Default,
                UploadTokenJson.Default,
                ChunkUploadJson.Default,
                VideoJson.Default,
                PlaybackBodyJson.Default,
                JobBodyJson.Default,
                WebhookBodyJson.Default,
            ];
            foreach (var context in bodies)
            {
                json.SerializerOptions.TypeInfoResolverChain.Insert(0, context);
            }
        });

        // 4. The features.
        builder
            .Services.AddAccounts()
            .AddLimits()
            .AddUploads()
            .AddFormUploads()
            .AddUploadSessions()
            .AddTus()
            .AddUploadTokens()
            .AddStatusStreams()
            .AddAccountEvents()
            .AddVideoDeletion()
            .AddVideos()
            .AddJobs()
            .AddWebhooks()
            .AddMonitoring();
        configure?.Invoke(builder);

        var app = builder.Build();
        app.UseCorsRules("HEAD, POST, PATCH, DELETE", TusHeaders.Readable, "/files", UploadTokenAccess.IsOpenToPages).UseTusVersion();
        app.UseCorsRules("POST", "Location, Retry-After", "/upload", UploadTokenAccess.IsOpenToPages);
        app.UseCorsRules("GET, POST, PUT, DELETE", "ETag, Location, Retry-After", "/api/v1/uploads", UploadTokenAccess.IsOpenToPages);
        app.UseServiceDefaults();
        app.UseWebSockets(StatusSocket.Options);
        app.UseAuthentication().UseUploadTokens().UseRateLimits("/api/v1", "/files").UseAuthorization();

        // 5. The routes of each feature.
        app.MapAccounts();
        app.MapFormUploads();
        app.MapUploadSessions();
        app.MapTus();
        app.MapUploadTokens();
        app.MapChunkUploads();
        app.MapStatus();
        app.MapAccountEvents();
        app.MapVideos();
        app.MapPublicVideos();
        app.MapPrivatePlayback();
        app.MapVideoDeletion();
        app.MapVideoBatch();
        app.MapJobs();
        app.MapWebhooks();
        app.MapMonitoring();
        app.MapApiDocument();
        app.MapDefaultEndpoints();
        return app;
    }
}
