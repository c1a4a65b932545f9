using Lifecycle.Contracts;
using Lifecycle.Store.Archiving;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Messaging;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Slides;
using Lifecycle.Store.Videos;
using Microsoft.AspNetCore.Connections;
using Storage.Protocol.Chunks;
using Streaming.Api.Analytics;
using Streaming.Api.Delivery;
using Streaming.Api.Edge;
using Streaming.Api.Live;
using Streaming.Api.Segments;
using Streaming.Api.Slides;
using Streaming.Api.Videos;

namespace Streaming.Api;

/// <summary>Composes the service, for Program, tests and benchmarks.</summary>
public static class StreamingApi
{
    public static WebApplication Build(string[] args, TimeProvider? time = null)
    {
        var builder = WebApplication.CreateBuilder(args);

        // 1. Common services, and the stores by connection name.
        builder
            .AddServiceDefaults(Outages.IsOutage)
            .AddPostgres("videodb", Limits.DatabaseConnectionsPerProcess)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));
        builder.Services.AddVideoStore().AddEdgeStore().AddPlaybackStore().AddObjectStore().AddStoreRetries();
        if (time is not null)
        {
            builder.Services.AddSingleton(time);
        }

        // 2. Settings, validated at start.
        builder.Services.AddValidatedOptions<StreamingOptions>(StreamingOptions.Section);

        // 3. Segments: memory, disk, the chunk store's nodes, S3.
        builder.Services.AddValidatedOptions<EdgeTierOptions>(EdgeTierOptions.Section);
        builder
            .Services.AddHttpClient(EdgeTier.MetadataService)
            .ConfigurePrimaryHttpMessageHandler(MetadataClient.Connections)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
        builder.Services.AddSingleton<EdgeTier>();
        builder.Services.AddMetrics().AddSingleton<StreamingMetrics>();
        builder.Services.AddSingleton<SegmentFetcher>().AddSingleton<SegmentCache>().AddSingleton<DiskTier>().AddSingleton<ObjectAnswer>();
        builder.Services.AddHostedService(services => services.GetRequiredService<DiskTier>());

        // 4. Videos: READY versions, and what can be played before; kept up to date by events and comparison.
        builder.Services.AddSingleton<VideoCache>().AddSingleton<EarlyVideos>().AddSingleton<VideoEndpoints>().AddSingleton<ViewCounter>();
        builder.Services.AddSingleton<CaptionStore>().AddSingleton<CaptionFiles>().AddSingleton<SlideStore>().AddSingleton<SlidePictures>();
        builder.Services.AddSingleton<SeekableEndpoints>().AddSingleton<WaitingRequests>();
        builder.Services.AddPeriodicService<ViewCounter>("view counts", TimeSpan.FromSeconds(5), (views, ct) => views.FlushAsync(ct));
        builder.Services.AddSingleton<VideoUses>().AddSingleton<UseRecorder>();
        builder.Services.AddPeriodicService<UseRecorder>("days of use", TimeSpan.FromSeconds(5), (uses, ct) => uses.FlushAsync(ct));
        builder.Services.AddVideoEvents<VideoCacheUpdater>();
        builder.Services.AddHostedService(services => services.GetRequiredService<VideoCacheUpdater>());

        builder.Services.AddLiveStreams().AddBeacons().AddHostedService<WarmUp>();

        // 5. Connections.
        builder.Services.AddSingleton<IMemoryPoolFactory<byte>, TransportMemory>();
        builder
            .Services.AddOptions<Microsoft.AspNetCore.Server.Kestrel.Core.KestrelServerOptions>()
            .Configure<IOptions<StreamingOptions>>(
                (kestrel, options) => kestrel.Limits.MaxConcurrentConnections = options.Value.Connections
            );

        var app = builder.Build();
        // Even without an Origin, because the gateway caches answers for all clients.
        app.UseCorsRules("GET, HEAD", "Content-Length, Content-Range, Accept-Ranges, ETag, Retry-After, Age, Date", under: "/stream");
        app.UseCorsRules("POST", "Retry-After", "/stream", BeaconRoutes.IsOpenToPages);
        app.UseServiceDefaults();
        app.UseReplicaName();
        app.UseTrailingSlashRedirect();

        // 6. Routes.
        var playback = app.Tagged("Playback", "HLS and DASH. Every client that knows the id can play it.");
        app.Services.GetRequiredService<VideoEndpoints>().Map(playback);
        app.Services.GetRequiredService<LiveEndpoints>().Map(playback);
        playback.MapBeacons();
        app.MapMethods("/health", [HttpMethods.Get, HttpMethods.Head], static () => TypedResults.Json(new { status = "ok" }));
        app.MapDefaultEndpoints();
        return app;
    }
}
