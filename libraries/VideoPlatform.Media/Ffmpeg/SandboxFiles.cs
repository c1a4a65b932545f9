namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// Gives ffmpeg's user, but no other user, access to folders and files. If the service is root, that user's group gets access. Otherwise
/// ffmpeg runs as the service's user.
/// </summary>
public static class SandboxFiles
{
    /// <summary>ID of the user "nobody" and the group "nogroup" on every Linux.</summary>
    internal const int UserId = 65534;

    private const int Unchanged = -1;

    /// <summary>Creates a folder on the path to ffmpeg's files. ffmpeg can pass through it but not list it.</summary>
    public static void CreatePassage(string folder) =>
        Open(Directory.CreateDirectory(folder).FullName, Unchanged, (UnixFileMode)0b111_001_000);

    /// <summary>Creates a folder that ffmpeg can write to.</summary>
    public static void CreateWorkFolder(string folder) =>
        Open(Directory.CreateDirectory(folder).FullName, UserId, (UnixFileMode)0b111_111_000);

    public static void LetRead(string file) => Open(file, Unchanged, (UnixFileMode)0b110_100_000);

    /// <summary>Checks whether the user "nobody" can read a file and pass through every folder on its path.</summary>
    internal static bool IsReadable(string path) => HostSystem.IsLinux && FileRights.IsReadableBy(UserId, path);

    private static void Open(string path, int user, UnixFileMode mode)
    {
        // ffmpeg runs as root without capabilities if "nobody" cannot read the source. Its access is then through the group if another user
        // owns the path.
        _ = FileRights.TrySetOwner(path, user, user == Unchanged ? UserId : 0); // a container can lack this right; ffmpeg is then root
        FileRights.SetMode(path, mode);
    }
}
