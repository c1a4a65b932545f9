using System.Runtime.InteropServices;

namespace VideoPlatform.AppHost.Servers;

/// <summary>Finds the programs that scripts/setup has installed, also for a start from <c>dotnet</c> or an IDE.</summary>
public static class PinnedPrograms
{
    /// <summary>The list with the servers, ffmpeg and Node.js.</summary>
    public const string Platform = "platform";

    public const string Tesseract = "tesseract";

    internal const string Setting = "VIDEOPLATFORM_PROGRAMS";
    internal const string Distribution = "distribution";

    public static bool PrefersDistribution => Environment.GetEnvironmentVariable(Setting) is Distribution;

    private static string[] SearchPath => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);

    /// <param name="root">The repository.</param>
    /// <param name="list">The name of a list in scripts/programs.</param>
    /// <returns>The folder into which the list was installed, or <see langword="null"/> if it was not.</returns>
    public static string? PrefixOf(string root, string list) =>
        new DirectoryInfo(Path.Combine(root, "artifacts", "programs", list)).LinkTarget is { } prefix
        && File.Exists(Path.Combine(prefix, ".complete"))
            ? prefix
            : null;

    /// <summary>Lets this process and its children find the list's programs, and the .NET runtime wherever it is installed.</summary>
    public static void Use(string root, string list)
    {
        // A folder that is on PATH keeps its place, so that another ffmpeg can be put before it.
        if (!PrefersDistribution && PrefixOf(root, list) is { } prefix && !SearchPath.Contains(Path.Combine(prefix, "bin")))
        {
            Environment.SetEnvironmentVariable("PATH", string.Join(Path.PathSeparator, SearchPath.Prepend(Path.Combine(prefix, "bin"))));
        }

        Environment.SetEnvironmentVariable("DOTNET_ROOT", Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory()));
    }
}
