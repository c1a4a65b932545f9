using System.Collections.Concurrent;
using Storage.Protocol.Chunks;
using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Backups;

/// <summary>Copies a running platform as it is at one moment. docs/administering/backup.md explains why this is consistent.</summary>
internal sealed class BackupCommand(PlatformStores stores, IBackupPlace place, TextWriter output)
{
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(BackupArguments line, CancellationToken ct)
    {
        var keep = line.Number("--keep"); // a wrong number fails before anything is copied

        // 1. From here on, nothing is deleted that the snapshots refer to.
        await using var point = await PointInTime.TakeAsync(stores, ct);
        var backup = KnownBackup.At(point.Videos.At);
        output.WriteLine($"Backup {backup.Name}: the platform as it is now. It goes on; only its cleanup waits.");

        // 2. The databases, and what they refer to.
        await using var plan = await ObjectPlan.OfAsync(point.Videos, stores.Objects, ct);
        var completing = await ObjectPlan.CompletingAsync(point.Videos, ct);
        // Edge copies are copies of objects, and are made again after a restore.
        var copies = await point.Videos.Connection.ListAsync("select id::text from edge_copies", [], row => row.GetString(0), ct);
        var (chunks, chunkBytes) = await point.Chunks.Connection.FirstAsync(
            """
            select count(*), coalesce(sum(size_bytes), 0)::bigint from chunk_placements join chunk_decisions d using (chunk_id)
            where d.video_id <> all($1)
            """,
            [copies.ToArray()],
            row => (row.GetInt64(0), row.GetInt64(1)),
            ct
        );
        if (line.Has("--dry-run"))
        {
            return await TellAsync(plan, chunks, chunkBytes, ct);
        }

        List<StoredFile> files =
        [
            await DumpAsync(backup, PlatformDatabase.Videos, point.Videos, ct),
            await DumpAsync(backup, PlatformDatabase.Chunks, point.Chunks, ct),
        ];
        var schemas = await SchemasAsync(point, ct);
        // An old snapshot keeps Postgres from removing dead rows, which would slow down the platform's queues.
        await point.Videos.DisposeAsync();

        // 3. Objects and chunks. Those that an earlier backup has copied are there already.
        await using FileList done = new();
        List<string> missing = [];
        await using (Progress progress = new("Objects", plan.Count, plan.Bytes, output))
        {
            var planned = FileList.ReadAsync(await plan.ContentAsync(ct), ct);
            missing.AddRange(await CopyObjectsAsync(planned, done, progress, ct));
            var late = await ObjectPlan.CompletedSinceAsync(completing, stores.Objects, ct);
            missing.AddRange(await CopyObjectsAsync(late.ToAsyncEnumerable(), done, progress, ct));
        }

        await using (Progress progress = new("Chunks", chunks, chunkBytes, output))
        {
            var places = ChunkNodes.PlacesAsync(point.Chunks.Connection, "d.video_id <> all($1)", [.. copies], ct);
            missing.AddRange(await CopyChunksAsync(places, done, progress, ct));
        }

        // 4. Nothing was deleted meanwhile, so the backup is complete.
        await point.CheckHoldsAsync(ct);
        files.Add(await WriteAsync(backup, Manifest.ListName, await done.ContentAsync(ct), ct));
        await backup.CompleteAsync(
            place,
            new(point.Videos.At, schemas, stores.AccountSecretMark, files, done.Count, done.Bytes, chunks, missing),
            ct
        );
        output.WriteLine($"Backup {backup.Name} is complete: {done.Count:N0} objects and chunks.");
        if (keep is { } count)
        {
            await Retention.ApplyAsync(place, count, output, ct);
        }

        foreach (var each in missing)
        {
            output.WriteLine($"Not in the backup, because the platform has lost it: {each}.");
        }

        return missing.Count == 0 ? 0 : CommandException.Failed;
    }

