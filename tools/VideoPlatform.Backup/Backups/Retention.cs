using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using VideoPlatform.Backup.Places;

namespace VideoPlatform.Backup.Backups;

/// <summary>Deletes old backups, and the objects that only they needed.</summary>
internal static class Retention
{
    private const int Batch = 1000;

    /// <param name="keep">The number of complete backups that stay. Incomplete ones are deleted.</param>
    public static async Task ApplyAsync(IBackupPlace place, int keep, TextWriter output, CancellationToken ct)
    {
        var all = await KnownBackup.ListAsync(place, ct);
        List<KnownBackup> kept = [.. all.Where(backup => backup.IsComplete).Take(keep)];
        foreach (var old in all.Except(kept))
        {
            await old.DeleteAsync(place, ct);
            output.WriteLine($"Backup {old.Name} was deleted.");
        }

        // Only eight bytes of each name's digest: if two names share them, an object stays too long.
        HashSet<long> needed = [];
        foreach (var backup in kept)
        {
            var manifest = await backup.ReadAsync(place, ct);
            await using var list = await backup.OpenAsync(place, manifest.File(Manifest.ListName), ct);
            await foreach (var file in FileList.ReadAsync(list, ct))
            {
                needed.Add(MarkOf(KnownBackup.Objects + file.Name));
            }
        }

        var deleted = 0;
        await foreach (var unneeded in place.ListAsync(KnownBackup.Objects, ct).Where(name => !needed.Contains(MarkOf(name))).Chunk(Batch))
        {
            await place.DeleteAsync(unneeded, ct);
            deleted += unneeded.Length;
        }

        output.WriteLine($"{deleted:N0} objects that only deleted backups needed were deleted.");
    }

    private static long MarkOf(string name) => BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(name)));
}
