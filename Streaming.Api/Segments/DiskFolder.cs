using Microsoft.Win32.SafeHandles;
using VideoPlatform.Portability;

namespace Streaming.Api.Segments;

/// <summary>
/// This process's own folder for the disk cache. The process holds a lock file open while it runs. At start, every process removes the
/// folders whose lock is free: their processes were killed.
/// </summary>
public sealed class DiskFolder : IDisposable
{
    private const string Prefix = "replica-";
    private const string LockSuffix = ".lock";
    private const int Tries = 3;

    private readonly FileStream _lock;
    private long _files;

    /// <param name="root">The folder that all replicas on this machine share, or <see langword="null"/> for one in the temporary
    /// folder.</param>
    public DiskFolder(string? root)
    {
        root ??= $"{System.IO.Path.GetTempPath()}videoplatform-streaming-{Environment.UserName}";
        FileRights.CreatePrivateFolder(root);
        RemoveOrphans(root);
        (Path, _lock) = Take(root);
        FileRights.CreatePrivateFolder(Path);
    }

    public string Path { get; }

    /// <summary>Returns a name that was not used before.</summary>
    public string NextFile() => $"{Path}/{Interlocked.Increment(ref _files)}";

    public static SafeFileHandle Create(string path) =>
        File.OpenHandle(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>Deletes a file. One that cannot be deleted is deleted with the folder.</summary>
    public static void TryDelete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Deleted already, or later with the folder.
        }
    }

    public void Dispose()
    {
        Remove(Path);
        _lock.Dispose();
    }

    private static (string Path, FileStream Lock) Take(string root)
    {
        for (var tries = 1; ; tries++)
        {
            var path = $"{root}/{Prefix}{Guid.CreateVersion7():N}";
            try
            {
                return (
                    path,
                    new(path + LockSuffix, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose)
                );
            }
            catch (IOException) when (tries < Tries)
            {
                // Another process opened the file between its creation and its locking.
            }
        }
    }

    private static void RemoveOrphans(string root)
    {
        foreach (var lockFile in Directory.GetFiles(root, Prefix + "*" + LockSuffix))
        {
            try
            {
                using FileStream held = new(lockFile, FileMode.Open, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose);
                Remove(lockFile[..^LockSuffix.Length]);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // Its process is running, or another one is removing it.
            }
        }
    }

    private static void Remove(string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // Deleted already.
        }
    }
}
