namespace Storage.Node.Log.Files;

/// <summary>Replaces small files atomically: they are written under a temporary name, flushed and renamed.</summary>
internal static class AtomicFile
{
    private const string Temporary = ".writing";

    /// <summary>Whether a crash left this file. It is deleted at start.</summary>
    public static bool IsLeftover(string name) => name.EndsWith(Temporary, StringComparison.Ordinal);

    /// <summary>Returns when the new content is durable.</summary>
    public static void Replace(ILogDisk disk, string name, ReadOnlyMemory<byte> bytes)
    {
        var temporary = name + Temporary;
        if (disk.Names().Contains(temporary))
        {
            disk.Delete(temporary);
        }

        using (var file = disk.Create(temporary))
        {
            file.Write([bytes], 0);
            file.Flush();
        }

        disk.Rename(temporary, name);
        disk.FlushFolder();
    }

    /// <returns><see langword="null"/> if there is no such file.</returns>
    public static byte[]? Read(ILogDisk disk, string name)
    {
        if (!disk.Names().Contains(name))
        {
            return null;
        }

        using var file = disk.Open(name);
        var bytes = new byte[checked((int)file.Length)];
        return bytes[..file.Read(bytes, 0)];
    }
}
