using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace VideoPlatform.Portability;

/// <summary>Makes writes durable, and recognises a full disk.</summary>
public static class Disks
{
    private const int ReadOnly = 0; // O_RDONLY
    private const int NoSpace = 28; // ENOSPC
    private const uint WindowsDiskFull = 0x8007_0070;
    private const uint WindowsHandleDiskFull = 0x8007_0027;

    private static int QuotaExceeded => OperatingSystem.IsLinux() ? 122 : 69; // EDQUOT

    public static bool IsFull(IOException failure) =>
        (uint)failure.HResult is NoSpace or WindowsDiskFull or WindowsHandleDiskFull || failure.HResult == QuotaExceeded;

    /// <summary>Flushes the names in a folder, which a file's flush does not cover. The fallback leaves that to the file system.</summary>
    public static void FlushFolder(string folder)
    {
        if (HostSystem.IsUnix)
        {
            Flush(folder, Libc.Sync);
        }
    }

    /// <summary>Flushes everything below a folder: on Linux with one call for its file system, otherwise file by file.</summary>
    public static void FlushTree(string folder)
    {
        if (HostSystem.IsLinux)
        {
            Flush(folder, LinuxLibc.SyncFileSystem);
            return;
        }
        foreach (var path in Directory.EnumerateFiles(folder))
        {
            using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.FlushToDisk(file);
        }
        foreach (var inner in Directory.EnumerateDirectories(folder))
        {
            FlushTree(inner);
        }
        FlushFolder(folder);
    }

    [UnsupportedOSPlatform("windows")]
    private static void Flush(string folder, Func<SafeFileHandle, int> flush)
    {
        using SafeFileHandle opened = new(Libc.Open(folder, ReadOnly), ownsHandle: true); // .NET cannot open folders
        if (opened.IsInvalid || flush(opened) < 0)
        {
            throw new IOException($"{folder} could not be flushed to the disk: {Marshal.GetLastPInvokeErrorMessage()}.");
        }
    }
}
