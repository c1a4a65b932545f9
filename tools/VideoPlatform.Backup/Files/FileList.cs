using System.Runtime.CompilerServices;
using VideoPlatform.Portability;

namespace VideoPlatform.Backup.Files;

/// <summary>A list in a temporary file, because a platform can have more objects than fit into memory. It has one line per file.</summary>
internal sealed class FileList : IAsyncDisposable
{
    private readonly FileStream _file = FileRights.CreatePrivateFile(
        Path.Combine(Path.GetTempPath(), Path.GetRandomFileName()),
        FileMode.CreateNew,
        FileOptions.DeleteOnClose | FileOptions.Asynchronous
    );
    private readonly StreamWriter _lines;
    private readonly Lock _adding = new();

    public FileList() => _lines = new(_file, leaveOpen: true);

    public long Count { get; private set; }

    public long Bytes { get; private set; }

    /// <summary>Can be called from several threads.</summary>
    public void Add(StoredFile file)
    {
        lock (_adding)
        {
            _lines.Write($"{file}\n");
            Count++;
            Bytes += file.Bytes;
        }
    }

    /// <summary>Returns the whole list, from its beginning. Nothing can be added afterwards.</summary>
    public async Task<Stream> ContentAsync(CancellationToken ct)
    {
        await _lines.FlushAsync(ct);
        _file.Position = 0;
        return _file;
    }

    public static async IAsyncEnumerable<StoredFile> ReadAsync(Stream content, [EnumeratorCancellation] CancellationToken ct)
    {
        using StreamReader lines = new(content, leaveOpen: true);
        while (await lines.ReadLineAsync(ct) is { } line)
        {
            yield return StoredFile.Parse(line);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _lines.DisposeAsync();
        await _file.DisposeAsync();
    }
}
