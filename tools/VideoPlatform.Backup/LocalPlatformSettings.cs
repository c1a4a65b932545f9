using System.Text.Json;
using Microsoft.Extensions.Configuration;

namespace VideoPlatform.Backup;

/// <summary>Finds a platform that <c>./run</c> started: its addresses, and the secrets that it generated.</summary>
internal static class LocalPlatformSettings
{
    /// <summary>The default for <c>--state</c>. The scripts set it to the checkout's own folder.</summary>
    private const string Setting = "State:Folder";

    /// <summary>The AppHost writes it into the state folder once everything is healthy.</summary>
    private const string Endpoints = "endpoints.json";

    /// <summary>Adds the settings of the platform in the state folder, unless the configuration itself names a platform.</summary>
    public static IConfiguration Apply(IConfiguration configuration, BackupArguments line)
    {
        string[] naming = line.Command == "preflight" ? ["videodb", "postgres", "messaging", "storage"] : ["videodb"];
        var folder = line.Value("--state")
            ?? (naming.All(name => configuration.GetConnectionString(name) is null) ? configuration[Setting] : null);
        var endpoints = line.Value("--endpoints") ?? Path.Combine(folder ?? "", Endpoints);
        return new ConfigurationBuilder()
            .AddInMemoryCollection(configuration.GetConnectionString("postgres") is { Length: > 0 } server ? DatabasesOf(server) : [])
            .AddConfiguration(configuration)
            .AddInMemoryCollection(folder is not null && File.Exists(endpoints) ? Read(folder, endpoints) : [])
            .Build();
    }

    private static Dictionary<string, string?> DatabasesOf(string server) =>
        PlatformDatabase.All.ToDictionary(each => $"ConnectionStrings:{each.Name}", string? (each) => $"{server};Database={each.Name}");

    /// <summary>A server that a connection string has replaced has no address in the file.</summary>
    private static Dictionary<string, string?> Read(string folder, string endpoints)
    {
        var addresses = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(File.ReadAllText(endpoints))!;
        Uri? Address(string name) => addresses.TryGetValue(name, out var address) ? new(address.ToString()) : null;
        string? Secret(string name) =>
            Path.Combine(folder, "secrets", name) is var file && File.Exists(file) ? File.ReadAllText(file) : null;
        Dictionary<string, string?> settings = [];
        if (Address("postgres") is { } postgres)
        {
            NpgsqlConnectionStringBuilder connection = new()
            {
                Host = postgres.Host,
                Port = postgres.Port,
                Username = "postgres",
                Password = Secret("postgres-password"),
            };
            settings = DatabasesOf(connection.ConnectionString);
        }

        if (Address("messaging") is { } broker)
        {
            settings["ConnectionStrings:messaging"] = $"amqp://guest:{Secret("messaging-password")}@{broker.Authority}";
        }

        if (Address("minio") is { OriginalString: var s3 })
        {
            settings["ConnectionStrings:storage"] = $"Endpoint={s3};AccessKey=videoplatform;SecretKey={Secret("storage-secret-key")}";
        }

        settings[PlatformStores.ChunkCredentialSetting] = Secret("writer-credential");
        settings[PlatformStores.AccountSecretSetting] = Secret("account-secret");
        return settings;
    }
}
