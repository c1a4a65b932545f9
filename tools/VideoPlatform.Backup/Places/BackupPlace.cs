using Microsoft.Extensions.Configuration;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Backup.Places;

internal static class BackupPlace
{
    private const string S3 = "s3://";

    /// <param name="place">A folder, or <c>s3://BUCKET/PREFIX</c>. The bucket is on the server that <c>ConnectionStrings:backup</c> names,
    /// or else on the platform's.</param>
    public static IBackupPlace Open(string place, IConfiguration settings)
    {
        if (!place.StartsWith(S3, StringComparison.Ordinal))
        {
            return new FolderPlace(Path.GetFullPath(place));
        }

        var server = settings.GetConnectionString("backup")
            ?? settings.GetConnectionString("storage")
            ?? throw new CommandException($"Set ConnectionStrings__backup to the S3 server of {place}; see --help.");
        var (bucket, prefix) = place[S3.Length..].Split('/', 2) is [var name, var below]
            ? (name, below.Trim('/'))
            : (place[S3.Length..], "");
        return new BucketPlace(new(new S3Settings(server).Open(), new(bucket)), prefix.Length == 0 ? "" : $"{prefix}/");
    }
}
