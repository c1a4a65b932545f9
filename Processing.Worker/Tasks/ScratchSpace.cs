using VideoPlatform.Portability;

namespace Processing.Worker.Tasks;

/// <summary>The scratch disk has too little free space for a task.</summary>
public sealed class ScratchFullException(string message) : Exception(message);

/// <summary>The scratch disk is too small for a task, even when it is empty.</summary>
public sealed class ScratchTooSmallException(string message) : Exception(message);

/// <summary>A folder that is removed when disposed.</summary>
public sealed class ScratchFolder(ScratchSpace scratch, string path) : IDisposable
{
    public string Path => path;

    public void Dispose() => scratch.Remove(path);
}

/// <summary>
/// Manages this process's folder on the scratch disk, with one folder per lease and the cached sources. A lock file is held while the
/// process lives. Each worker that starts removes the folders of processes that were killed.
/// </summary>
public sealed partial class ScratchSpace : IDisposable
{
    private const string LockName = "lock";
    private const string Prefix = "videoplatform-worker-";

    private readonly FileStream _lock;
    private readonly long _reserveBytes;
    private readonly ILogger<ScratchSpace> _logger;

    public ScratchSpace(WorkerOptions options, TranscoderOptions transcoder, ILogger<ScratchSpace> logger)
    {
        _logger = logger;
        _reserveBytes = options.ReserveBytes;
        var parent = new[] { options.ScratchPath, transcoder.TempDir }.FirstOrDefault(path => path.Length > 0) is { } path
            ? Path.GetFullPath(path)
            : Path.GetTempPath();
        Directory.CreateDirectory(parent);
        RemoveDead(parent);
        var name = $"{Prefix}{Environment.ProcessId}-{Guid.NewGuid():N}";
        // Locked before it gets its final name. Otherwise a worker that starts now could remove it as a dead process's folder.
        // Windows cannot rename a folder that has an open file.
        var staged = Path.Combine(parent, HostSystem.IsUnix ? $".{name}" : name);
        SandboxFiles.CreatePassage(staged);
        _lock = new(Path.Combine(staged, LockName), FileMode.Create, FileAccess.ReadWrite, FileShare.None);
        Root = Path.Combine(parent, name);
        if (staged != Root)
        {
            Directory.Move(staged, Root);
        }

        Sources = Path.Combine(Root, "sources");
        SandboxFiles.CreatePassage(Sources);
    }

    public string Root { get; }

    public string Sources { get; }

    /// <summary>Creates the folder of a lease. Lease tokens of tasks and live sessions come from one sequence.</summary>
    public ScratchFolder Create(long leaseToken)
    {
        var folder = Path.Combine(Root, $"lease-{leaseToken}");
        SandboxFiles.CreatePassage(folder);
        return new(this, folder);
    }

    public void Remove(string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotRemoved(_logger, folder, exception.Message);
        }
    }

    /// <summary>Checks that the disk is writable and larger than the reserve.</summary>
    /// <returns>What is wrong, or <see langword="null"/>.</returns>
    public string? FindFault()
    {
        try
        {
            var probe = Path.Combine(Root, $"probe-{Guid.NewGuid():N}");
            File.WriteAllBytes(probe, new byte[1]);
            File.Delete(probe);
            DriveInfo disk = new(Root);
            return disk.TotalSize > _reserveBytes
                ? null
                : $"its scratch disk has only {disk.TotalSize} bytes, which is not more than the reserve of {_reserveBytes} bytes";
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return $"it cannot write to its scratch disk: {exception.Message}";
        }
    }

    /// <summary>Checks that a file of this size leaves the reserve free.</summary>
    /// <param name="heldBytes">What the task already has on the disk.</param>
    /// <exception cref="ScratchFullException">Too little space is free now.</exception>
    /// <exception cref="ScratchTooSmallException">The disk would be too small even if it were empty.</exception>
    public void Admit(long bytes, long heldBytes = 0)
    {
        DriveInfo disk = new(Root);
        if (disk.TotalSize - heldBytes - bytes < _reserveBytes)
        {
            throw new ScratchTooSmallException(
                $"The scratch disk has {disk.TotalSize} bytes, but {heldBytes + bytes} bytes plus a reserve of {_reserveBytes} "
                    + "are needed. Use a larger disk."
            );
        }

        var free = disk.AvailableFreeSpace;
        if (free - bytes < _reserveBytes)
        {
            throw new ScratchFullException(
                $"The scratch disk has {free} free bytes, but {bytes} bytes plus a reserve of {_reserveBytes} are needed."
            );
        }
    }

    public void Dispose()
    {
        _lock.Dispose();
        Remove(Root);
    }

    private void RemoveDead(string parent)
    {
        foreach (var folder in Directory.EnumerateDirectories(parent, $"{Prefix}*"))
        {
            try
            {
                // Fails while the folder's process lives, because it holds the lock.
                new FileStream(Path.Combine(folder, LockName), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None).Dispose();
                Directory.Delete(folder, recursive: true);
                Log.DeadRemoved(_logger, folder);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // The process lives, or another worker is removing the folder.
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Removed {Folder}, left by a worker that was killed")]
        public static partial void DeadRemoved(ILogger logger, string folder);

        [LoggerMessage(LogLevel.Warning, "{Folder} could not be removed: {Reason}")]
        public static partial void NotRemoved(ILogger logger, string folder, string reason);
    }
}
