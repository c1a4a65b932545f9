using Microsoft.Win32.SafeHandles;
using VideoPlatform.Portability;

namespace Storage.Node.Log.Files;

/// <summary>Real files in one folder.</summary>
public sealed class FolderDisk(string folder) : ILogDisk
{
    private readonly DriveInfo _drive = new(folder);

    public IReadOnlyList<string> Names() => [.. Directory.EnumerateFiles(folder).Select(path => Path.GetFileName(path))];

    public ILogFile Create(string name) => Guarded(() => new LogFile(Open(name, FileMode.CreateNew)));

    public ILogFile Open(string name) => new LogFile(Open(name, FileMode.Open));

    public void Rename(string from, string to) => File.Move(PathOf(from), PathOf(to), overwrite: true);

    public void Delete(string name) => File.Delete(PathOf(name));

    public void FlushFolder() => Disks.FlushFolder(folder);

    /// <summary>Counts like df: space that is reserved for root is neither used nor free.</summary>
    public double UsedPercent()
    {
        var used = _drive.TotalSize - _drive.TotalFreeSpace;
        var reachable = used + _drive.AvailableFreeSpace;
        return reachable == 0 ? 100 : 100.0 * used / reachable;
    }

    private static T Guarded<T>(Func<T> action)
    {
        try
        {
            return action();
        }
        catch (IOException exception) when (Disks.IsFull(exception))
        {
            throw new DiskFullException("The disk is full.", exception);
        }
    }

    // Files are not locked: the folder is (FolderLock), and an flock on each would only cost time.
    private SafeFileHandle Open(string name, FileMode mode) =>
        File.OpenHandle(PathOf(name), mode, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);

    private string PathOf(string name) => Path.Combine(folder, name);

    private sealed class LogFile(SafeFileHandle handle) : ILogFile
    {
        public long Length => RandomAccess.GetLength(handle);

        public int Read(Span<byte> buffer, long offset)
        {
            var read = 0;
            while (read < buffer.Length && RandomAccess.Read(handle, buffer[read..], offset + read) is > 0 and var more)
            {
                read += more;
            }

            return read;
        }

        public void Write(IReadOnlyList<ReadOnlyMemory<byte>> buffers, long offset) =>
            Guarded(() =>
            {
                RandomAccess.Write(handle, buffers, offset);
                return true;
            });

        public void Truncate(long length) => RandomAccess.SetLength(handle, length);

        public void Flush() =>
            Guarded(() =>
            {
                RandomAccess.FlushToDisk(handle);
                return true;
            });

        public void Dispose() => handle.Dispose();
    }
}
