using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using VideoPlatform.Portability;

namespace VideoPlatform.Backup.Backups;

/// <summary>
/// Finds pg_dump and pg_restore in the server's version if it is installed, otherwise in the newest. pg_dump refuses a server that is newer
/// than itself, and pg_restore sends settings that older servers do not know.
/// </summary>
internal static partial class PostgresInstallations
{
    private const string DebianFolder = "/usr/lib/postgresql";

    /// <summary>Debian's folder of each version, then PATH.</summary>
    public static IEnumerable<string> Folders =>
        (Directory.Exists(DebianFolder) ? Directory.GetDirectories(DebianFolder) : [])
            .Select(version => Path.Combine(version, "bin"))
            .Concat((Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries));

    /// <param name="serverVersion">The major version.</param>
    /// <exception cref="CommandException">No folder has the program.</exception>
    public static async Task<string> FindAsync(string program, int serverVersion, IEnumerable<string> folders, CancellationToken ct)
    {
        var name = Executables.FileNameOf(program);
        (string? File, int Version) newest = (null, 0);
        foreach (var file in folders.Select(folder => Path.Combine(folder, name)).Where(File.Exists))
        {
            var version = await VersionAsync(file, ct);
            if (version == serverVersion)
            {
                return file;
            }

            newest = version > newest.Version ? (file, version) : newest;
        }

        return newest.File
            ?? throw new CommandException($"{program} was not found. Install the client of Postgres {serverVersion}, and add it to PATH.");
    }

    /// <returns>The major version, or 0 if the program does not run.</returns>
    public static async Task<int> VersionAsync(string file, CancellationToken ct)
    {
        try
        {
            var version = MajorVersion().Match((await Process.RunAndCaptureTextAsync(file, ["--version"], ct)).StandardOutput);
            return version.Success ? int.Parse(version.ValueSpan, CultureInfo.InvariantCulture) : 0;
        }
        catch (Win32Exception)
        {
            return 0;
        }
    }

    [GeneratedRegex(@"(?<=\(PostgreSQL\) )[0-9]{1,3}", RegexOptions.None, 1000)]
    private static partial Regex MajorVersion();
}