    private async Task<int> TellAsync(FileList plan, long chunks, long chunkBytes, CancellationToken ct)
    {
        ConcurrentBag<long> copied = [];
        await Transfer.RunAsync(
            FileList.ReadAsync(await plan.ContentAsync(ct), ct),
            file => file.Name,
            async (file, stop) =>
            {
                if (await place.SizeAsync(KnownBackup.Objects + file.Name, stop) != file.Bytes)
                {
                    copied.Add(file.Bytes);
                }

                return true;
            },
            ct
        );
        output.WriteLine(
            $"""
            Objects: {plan.Count:N0} with {plan.Bytes:N0} bytes; to be copied: {copied.Count:N0} with {copied.Sum():N0} bytes.
            Chunks: {chunks:N0} with {chunkBytes:N0} bytes; those that an earlier backup has are not copied again.
            Nothing was written.
            """
        );
        return 0;
    }

    private static async Task<Dictionary<string, string>> SchemasAsync(PointInTime point, CancellationToken ct)
    {
        return new()
        {
            [PlatformDatabase.Videos.Name] = await LastAsync(point.Videos.Connection),
            [PlatformDatabase.Chunks.Name] = await LastAsync(point.Chunks.Connection),
        };

        async Task<string> LastAsync(NpgsqlConnection database) =>
            (await database.ScalarAsync<string>($"select max(name) from {await SchemaMigrations.TableAsync(database, ct)}", [], ct))!;
    }

    private async Task<StoredFile> DumpAsync(KnownBackup backup, PlatformDatabase database, DatabaseSnapshot snapshot, CancellationToken ct)
    {
        StoredFile? written = null;
        await PostgresPrograms.DumpAsync(
            stores.ConnectionStringOf(database),
            snapshot.Id,
            async dump => written = await WriteAsync(backup, Manifest.DumpOf(database), dump, ct),
            ct
        );
        output.WriteLine($"Database {database.Name}: {written!.Bytes:N0} bytes");
        return written;
    }

    private async Task<StoredFile> WriteAsync(KnownBackup backup, string name, Stream content, CancellationToken ct)
    {
        CheckedStream measured = new(content, name) { Patience = Timeout.InfiniteTimeSpan }; // not disposed: the content is the caller's
        await place.WriteAsync(backup.Folder + name, measured, null, ct);
        return measured.File;
    }

    private Task<IReadOnlyList<string>> CopyObjectsAsync(
        IAsyncEnumerable<StoredFile> files,
        FileList done,
        Progress progress,
        CancellationToken ct
    ) =>
        Transfer.RunAsync(
            files,
            file => file.Name,
            async (file, stop) =>
            {
                if (await KeptAsync(file, stop) is not { } copy)
                {
                    if (await stores.Objects.OpenReadAsync(file.Name, 0, stop) is not { } content)
                    {
                        return false;
                    }

                    await using CheckedStream source = new(content, file.Name, file);
                    await place.WriteAsync(KnownBackup.Objects + file.Name, source, file.Bytes, stop);
                    copy = source.File;
                }

                done.Add(copy);
                progress.Add(copy.Bytes);
                return true;
            },
            ct
        );

    private Task<IReadOnlyList<string>> CopyChunksAsync(
        IAsyncEnumerable<ChunkPlace> places,
        FileList done,
        Progress progress,
        CancellationToken ct
    ) =>
        Transfer.RunAsync(
            places,
            chunk => chunk.ChunkId,
            async (chunk, stop) =>
            {
                StoredFile file = new(StoredFile.Chunks + chunk.ChunkId, chunk.SizeBytes, chunk.Checksum);
                if (await KeptAsync(file, stop) is null)
                {
                    using MemoryStream content = new(await stores.Nodes.ReadAsync(chunk, stop)); // verified by the reader
                    await place.WriteAsync(KnownBackup.Objects + file.Name, content, file.Bytes, stop);
                }

                done.Add(file);
                progress.Add(file.Bytes);
                return true;
            },
            ct
        );

    /// <returns>The copy that an earlier backup has made, or <see langword="null"/> if there is none.</returns>
    private async Task<StoredFile?> KeptAsync(StoredFile file, CancellationToken ct)
    {
        var name = KnownBackup.Objects + file.Name;
        if (await place.SizeAsync(name, ct) != file.Bytes)
        {
            return null;
        }

        if (file.Sha256 is not null)
        {
            return file;
        }

        await using CheckedStream copy = new((await place.OpenReadAsync(name, ct))!, file.Name);
        await copy.CopyToAsync(Stream.Null, ct);
        return copy.File;
    }
}
