using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.State;

/// <summary>
/// Migrates a state folder of release 3dc216e. It has all secrets in <c>secrets.json</c>, and the port of Ceph's monitor in
/// <c>mon.done</c>. The servers' own data needs no change. Every step can be repeated, so the next start finishes a killed migration.
/// </summary>
[SuppressMessage("Design", "MA0054", Justification = "A refusal with an inner exception would be shown with a stack trace.")]
internal static class FormatOneState
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Changes nothing in a folder of another format.</summary>
    /// <param name="usesContainers">Whether this run keeps its data in volumes, which need the secrets that they were created with.</param>
    /// <exception cref="DistributedApplicationException">A platform is using the folder, or its files cannot be read.</exception>
    public static void Migrate(string folder, bool usesContainers = false)
    {
        var secretsFile = Path.Combine(folder, "secrets.json");
        if (!File.Exists(secretsFile))
        {
            return;
        }

        try
        {
            using var platform = Lock(folder, "lock");
            using var servers = Lock(folder, "supervisor.lock"); // held until the last server of a killed platform has ended

            // Release 09ba5978 hangs on such a folder, and leaves a wrong port and wrong secrets in it. But if the port is right, or the
            // stores were created again, its secrets are in use. That is why the port is written after the secrets.
            var portFile = Path.Combine(folder, "data", "minio", "mon.port");
            var port = Read(Path.ChangeExtension(portFile, "done")) ?? "";
            var opensOldStores = !usesContainers && port.Length > 0 && port != Read(portFile)?.Trim();
            CopySecrets(secretsFile, Path.Combine(folder, "secrets"), replace: opensOldStores);
            if (opensOldStores)
            {
                Write(portFile, port, Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead); // Ceph can run as another user
            }

            if (!usesContainers)
            {
                File.Move(secretsFile, $"{secretsFile}.migrated", overwrite: true);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new DistributedApplicationException($"{secretsFile} of an earlier version cannot be migrated. {exception.Message}");
        }
    }

    private static void CopySecrets(string source, string folder, bool replace)
    {
        var secrets = JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllText(source)) ?? [];
        FileRights.SetMode(Directory.CreateDirectory(folder).FullName, Private | UnixFileMode.UserExecute);
        foreach (var (setting, secret) in secrets)
        {
            var file = Path.Combine(folder, setting.Split(':')[^1]); // Parameters:NAME
            if (replace && Read(file) is { } other && other != secret)
            {
                File.Move(file, $"{file}.replaced", overwrite: true);
            }

            if (!File.Exists(file))
            {
                Write(file, secret, Private);
            }
        }
    }

    private static FileStream Lock(string folder, string name)
    {
        var file = Path.Combine(folder, name);
        try
        {
            return new(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException) when (File.Exists(file))
        {
            throw new DistributedApplicationException($"Another platform is using {folder}. Stop it, and wait until it has ended.");
        }
    }

    /// <summary>Unlike <see cref="File.Exists"/>, does not take a file that this user cannot reach for a missing one.</summary>
    private static string? Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (IOException exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private static void Write(string file, string text, UnixFileMode mode)
    {
        var written = $"{file}.new";
        using (var stream = File.Create(written))
        {
            FileRights.SetMode(written, mode);
            stream.Write(Encoding.UTF8.GetBytes(text));
            stream.Flush(flushToDisk: true);
        }

        File.Move(written, file, overwrite: true);
        Disks.FlushFolder(Path.GetDirectoryName(file)!); // a power failure must not change the order of the steps
    }
}
