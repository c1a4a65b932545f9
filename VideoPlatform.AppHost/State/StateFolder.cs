using System.Security.Cryptography;
using System.Text;
using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.State;

/// <summary>
/// Locates a run's data and generated secrets: in <c>.local</c> beside the AppHost, unless <c>State:Folder</c> names another folder.
/// </summary>
internal static class StateFolder
{
    public const string Setting = "State:Folder";

    /// <summary>Whether the folder is deleted at the end of the run.</summary>
    public const string TemporarySetting = "State:Temporary";

    private const string TemporaryPrefix = "videoplatform-run-";
    private const string LockFile = "lock";

    public static string Of(IDistributedApplicationBuilder builder) =>
        Path.GetFullPath(builder.Configuration[Setting] ?? Path.Combine(builder.AppHostDirectory, "..", ".local"));

    public static string DataOf(IDistributedApplicationBuilder builder, string resource) => Path.Combine(Of(builder), "data", resource);

    /// <summary>
    /// Gives the containers of another state folder their own volumes, and those of a temporary one none. A store's data can only be opened
    /// with the secrets of its folder.
    /// </summary>
    public static void SeparateVolumes(this IDistributedApplicationBuilder builder)
    {
        if (builder.Configuration[Setting] is null)
        {
            return;
        }

        var suffix = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Of(builder))))[..8];
        foreach (var annotations in builder.Resources.Select(resource => resource.Annotations))
        {
            foreach (var volume in annotations.OfType<ContainerMountAnnotation>().ToList())
            {
                annotations.Remove(volume);
                if (!builder.Configuration.GetValue<bool>(TemporarySetting))
                {
                    annotations.Add(
                        new ContainerMountAnnotation($"{volume.Source}-{suffix}", volume.Target, volume.Type, volume.IsReadOnly)
                    );
                }
            }
        }
    }

    /// <summary>Creates the state folder of one run, and deletes those that killed runs have left.</summary>
    public static string CreateTemporary()
    {
        foreach (var old in Directory.GetDirectories(Path.GetTempPath(), $"{TemporaryPrefix}*"))
        {
            if (File.Exists(Path.Combine(old, LockFile)) && TryLock(old) is { } free)
            {
                free.Dispose();
                Directory.Delete(old, recursive: true);
            }
        }

        var folder = Directory.CreateTempSubdirectory(TemporaryPrefix).FullName;
        // The servers run as users of their own, who must be able to pass through the folder.
        FileRights.SetMode(folder, (UnixFileMode)0b111_001_001);
        return folder;
    }

    public static bool WasLocked(string folder) => File.Exists(Path.Combine(folder, LockFile));

    /// <returns>The lock, or <see langword="null"/> if another process holds it.</returns>
    public static FileStream? TryLock(string folder)
    {
        try
        {
            return new(
                Path.Combine(Directory.CreateDirectory(folder).FullName, LockFile),
                FileMode.OpenOrCreate,
                FileAccess.Write,
                FileShare.None
            );
        }
        catch (IOException)
        {
            return null;
        }
    }
}
