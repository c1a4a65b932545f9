using Lifecycle.Contracts;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Outbox;
using Lifecycle.Store.Videos;
using Lifecycle.Store.Workers;
using Processing.Worker;
using Processing.Worker.Distribution;
using Processing.Worker.Edge;
using Processing.Worker.Live;
using Processing.Worker.Optimizing;
using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.ServiceDefaults;

// With one thread for each core, heartbeats wait behind other work on a busy machine.
ThreadPool.SetMinThreads(Environment.ProcessorCount + 30, 1);

// 1. Defaults of every service, and clients for Postgres, RabbitMQ and S3.
var builder = WebApplication.CreateBuilder(args);
builder
    .AddServiceDefaults(Outages.IsOutage)
    .AddPostgres("videodb", Limits.DatabaseConnectionsPerProcess)
    .AddRabbitMQ("messaging")
    .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));

// 2. The stores of its tasks, and the relay that publishes outbox rows.
builder.Services.AddTaskStore().AddWorkerStore().AddVideoStore().AddChunkUploadStore().AddEdgeStore().AddObjectCleanup().AddOutboxRelay();

// 3. What all tasks need, the chunk store and its edge copies, and all kinds of tasks.
builder.Services.AddTasks().AddDistribution().AddEdge().AddTaskKinds();

// 4. The pool that claims tasks once a test clip is encoded, live streams, periodic maintenance, and work for idle time.
builder.Services.AddPool().AddTestClip().AddLive().AddMaintenance().AddOptimizing();

var app = builder.Build();
app.UseServiceDefaults();

// 5. Endpoints for operators.
app.MapPool();
app.MapDefaultEndpoints();
app.Run();
