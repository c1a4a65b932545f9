// What the platform runs, and what depends on what. Servers are containers with --containers or if an engine runs, otherwise processes.
//
// Tests start it through Aspire's testing API: tests/EndToEnd.Tests/Platform.cs.
using VideoPlatform.AppHost;
using VideoPlatform.AppHost.Running;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

RunMode.ExplainRefusedStart();
var builder = DistributedApplication.CreateBuilder(RunOptions.Parse(args));
builder.PrepareRun();
builder.PrepareAzure();

// A connection string replaces each bundled server: docs/administering/stores.md.
var (videodb, storagedb) = builder.AddDatabases();
var migrations = builder.AddMigrations(videodb, storagedb);
var messaging = builder.AddMessaging();
var storage = builder.AddStorage();

IResourceBuilder<ProjectResource> WithStores(IResourceBuilder<ProjectResource> service, DatabaseAccess database) =>
    service.WithDatabase(database).WithReference(messaging).WithStorage(storage);

var accountSecret = builder.AddSecret("account-secret", minLength: 44);
var uploadsDatabase = migrations.AddRole("upload-api", videodb);
var uploads = builder.AddReplicas<Projects.Upload_Api>("upload-api", builder.Count("upload-api", 2), service =>
    WithStores(service, uploadsDatabase)
        .WithEnvironment("Accounts__Secret", accountSecret)
        .WithFirstAdmin()
        .WithRegistration()
        .WithPublicUrl()
        .WithIconName("CloudArrowUp")
);

var live = builder.AddLiveStreams(service =>
    WithStores(service, migrations.AddRole("live-api", videodb)).WithEnvironment("Accounts__Secret", accountSecret).WithRegistration()
);
var mediaMtx = builder.AddMediaMtx(live);

var chunksDatabase = migrations.AddRole("storage-metadata", storagedb);
var chunkStore = builder.IsMinimal() ? null : builder.AddChunkStore(chunksDatabase, builder.Count("storage-node", 5));
IResourceBuilder<ProjectResource>[] metadata = chunkStore is null ? [] : [chunkStore.Metadata];

var workersDatabase = migrations.AddRole("processing-worker", videodb);
var workers = builder.AddReplicas<Projects.Processing_Worker>(
    "processing-worker",
    builder.Count("processing-worker", 2, "transcoder:workerCount"),
    service => WithStores(service, workersDatabase).WithChunkStoreWriter(chunkStore).WithIngest(live).WithIconName("VideoClip")
);
workers.ShareMachine();

var streamsDatabase = migrations.AddRole("streaming-api", videodb);
var streams = builder.AddReplicas<Projects.Streaming_Api>("streaming-api", builder.Count("streaming-api", 2), service =>
    WithStores(service, streamsDatabase).WithChunkStore(chunkStore).WithIconName("PlayCircle")
);

var webSecret = builder.AddSecret("web-secret", minLength: 44);
var web = builder.AddReplicas<Projects.VideoPlatform_Web>("web", builder.Count("web", 1), service => service
        .WithReplicas("upload-api", uploads)
        .WithReplicas("live-api", [live.Api])
        .WithReplicas("streaming-api", streams)
        .WithReplicas("storage-metadata", metadata)
        .WithEnvironment("Web__Secret", webSecret)
        .WithEnvironment("Web__IngestUrl", live.IngestUrl)
        .WithEnvironment(context =>
        {
            if (AspireDashboard.EndpointIn(builder.Resources) is { } dashboard)
            {
                context.EnvironmentVariables["Web__DashboardUrl"] = dashboard;
            }

            if (chunkStore is null)
            {
                context.EnvironmentVariables["Web__HasChunkStore"] = "false";
            }
        })
        .WithIconName("Window"));

builder
    .AddNginx("gateway")
    .WithUpstream("UPLOAD_API", uploads)
    .WithUpstream("PROCESSING_WORKER", workers)
    .WithUpstream("STREAMING_API", streams)
    .WithUpstream("LIVE_API", [live.Api])
    .WithUpstream("STORAGE_METADATA", metadata)
    .WithUpstream("WEB", web)
    .WithUpstream("MEDIAMTX", mediaMtx)
    .WithEnvironment("GATEWAY_CACHE", builder.Configuration["GATEWAY_CACHE"] is "off" ? "off" : "segments")
    .WithGatewaySettings()
    .WithHttpEndpoint(port: 8080, targetPort: 8080)
    .WithHttpEndpoint(port: 8084, targetPort: 8084, name: "uploader")
    .WithHttpHealthCheck("/health")
    .WithExternalHttpEndpoints()
    .WithUrlForEndpoint("http", url => url.DisplayText = "Upload, watch, API")
    .WithUrlForEndpoint("uploader", url => url.DisplayText = "V-Stack uploader")
    .WithIconName("Globe")
    .WithListenPorts()
    .RunAsProcess("nginx", "gateway.conf.template");

// On a small machine, starting everything together would delay everything. What accepts uploads starts first.
builder.StartFirst("postgres", "minio", "messaging", uploads[0].Resource.Name, "gateway");
builder.AddRunMode().AddPublishMode().BuildAndRun();
