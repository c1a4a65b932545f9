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

var postgres = builder
    .AddPostgres("postgres", password: builder.AddSecret("postgres-password", minLength: 22))
    .WithExactImage()
    .WithArgs("-c", "max_connections=300") // each replica of a service can open 8, Storage.Metadata 48
    .WithDataVolume("postgres-data")
    .RunAsProcess("postgres");
var videodb = postgres.AddDatabase("videodb");
var storagedb = postgres.AddDatabase("storagedb");
var migrations = builder.AddMigrations(videodb, storagedb);
var messaging = builder
    .AddRabbitMQ("messaging", password: builder.AddSecret("messaging-password", minLength: 22))
    .WithDataVolume("messaging-data")
    .WithEnvironment("RABBITMQ_NODENAME", "messaging@localhost") // names the data's folder; Aspire sets it only for runs
    .WithManagementPlugin()
    .WithExactImage()
    .WithUrlForEndpoint("management", url => url.DisplayText = "RabbitMQ management")
    .RunAsProcess("rabbitmq");

var accessKey = builder.AddParameter("storage-access-key", "videoplatform", publishValueAsDefault: true);
var secretKey = builder.AddSecret("storage-secret-key", minLength: 22);
var isCeph = builder.RunsProcesses() && !builder.HasPinnedStores; // Debian has no MinIO
var minio = builder
    .AddContainer("minio", "pgsty/silo")
    .WithExactImage()
    .WithArgs("server", "/data")
    .WithEnvironment("MINIO_ROOT_USER", accessKey)
    .WithEnvironment("MINIO_ROOT_PASSWORD", secretKey)
    .WithVolume("minio-data", "/data")
    .WithHttpEndpoint(targetPort: 9000, name: "api")
    .WithHttpHealthCheck(isCeph ? "/" : "/minio/health/cluster", endpointName: "api")
    .WithIconName("Archive")
    .RunAsProcess(isCeph ? "s3" : "minio");
var storage = builder.AddConnectionString(
    "storage",
    ReferenceExpression.Create($"Endpoint={minio.GetEndpoint("api")};AccessKey={accessKey};SecretKey={secretKey}")
);

IResourceBuilder<ProjectResource> WithStores(IResourceBuilder<ProjectResource> service, DatabaseAccess database) =>
    service.WithDatabase(database).WithReference(messaging).WithReference(storage).WaitFor(minio);

var accountSecret = builder.AddSecret("account-secret", minLength: 44);
var uploadsDatabase = migrations.AddRole("upload-api", videodb);
var uploads = builder.AddReplicas<Projects.Upload_Api>("upload-api", builder.Count("upload-api", 2), service =>
    WithStores(service, uploadsDatabase).WithEnvironment("Accounts__Secret", accountSecret).WithFirstAdmin().WithIconName("CloudArrowUp")
);

var live = builder.AddLiveStreams(service =>
    WithStores(service, migrations.AddRole("live-api", videodb)).WithEnvironment("Accounts__Secret", accountSecret)
);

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

var requestsPerSecond = builder.Configuration.GetValue("Gateway:RequestsPerSecond", 50); // per client address
builder
    .AddNginx("gateway")
    .WithUpstream("UPLOAD_API", uploads)
    .WithUpstream("PROCESSING_WORKER", workers)
    .WithUpstream("STREAMING_API", streams)
    .WithUpstream("LIVE_API", [live.Api])
    .WithUpstream("STORAGE_METADATA", metadata)
    .WithUpstream("WEB", web)
    .WithEnvironment("GATEWAY_CACHE", builder.Configuration["GATEWAY_CACHE"] is "off" ? "off" : "segments")
    .WithEnvironment("GATEWAY_RATE", requestsPerSecond.ToString())
    .WithEnvironment("GATEWAY_BURST", (2 * requestsPerSecond).ToString())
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
