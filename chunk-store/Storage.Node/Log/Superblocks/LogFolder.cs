using System.Globalization;
using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;

namespace Storage.Node.Log.Superblocks;

/// <summary>The node's superblocks by number, and the names of their files.</summary>
public sealed class LogFolder(ILogDisk disk, long superblockBytes) : IDisposable
{
    private readonly Lock _lock = new();
    private readonly SortedDictionary<uint, Superblock> _superblocks = [];
    private uint _highest;
    private volatile Superblock? _active;
    private Fence _fence;

    public ILogDisk Disk => disk;

    /// <summary>The superblock that is written to, or <see langword="null"/> before the first write and after a failure.</summary>
    public Superblock? Active => _active;

    public static string FileOf(uint number) => $"{number:D8}.superblock";

    public static string CheckpointOf(uint number) => $"{number:D8}.checkpoint";

    /// <returns><see langword="null"/> if this is not a superblock file's name.</returns>
    public static uint? NumberOf(string name) =>
        uint.TryParse(Path.GetFileNameWithoutExtension(name), NumberStyles.None, null, out var number) && name == FileOf(number)
            ? number
            : null;

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<Superblock> All()
    {
        lock (_lock)
        {
            return [.. _superblocks.Values];
        }
    }

    /// <summary>Adds a superblock, in order of their numbers.</summary>
    /// <param name="isContinued">Whether further frames can be appended to it.</param>
    public void Adopt(Superblock superblock, bool isContinued)
    {
        lock (_lock)
        {
            _superblocks.Add(superblock.Number, superblock);
            _highest = Math.Max(_highest, superblock.Number);
            _active = isContinued ? superblock : null;
        }
    }

    /// <summary>Whether a batch can begin at this offset of a superblock.</summary>
    public bool HasRoomAt(long offset) => offset < superblockBytes;

    /// <summary>Returns the active superblock, or a new one if that is full or missing. Its file and name are durable.</summary>
    public Superblock Writable()
    {
        if (Active is { } active && HasRoomAt(active.End))
        {
            return active;
        }

        var identity = SuperblockIdentity.Draw(_highest + 1);
        var file = disk.Create(FileOf(identity.Number));
        try
        {
            file.Write([new SuperblockHeader(identity, _fence).ToBytes()], 0);
            file.Flush();
            disk.FlushFolder();
        }
        catch
        {
            file.Dispose();
            Forget(identity.Number);
            throw;
        }

        Superblock begun = new(identity, file, SuperblockHeader.Bytes) { Fence = _fence };
        Adopt(begun, isContinued: true);
        return begun;
    }

    /// <summary>Ends writing to a superblock that failed. Its acknowledged records stay readable; without any, it is deleted.</summary>
    public void TakeOut(Superblock failed)
    {
        lock (_lock)
        {
            _active = null;
            if (failed.End > SuperblockHeader.Bytes)
            {
                _fence = new(failed.Number, failed.End);
                return;
            }

            _superblocks.Remove(failed.Number);
        }

        failed.Dispose();
        Forget(failed.Number);
    }

    /// <summary>Returns when the deletion is durable, so that a crash cannot undo it and keep a later one.</summary>
    public void Remove(Superblock superblock)
    {
        disk.Delete(FileOf(superblock.Number));
        disk.Delete(CheckpointOf(superblock.Number));
        disk.FlushFolder();
        lock (_lock)
        {
            _superblocks.Remove(superblock.Number);
        }

        superblock.Dispose();
    }

    public void Dispose()
    {
        foreach (var superblock in All())
        {
            superblock.Dispose();
        }
    }

    /// <summary>Best effort: the next start deletes files without frames.</summary>
    private void Forget(uint number)
    {
        try
        {
            disk.Delete(FileOf(number));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _highest = Math.Max(_highest, number);
        }
    }
}
