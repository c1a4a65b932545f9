using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Backups;

/// <summary>Copies single objects and chunks from a backup into the platform. What is intact there is not written again.</summary>
internal sealed class FileRestorer(PlatformStores stores, IBackupPlace place)
{
    /// <param name="file">An object, named by its key.</param>
    /// <returns><see langword="false"/> if the backup does not have it.</returns>
    /// <exception cref="InvalidDataException">The backup's copy is damaged.</exception>
    public async Task<bool> RestoreObjectAsync(StoredFile file, CancellationToken ct)
    {
        if (await IsIntactAsync(stores.Objects, file, ct))
        {
            return true;
        }

        if (await OpenAsync(file, ct) is not { } content)
        {
            return false;
        }

        await using (content)
        {
            await stores.Objects.PutStreamAsync(file.Name, content, file.Bytes, ct);
        }

        return true;
    }

    /// <param name="file">A chunk, named by <see cref="StoredFile.Chunks"/> and its id.</param>
    /// <param name="placements">The chunk store's database that says where the chunk is from now on.</param>
    /// <returns><see langword="false"/> if the backup does not have it.</returns>
    /// <exception cref="InvalidDataException">The backup's copy is damaged.</exception>
    public async Task<bool> RestoreChunkAsync(StoredFile file, NpgsqlDataSource placements, CancellationToken ct)
    {
        if (await OpenAsync(file, ct) is not { } content)
        {
            return false;
        }

        using MemoryStream bytes = new();
        await using (content)
        {
            await content.CopyToAsync(bytes, ct);
        }

        await stores.Nodes.StoreAsync(file.Name[StoredFile.Chunks.Length..], bytes.ToArray(), placements, ct);
        return true;
    }

    /// <summary>Reads an object and compares it with what it should be.</summary>
    public static async Task<bool> IsIntactAsync(ObjectStore objects, StoredFile file, CancellationToken ct)
    {
        if (await objects.SizeAsync(file.Name, ct) != file.Bytes || await objects.OpenReadAsync(file.Name, 0, ct) is not { } stored)
        {
            return false;
        }

        await using CheckedStream content = new(stored, file.Name, file);
        try
        {
            await content.CopyToAsync(Stream.Null, ct);
            return true;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    private async Task<Stream?> OpenAsync(StoredFile file, CancellationToken ct) =>
        await place.OpenReadAsync(KnownBackup.Objects + file.Name, ct) is { } content ? new CheckedStream(content, file.Name, file) : null;
}
