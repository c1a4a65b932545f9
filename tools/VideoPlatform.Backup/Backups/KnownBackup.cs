using System.Text.Json;
using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Backups;

/// <summary>
/// A backup in a place: <c>backups/NAME/</c> with its manifest, dumps and list of objects. The objects themselves are in <c>objects/</c>,
/// where all backups of the place share them.
/// </summary>
/// <param name="Name">The time of its point.</param>
internal sealed record KnownBackup(string Name, bool IsComplete)
{
    public const string Objects = "objects/";

    private const string All = "backups/";
    private const string ManifestName = "manifest.json";

    public string Folder => $"{All}{Name}/";

    public static KnownBackup At(DateTimeOffset point) => new(point.UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'"), IsComplete: false);

    /// <summary>Lists all backups, newest first.</summary>
    public static async Task<List<KnownBackup>> ListAsync(IBackupPlace place, CancellationToken ct) =>
        [
            .. (await place.ListAsync(All, ct).ToListAsync(ct))
                .GroupBy(file => file.Split('/')[1])
                .Select(files => new KnownBackup(files.Key, files.Any(file => file.EndsWith($"/{ManifestName}", StringComparison.Ordinal))))
                .OrderByDescending(backup => backup.Name, StringComparer.Ordinal),
        ];

    /// <param name="name">The backup's name, or <see langword="null"/> for the newest complete one.</param>
    /// <exception cref="CommandException">There is none, or it is incomplete.</exception>
    public static async Task<KnownBackup> FindAsync(IBackupPlace place, string? name, TextWriter output, CancellationToken ct)
    {
        var all = await ListAsync(place, ct);
        foreach (var cut in all.TakeWhile(backup => !backup.IsComplete && name is null))
        {
            output.WriteLine($"Backup {cut.Name} is incomplete: it was cut off, or is still running. An older one is used.");
        }

        var found = all.Find(backup => name is null ? backup.IsComplete : backup.Name == name)
            ?? throw new CommandException(name is null ? "There is no complete backup." : $"There is no backup {name}.");
        return found.IsComplete
            ? found
            : throw new CommandException($"Backup {name} is incomplete: it was cut off, or is still running. It cannot be restored.");
    }

    public async Task<Manifest> ReadAsync(IBackupPlace place, CancellationToken ct)
    {
        await using var file = await place.OpenReadAsync(Folder + ManifestName, ct)
            ?? throw new CommandException($"Backup {Name} has no manifest any more.");
        return (await JsonSerializer.DeserializeAsync(file, ManifestJson.Default.Manifest, ct))!;
    }

    public async Task CompleteAsync(IBackupPlace place, Manifest manifest, CancellationToken ct)
    {
        await place.FlushAsync(ct);
        using MemoryStream content = new(JsonSerializer.SerializeToUtf8Bytes(manifest, ManifestJson.Default.Manifest));
        await place.WriteAsync(Folder + ManifestName, content, content.Length, ct);
        await place.FlushAsync(ct);
    }

    /// <summary>Opens a file that the manifest names. Its end is reported only if it is intact.</summary>
    public async Task<Stream> OpenAsync(IBackupPlace place, StoredFile file, CancellationToken ct) =>
        await place.OpenReadAsync(Folder + file.Name, ct) is { } content
            ? new CheckedStream(content, Folder + file.Name, file)
            : throw new InvalidDataException($"{Folder}{file.Name} is missing");

    /// <summary>Deletes the backup, its manifest first, so that no incomplete one looks complete.</summary>
    public async Task DeleteAsync(IBackupPlace place, CancellationToken ct)
    {
        await place.DeleteAsync([Folder + ManifestName], ct);
        await place.DeleteAsync(await place.ListAsync(Folder, ct).ToListAsync(ct), ct);
    }
}
