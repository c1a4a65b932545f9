using VideoPlatform.Backup.Backups;
using VideoPlatform.Backup.Places;
using VideoPlatform.Backup.Verifying;

namespace VideoPlatform.Backup.Restoring;

/// <summary>
/// Restores a backup into a running platform. First everything is copied beside what the platform uses, then the databases are exchanged. A
/// restore that is cut off before that has changed nothing, and can be repeated.
/// </summary>
internal sealed class RestoreCommand(PlatformStores stores, IBackupPlace place, TextWriter output)
{
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(BackupArguments line, CancellationToken ct)
    {
        var backup = await KnownBackup.FindAsync(place, line.Value("--at"), output, ct);
        var manifest = await backup.ReadAsync(place, ct);
        output.WriteLine(
            $"Backup {backup.Name}: as of {manifest.Point:u}, {manifest.Objects:N0} objects and chunks, {manifest.Bytes:N0} bytes."
        );
        await CheckAsync(manifest, line.Has("--replace"), ct);
        if (line.Has("--dry-run"))
        {
            output.WriteLine("It can be restored. Nothing was changed. The command verify reads all of its files.");
            return 0;
        }

        await using (var hold = await PointInTime.HoldAsync(stores, ct))
        {
            await using var videos = await RestoreAsync(backup, manifest, PlatformDatabase.Videos, ct);
            await using var chunks = await RestoreAsync(backup, manifest, PlatformDatabase.Chunks, ct);
            await RestoreFilesAsync(backup, manifest, chunks.Source, line.Has("--damaged"), ct);
            var copies = await Adaptation.AdaptVideosAsync(videos.Source, stores.Objects, manifest.Point, ct);
            var nodes = await stores.Chunks.ScalarAsync<string>("select coalesce(jsonb_agg(to_jsonb(n)), '[]')::text from nodes n", [], ct);
            await Adaptation.AdaptChunksAsync(chunks.Source, nodes!, copies, ct);
            await RestoredDatabase.CheckSessionsAsync(stores.Videos, ct);
            await RestoredDatabase.CheckSessionsAsync(stores.Chunks, ct);
            foreach (var database in (RestoredDatabase[])[chunks, videos])
            {
                output.WriteLine($"The database that was replaced is kept as {await database.ReplaceCurrentAsync(ct)}.");
            }
        }

        output.WriteLine($"The platform is restored to {manifest.Point:u}. Comparing it:");
        await using var restored = stores.Reopen();
        return await new PlatformCheck(restored, from: null, output).AfterRestoreAsync(ct);
    }

    /// <exception cref="CommandException">The backup cannot be restored into this platform.</exception>
    private async Task CheckAsync(Manifest manifest, bool replaces, CancellationToken ct)
    {
        foreach (var database in PlatformDatabase.All)
        {
            if (!database.Scripts.GetManifestResourceNames().Contains(manifest.Schemas[database.Name]))
            {
                throw new CommandException(
                    $"The backup is from a newer version: {manifest.Schemas[database.Name]} is unknown here. Update the platform first."
                );
            }
        }

        if (!replaces && await stores.Videos.ScalarAsync<bool>("select exists (select from videos)", [], ct))
        {
            throw new CommandException(
                "This platform has videos. Restore into a new one, or add --replace: its databases are then kept under other names."
            );
        }

        if (manifest.Chunks > 0 && (await stores.Nodes.ListAsync(healthy: true, ct)).Count == 0)
        {
            throw new CommandException(
                "The backup needs the chunk store, but this platform has no healthy storage node. Nothing was changed. Start the nodes "
                    + "first. With Compose, set CHUNK_STORE=true in deploy/.env and run deploy/replace all; with Helm, set "
                    + "chunkStore.enabled; with ./run, omit --minimal."
            );
        }

        if (manifest.AccountSecret is { } mark && stores.AccountSecretMark is { } own && own != mark)
        {
            output.WriteLine(
                "Accounts:Secret is not the one of the backup's platform. People can log in, but default API keys, stream keys and webhook "
                    + "secrets do not work. To keep them, start this platform with the old secret; see docs/administering/backup.md."
            );
        }

        foreach (var missing in manifest.Missing)
        {
            output.WriteLine($"Not in the backup, because the platform had lost it: {missing}.");
        }
    }

    private async Task<RestoredDatabase> RestoreAsync(
        KnownBackup backup,
        Manifest manifest,
        PlatformDatabase database,
        CancellationToken ct
    )
    {
        await using var dump = await backup.OpenAsync(place, manifest.File(Manifest.DumpOf(database)), ct);
        var other = stores.ConnectionStringOf(PlatformDatabase.All.First(each => each != database));
        var restored = await RestoredDatabase.CreateAsync(database, stores.ConnectionStringOf(database), other, dump, ct);
        output.WriteLine($"Database {database.Name}: restored beside the current one");
        return restored;
    }

    /// <param name="placements">The restored database of the chunk store.</param>
    private async Task RestoreFilesAsync(
        KnownBackup backup,
        Manifest manifest,
        NpgsqlDataSource placements,
        bool acceptsDamage,
        CancellationToken ct
    )
    {
        FileRestorer restorer = new(stores, place);
        await stores.Objects.EnsureBucketAsync(ct);
        await using var list = await backup.OpenAsync(place, manifest.File(Manifest.ListName), ct);
        IReadOnlyList<string> broken;
        await using (Progress progress = new("Objects and chunks", manifest.Objects, manifest.Bytes, output))
        {
            broken = await Transfer.RunAsync(
                FileList.ReadAsync(list, ct),
                file => file.Name,
                async (file, stop) =>
                {
                    var isRestored = file.Name.StartsWith(StoredFile.Chunks, StringComparison.Ordinal)
                        ? await restorer.RestoreChunkAsync(file, placements, stop)
                        : await restorer.RestoreObjectAsync(file, stop);
                    progress.Add(file.Bytes);
                    return isRestored;
                },
                ct
            );
        }

        foreach (var each in broken)
        {
            output.WriteLine($"In the backup, {each}.");
        }

        if (broken.Count > 0 && !acceptsDamage)
        {
            throw new CommandException(
                $"{broken.Count:N0} files could not be restored. The platform has not been changed. --damaged restores all others."
            );
        }
    }
}
