using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace VideoPlatform.Portability;

/// <summary>
/// Opens a file unless it is a link, a pipe or a folder. Linux checks the opened file, so no process can replace it in between. The
/// fallback checks for a link first.
/// </summary>
public static class RegularFile
{
    private const int NonBlocking = 0x800;
    private const int CloseOnExec = 0x8_0000;
    private const int NoEntry = 2;
    private const int NoDevice = 6;
    private const int TooManyLinks = 40;

    private static int NoFollow => RuntimeInformation.ProcessArchitecture is Architecture.Arm or Architecture.Arm64 ? 0x8000 : 0x2_0000;

    /// <returns><see langword="null"/> if it is not a regular file.</returns>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    public static FileStream? OpenRead(string path)
    {
        if ((HostSystem.IsLinux ? OpenWithoutFollowing(path) : CheckAndOpen(path)) is not { } handle)
        {
            return null;
        }
        FileStream stream = new(handle, FileAccess.Read);
        if (stream.CanSeek && !File.GetAttributes(handle).HasFlag(FileAttributes.Directory))
        {
            return stream;
        }
        stream.Dispose();
        return null;
    }

    [SupportedOSPlatform("linux")]
    private static SafeFileHandle? OpenWithoutFollowing(string path) =>
        Libc.Open(path, NoFollow | NonBlocking | CloseOnExec) is >= 0 and var file
            ? new(file, ownsHandle: true)
            : Marshal.GetLastPInvokeError() switch
            {
                TooManyLinks or NoDevice => null,
                NoEntry => throw new FileNotFoundException($"{Path.GetFileName(path)} does not exist.", path),
                var error => throw new IOException($"{Path.GetFileName(path)} cannot be opened: {Marshal.GetPInvokeErrorMessage(error)}."),
            };

    /// <summary>Opens for writing too, because opening a pipe only for reading waits for a writer.</summary>
    private static SafeFileHandle? CheckAndOpen(string path) =>
        (File.GetAttributes(path) & (FileAttributes.ReparsePoint | FileAttributes.Directory)) == FileAttributes.None
            ? File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete)
            : null;
}
