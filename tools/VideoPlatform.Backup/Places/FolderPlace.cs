using VideoPlatform.Portability;

namespace VideoPlatform.Backup.Places;

/// <summary>A folder that only its owner can enter: the databases contain password hashes.</summary>
internal sealed class FolderPlace(string root) : IBackupPlace
{
    /// <summary>Ends the names of files that are being written.</summary>
    private const string Incomplete = ".incomplete";

    public async Task WriteAsync(string name, Stream content, long? bytes, CancellationToken ct)
    {
        var path = PathOf(name);
        CreateFolder(Path.GetDirectoryName(path)!);
        var incomplete = path + Incomplete;
        try
        {
            await using (FileStream file = new(incomplete, FileMode.Create, FileAccess.Write, FileShare.None, 0, FileOptions.Asynchronous))
            {
                await content.CopyToAsync(file, 1 << 20, ct);
            }

            File.Move(incomplete, path, overwrite: true);
        }
        finally
        {
            File.Delete(incomplete);
        }
    }

    public Task<Stream?> OpenReadAsync(string name, CancellationToken ct) =>
        Task.FromResult<Stream?>(
            PathOf(name) is var path && File.Exists(path)
                ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, 0, FileOptions.Asynchronous)
                : null
        );

    public Task<long?> SizeAsync(string name, CancellationToken ct) =>
        Task.FromResult<long?>(new FileInfo(PathOf(name)) is { Exists: true } file ? file.Length : null);

    public IAsyncEnumerable<string> ListAsync(string folder, CancellationToken ct) =>
        (Directory.Exists(PathOf(folder)) ? Directory.EnumerateFiles(PathOf(folder), "*", SearchOption.AllDirectories) : [])
            .Select(path => Path.GetRelativePath(root, path).Replace(Path.DirectorySeparatorChar, '/'))
            .ToAsyncEnumerable();

    public Task DeleteAsync(IEnumerable<string> names, CancellationToken ct)
    {
        foreach (var path in names.Select(PathOf))
        {
            File.Delete(path);
            for (
                var folder = Path.GetDirectoryName(path)!;
                folder != root && !Directory.EnumerateFileSystemEntries(folder).Any();
                folder = Path.GetDirectoryName(folder)!
            )
            {
                Directory.Delete(folder);
            }
        }

        return Task.CompletedTask;
    }

    public Task FlushAsync(CancellationToken ct) => Task.Run(() => Disks.FlushTree(root), ct).WaitAsync(ct);

    /// <summary>Creates the folders one by one, because only the last of a path would get the mode.</summary>
    private void CreateFolder(string folder)
    {
        if (Directory.Exists(folder))
        {
            return;
        }

        if (folder.Length > root.Length)
        {
            CreateFolder(Path.GetDirectoryName(folder)!);
        }

        FileRights.CreatePrivateFolder(folder);
    }

    /// <exception cref="InvalidDataException">The name leads out of the folder.</exception>
    private string PathOf(string name) =>
        Path.GetFullPath(Path.Combine(root, name)) is var path
        && path.StartsWith(root.TrimEnd(Path.DirectorySeparatorChar) + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            ? path
            : throw new InvalidDataException($"{name} is not the name of a file of a backup");
}
