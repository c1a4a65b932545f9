using Lifecycle.Store.Chunks;
using Lifecycle.Store.Database;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Outbox;
using Upload.Api.Chunks;
using Upload.Api.Imports;
using Upload.Api.OpenApi;
using Upload.Api.Status;
using Upload.Api.Uploads;
using Upload.Api.Uploads.Forms;
using Upload.Api.Uploads.Sessions;
using Upload.Api.Uploads.Tokens;
using Upload.Api.Uploads.Tus;
using VideoPlatform.Management.Lti;
using VideoPlatform.Management.Requests;

namespace Upload.Api;

/// <summary>Composes the service, for <c>Program</c> and for tests.</summary>
public static class UploadApi
{
    internal static readonly string[] RateLimited = ["/api/v1", "/files"];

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

        // 2. The stores of uploads, the outbox relay, and the correction of leases after the database's clock was set back.
        builder.Services.AddUploadStore().AddChunkUploadStore().AddOutboxRelay();
        builder.Services.AddPeriodicService<ClockSteps>("clock", TimeSpan.FromSeconds(5), (steps, ct) => steps.PassAsync(ct));

        // 3. Accounts, videos, jobs, webhooks and monitoring.
        builder.Services.AddManagement();

        // 4. The ways to upload, and the status of an upload's video.
        builder.Services.AddUploads().AddFormUploads().AddUploadSessions().AddTus().AddUploadTokens().AddImports().AddStatusStreams();
        builder.Services.AddBodies(SessionJson.Default, UploadTokenJson.Default, ChunkUploadJson.Default);
        configure?.Invoke(builder);

        var app = builder.Build();
        app.UseCorsRules("HEAD, POST, PATCH, DELETE", TusHeaders.Readable, "/files", UploadTokenAccess.IsOpenToPages).UseTusVersion();
        app.UseCorsRules("POST", $"Location, Retry-After, {Headers.IgnoredFields}", "/upload", UploadTokenAccess.IsOpenToPages);
        app.UseCorsRules(
            "GET, POST, PUT, DELETE",
            $"ETag, Location, Retry-After, {Headers.IgnoredFields}",
            "/api/v1/uploads",
            UploadTokenAccess.IsOpenToPages
        );
        app.UseServiceDefaults();
        app.UseWebSockets(StatusSocket.Options);
        app.UseAuthentication().UseUploadTokens().UseLtiSessions();
        app.UseRateLimits([.. RateLimited]).UseAuthorization().UseViewerAccess().UseRequestFields();

        // 5. The routes of each feature.
        app.MapFormUploads();
        app.MapUploadSessions();
        app.MapTus();
        app.MapUploadTokens();
        app.MapLtiUploads();
        app.MapLtiRecordings();
        app.MapImports();
        app.MapChunkUploads();
        app.MapStatus();
        app.MapManagement();
        app.MapApiDocument();
        app.MapDefaultEndpoints();
        return app;
    }
}
