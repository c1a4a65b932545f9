using System.Text.Json;
using System.Text.Json.Serialization;

namespace VideoPlatform.Backup.Backups;

/// <summary>Describes a complete backup. It is written last: a backup without one was cut off.</summary>
/// <param name="Point">The moment to which the backup restores.</param>
/// <param name="Schemas">The last migration of each database, by the database's name.</param>
/// <param name="AccountSecret">See <see cref="PlatformStores.AccountSecretMark"/>.</param>
/// <param name="Files">The dumps of the databases, and the list of all objects and chunks.</param>
/// <param name="Objects">The number of objects and chunks.</param>
/// <param name="Bytes">Their size.</param>
/// <param name="Chunks">How many of them are chunks.</param>
/// <param name="Missing">What the databases refer to, but the platform had lost.</param>
internal sealed record Manifest(
    DateTimeOffset Point,
    IReadOnlyDictionary<string, string> Schemas,
    string? AccountSecret,
    IReadOnlyList<StoredFile> Files,
    long Objects,
    long Bytes,
    long Chunks,
    IReadOnlyList<string> Missing
)
{
    public const string ListName = "objects.txt";

    public static string DumpOf(PlatformDatabase database) => $"{database.Name}.dump";

    public StoredFile File(string name) => Files.Single(file => file.Name == name);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(Manifest))]
internal sealed partial class ManifestJson : JsonSerializerContext;
