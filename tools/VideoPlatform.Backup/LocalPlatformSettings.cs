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
        var folder = line.Value("--state") ?? (configuration.GetConnectionString("videodb") is null ? configuration[Setting] : null);
        var endpoints = line.Value("--endpoints") ?? Path.Combine(folder ?? "", Endpoints);
        return folder is null || !File.Exists(endpoints)
            ? configuration
            : new ConfigurationBuilder().AddConfiguration(configuration).AddInMemoryCollection(Read(folder, endpoints)).Build();
    }

    private static IEnumerable<KeyValuePair<string, string?>> Read(string folder, string endpoints)
    {
        var addresses = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(File.ReadAllText(endpoints))!;
        string Address(string name) =>
            addresses.TryGetValue(name, out var address)
                ? address.ToString()
                : throw new CommandException($"{endpoints} has no address of {name}. Start the platform with this version's ./run.");
        string? Secret(string name) =>
            Path.Combine(folder, "secrets", name) is var file && File.Exists(file) ? File.ReadAllText(file) : null;
        Uri postgres = new(Address("postgres"));
        foreach (var database in PlatformDatabase.All)
        {
            NpgsqlConnectionStringBuilder connection = new()
            {
                Host = postgres.Host,
                Port = postgres.Port,
                Username = "postgres",
                Password = Secret("postgres-password"),
                Database = database.Name,
            };
            yield return new($"ConnectionStrings:{database.Name}", connection.ConnectionString);
        }

        yield return new(
            "ConnectionStrings:storage",
            $"Endpoint={Address("minio")};AccessKey=videoplatform;SecretKey={Secret("storage-secret-key")}"
        );
        yield return new(PlatformStores.ChunkCredentialSetting, Secret("writer-credential"));
        yield return new(PlatformStores.AccountSecretSetting, Secret("account-secret"));
    }
}
