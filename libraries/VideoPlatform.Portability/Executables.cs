namespace VideoPlatform.Portability;

/// <summary>Names and finds programs.</summary>
public static class Executables
{
    /// <summary>The environment variables that a program needs in order to run. Windows's sockets need SystemRoot.</summary>
    public static IReadOnlyList<string> EssentialVariables { get; } = OperatingSystem.IsWindows() ? ["PATH", "SystemRoot"] : ["PATH"];

    public static string FileNameOf(string program) =>
        OperatingSystem.IsWindows() && !program.EndsWith(".exe", StringComparison.OrdinalIgnoreCase) ? $"{program}.exe" : program;

    /// <param name="program">A name on the PATH, or a path.</param>
    /// <returns>The full path, or <see langword="null"/> if there is no such program.</returns>
    public static string? Find(string program) => FindAll(program).FirstOrDefault();

    /// <summary>Returns every program of this name, in the order of the PATH.</summary>
    public static IEnumerable<string> FindAll(string program) =>
        (Path.GetFileName(program) == program ? Environment.GetEnvironmentVariable("PATH") ?? "" : "")
            .Split(Path.PathSeparator)
            .Select(folder => Path.GetFullPath(Path.Combine(folder, FileNameOf(program))))
            .Where(path =>
                File.Exists(RealPath(path)) && (!HostSystem.IsUnix || File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute))
            );

    /// <summary>Resolves every link in a path. The fallback resolves none.</summary>
    /// <returns><see langword="null"/> if the path does not exist.</returns>
    public static string? RealPath(string path) =>
        HostSystem.IsUnix ? Libc.RealPath(path, 0)
        : Path.Exists(path) ? Path.GetFullPath(path)
        : null;
}
