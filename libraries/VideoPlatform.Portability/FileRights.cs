using System.Runtime.Versioning;

namespace VideoPlatform.Portability;

/// <summary>Sets Unix modes and owners. Without them, a file inherits the rights of its folder.</summary>
public static class FileRights
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const int WorkingDirectory = -100; // AT_FDCWD
    private const uint BasicStatus = 0x7ff; // STATX_BASIC_STATS

    public static void CreatePrivateFolder(string path) =>
        _ = HostSystem.IsUnix ? Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute) : Directory.CreateDirectory(path);

    public static FileStream CreatePrivateFile(string path, FileMode mode, FileOptions options = FileOptions.None)
    {
        FileStreamOptions opening = new()
        {
            Mode = mode,
            Access = FileAccess.ReadWrite,
            Options = options,
        };
        if (HostSystem.IsUnix)
        {
            opening.UnixCreateMode = OwnerOnly;
        }
        return new(path, opening);
    }

    public static void SetMode(string path, UnixFileMode mode)
    {
        if (HostSystem.IsUnix)
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    /// <summary>Changes the owner if this process is root on Linux and has that right. An ID of -1 stays unchanged.</summary>
    public static bool TrySetOwner(string path, int user, int group) =>
        HostSystem.IsLinux && Environment.IsPrivilegedProcess && Libc.ChangeOwner(path, user, group) == 0;

    /// <summary>Checks whether a user, whose only group has the same ID, can read a file and pass through every folder above.</summary>
    [SupportedOSPlatform("linux")]
    public static bool IsReadableBy(int id, string path)
    {
        var right = UnixFileMode.OtherRead;
        for (var next = Path.GetFullPath(path); next is not null; next = Path.GetDirectoryName(next))
        {
            if (!RightsOf(id, next).HasFlag(right))
            {
                return false;
            }
            right = UnixFileMode.OtherExecute;
        }
        return true;
    }

    /// <returns>The mode, shifted so that the user's rights are in the bits of "other".</returns>
    [SupportedOSPlatform("linux")]
    private static unsafe UnixFileMode RightsOf(int id, string path)
    {
        // struct statx: user at 20, group at 24, mode at 28.
        var status = stackalloc byte[256];
        if (LinuxLibc.Status(WorkingDirectory, path, 0, BasicStatus, status) != 0)
        {
            return UnixFileMode.None;
        }
        var (user, group, mode) = (*(int*)(status + 20), *(int*)(status + 24), *(ushort*)(status + 28));
        return (UnixFileMode)(
            user == id ? mode >> 6
            : group == id ? mode >> 3
            : mode
        );
    }
}
