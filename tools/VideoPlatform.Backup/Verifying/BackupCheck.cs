using VideoPlatform.Backup.Backups;
using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Verifying;

/// <summary>Reads every file of a backup and compares it with the manifest.</summary>
internal sealed class BackupCheck(IBackupPlace place, TextWriter output)
{
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(BackupArguments line, CancellationToken ct)
    {
        var backup = await KnownBackup.FindAsync(place, line.Value("--at"), output, ct);
        var manifest = await backup.ReadAsync(place, ct);
        Differences differences = new(output, line.Has("--repair"));
        foreach (var file in manifest.Files)
        {
            try
            {
                await using var content = await backup.OpenAsync(place, file, ct);
                await content.CopyToAsync(Stream.Null, ct);
            }
            catch (InvalidDataException exception)
            {
                throw new CommandException($"{exception.Message}. Backup {backup.Name} cannot be restored.");
            }
        }

        await using var list = await backup.OpenAsync(place, manifest.File(Manifest.ListName), ct);
        await using (Progress progress = new("Objects and chunks", manifest.Objects, manifest.Bytes, output))
        {
            await Transfer.RunAsync(
                FileList.ReadAsync(list, ct),
                file => file.Name,
                async (file, stop) =>
                {
                    await CompareAsync(file, differences, stop);
                    progress.Add(file.Bytes);
                    return true;
                },
                ct
            );
        }

        return await differences.EndAsync($"Backup {backup.Name} was read, {manifest.Objects:N0} objects and chunks");
    }

    private async Task CompareAsync(StoredFile file, Differences differences, CancellationToken ct)
    {
        var name = KnownBackup.Objects + file.Name;
        if (await place.OpenReadAsync(name, ct) is not { } stored)
        {
            await differences.AddAsync($"{name} is missing", [], ct);
            return;
        }

        await using CheckedStream content = new(stored, name, file);
        try
        {
            await content.CopyToAsync(Stream.Null, ct);
        }
        catch (InvalidDataException exception)
        {
            Repair delete = new("deleted, so that the next backup copies it again", async stop =>
            {
                await place.DeleteAsync([name], stop);
                return true;
            });
            await differences.AddAsync(exception.Message, [delete], ct);
        }
    }
}
