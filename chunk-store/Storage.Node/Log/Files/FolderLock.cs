namespace Storage.Node.Log.Files;

/// <summary>Prevents two processes from using one folder. The end of the process, even by a kill, releases the lock.</summary>
public static class FolderLock
{
    private const string Name = "lock";

    /// <exception cref="InvalidOperationException">Another process holds the lock.</exception>
    public static IDisposable Take(string folder)
    {
        try
        {
            return File.OpenHandle(Path.Combine(folder, Name), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException exception)
        {
            throw new InvalidOperationException(
                $"DATA_DIR {folder} is in use by another process. Give every node its own folder, or stop the other process.",
                exception
            );
        }
    }
}
