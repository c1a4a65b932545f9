using System.Diagnostics.CodeAnalysis;
using Npgsql;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost;

/// <summary>
/// Adds Postgres, RabbitMQ and S3: each as a bundled server, or as a connection string to the user's (docs/administering/stores.md).
/// </summary>
internal static class Stores
{
    /// <summary>Publishes parameters instead of the three servers. In a run, each connection string replaces its server.</summary>
    public const string ExternalSetting = "Stores:External";

    public static (DatabaseAddress Videos, DatabaseAddress Chunks) AddDatabases(this IDistributedApplicationBuilder builder)
    {
        if (builder.IsExternal("postgres"))
        {
            return builder.AddExternalDatabases();
        }

        var postgres = builder
            .AddPostgres("postgres", password: builder.AddSecret("postgres-password", minLength: 22))
            .WithExactImage()
            .WithArgs("-c", "max_connections=300") // each replica of a service can open 8, Storage.Metadata 48
            .WithDataVolume("postgres-data")
            .RunAsProcess("postgres");
        var server = ReferenceExpression.Create($"Host={postgres.Resource.Host};Port={postgres.Resource.Port}");
        return (new(postgres.AddDatabase("videodb"), server), new(postgres.AddDatabase("storagedb"), server));
    }

    public static IResourceBuilder<IResourceWithConnectionString> AddMessaging(this IDistributedApplicationBuilder builder) =>
        builder.IsExternal("messaging")
            ? builder.AddConnectionString("messaging")
            : builder
                .AddRabbitMQ("messaging", password: builder.AddSecret("messaging-password", minLength: 22))
                .WithDataVolume("messaging-data")
                .WithEnvironment("RABBITMQ_NODENAME", "messaging@localhost") // names the data's folder; Aspire sets it only for runs
                .WithManagementPlugin()
                .WithExactImage()
                .WithUrlForEndpoint("management", url => url.DisplayText = "RabbitMQ management")
                .RunAsProcess("rabbitmq");

    public static StorageAddress AddStorage(this IDistributedApplicationBuilder builder)
    {
        if (builder.IsExternal("storage"))
        {
            return new(builder.AddConnectionString("storage"), Bundled: null);
        }

        var accessKey = builder.AddParameter("storage-access-key", "videoplatform", publishValueAsDefault: true);
        var secretKey = builder.AddSecret("storage-secret-key", minLength: 22);
        var isCeph = builder.RunsProcesses() && !builder.HasPinnedStores; // Debian has no MinIO
        var minio = builder
            .AddContainer("minio", "pgsty/silo")
            .WithExactImage()
            .WithArgs("server", "/data")
            .WithEnvironment("MINIO_ROOT_USER", accessKey)
            .WithEnvironment("MINIO_ROOT_PASSWORD", secretKey)
            .WithEnvironment("MINIO_API_STALE_UPLOADS_EXPIRY", "744h") // its default is a day; an upload session can last 720 hours
            .WithVolume("minio-data", "/data")
            .WithHttpEndpoint(targetPort: 9000, name: "api")
            .WithHttpHealthCheck(isCeph ? "/" : "/minio/health/cluster", endpointName: "api")
            .WithIconName("Archive")
            .RunAsProcess(isCeph ? "s3" : "minio");
        var connection = ReferenceExpression.Create($"Endpoint={minio.GetEndpoint("api")};AccessKey={accessKey};SecretKey={secretKey}");
        return new(builder.AddConnectionString("storage", connection), minio);
    }

    public static IResourceBuilder<ProjectResource> WithStorage(this IResourceBuilder<ProjectResource> service, StorageAddress storage) =>
        (storage.Bundled is { } server ? service.WaitFor(server) : service).WithReference(storage.Connection);

    /// <summary>Whether a store is the user's own, whose data are not in the state folder.</summary>
    public static bool HasExternalStore(this IDistributedApplicationBuilder builder) =>
        Array.Exists(["postgres", "messaging", "storage"], name => builder.IsExternal(name));

    private static bool IsExternal(this IDistributedApplicationBuilder builder, string name) =>
        builder.ExecutionContext.IsPublishMode
            ? builder.Configuration.GetValue<bool>(ExternalSetting)
            : !string.IsNullOrWhiteSpace(builder.Configuration.GetConnectionString(name));

    /// <summary>The owner's account is kept apart from the address, because only the migrations may know it.</summary>
    private static (DatabaseAddress, DatabaseAddress) AddExternalDatabases(this IDistributedApplicationBuilder builder)
    {
        IResourceBuilder<ParameterResource> server;
        IResourceBuilder<ParameterResource> account;
        if (builder.ExecutionContext.IsPublishMode)
        {
            server = builder.AddParameter("postgres-server");
            account = builder.AddParameter("postgres-account", secret: true);
        }
        else
        {
            var given = ParsePostgres(builder.Configuration.GetConnectionString("postgres")!);
            NpgsqlConnectionStringBuilder owner = new() { Username = given.Username, Password = given.Password };
            given.Username = given.Password = given.Database = null;
            server = builder.AddParameter("postgres-server", given.ConnectionString);
            account = builder.AddParameter("postgres-account", owner.ConnectionString, secret: true);
        }

        DatabaseAddress Add(string name) =>
            new(
                builder.AddConnectionString(name, ReferenceExpression.Create($"{server};{account};Database={name}")),
                ReferenceExpression.Create($"{server}")
            );
        return (Add("videodb"), Add("storagedb"));
    }

    [SuppressMessage("Design", "MA0054", Justification = "The caught exception can quote the password.")]
    private static NpgsqlConnectionStringBuilder ParsePostgres(string text)
    {
        const string Form =
            "ConnectionStrings:postgres must have the form Host=...;Username=...;Password=... See docs/administering/stores.md.";
        try
        {
            NpgsqlConnectionStringBuilder given = new(text);
            return given is { Host: not null, Username: not null } ? given : throw new DistributedApplicationException(Form);
        }
        catch (ArgumentException)
        {
            throw new DistributedApplicationException(Form);
        }
    }
}

/// <param name="Bundled">The server to wait for, or <see langword="null"/> if it is the user's.</param>
internal sealed record StorageAddress(
    IResourceBuilder<IResourceWithConnectionString> Connection,
    IResourceBuilder<ContainerResource>? Bundled
);
