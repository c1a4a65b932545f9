namespace Live.Ingest.Spooling;

/// <summary>A few seconds of a push: the file <c>INDEX-START.piece</c>, or memory if the disk has refused that.</summary>
/// <param name="start">Milliseconds from the beginning of the push.</param>
internal sealed class SpoolPiece(string folder, int index, long start, bool isInMemory) : IDisposable
{
    private readonly MemoryStream? _memory = isInMemory ? new() : null;
    private FileStream? _file;

    public int Index => index;

    public long Start => start;

    public bool IsInMemory => _memory is not null;

    public int Bytes { get; private set; }

    private string FilePath => Path.Combine(folder, $"{index:D6}-{start}.piece");

    /// <summary>Returns the pieces that an earlier process has left, in order.</summary>
    public static IEnumerable<SpoolPiece> In(string folder) =>
        new DirectoryInfo(folder)
            .EnumerateFiles()
            .Select(file =>
                file.Name.Split('-', '.') is [var a, var b, "piece"] && int.TryParse(a, out var number) && long.TryParse(b, out var at)
                    ? new SpoolPiece(folder, number, at, isInMemory: false) { Bytes = (int)file.Length }
                    : null
            )
            .OfType<SpoolPiece>()
            .OrderBy(piece => piece.Index);

    public static bool IsDiskFault(Exception exception) => exception is IOException or UnauthorizedAccessException;

    /// <summary>Writes without a buffer, so that a killed process loses nothing.</summary>
    public void Append(ReadOnlySpan<byte> records)
    {
        if (_memory is null && _file is null)
        {
            Directory.CreateDirectory(folder);
            _file = new(FilePath, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
        }

        (_memory ?? (Stream)_file!).Write(records);
        Bytes += records.Length;
    }

    /// <returns>The number of bytes that were read.</returns>
    public int Read(Span<byte> buffer)
    {
        if (_memory is not null)
        {
            _memory.GetBuffer().AsSpan(0, Bytes).CopyTo(buffer);
            return Bytes;
        }

        using var file = File.OpenRead(FilePath); // File.Exists would take any error for a missing file
        return file.ReadAtLeast(buffer[..Bytes], Bytes, throwOnEndOfStream: false);
    }

    /// <summary>Makes a finished piece survive a power cut.</summary>
    public void Sync()
    {
        if (_memory is null && File.Exists(FilePath))
        {
            using var file = File.OpenHandle(FilePath, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.FlushToDisk(file);
        }
    }

    public void Delete()
    {
        if (File.Exists(FilePath))
        {
            File.Delete(FilePath);
        }
    }

    /// <summary>Ends the writing. The piece can still be read.</summary>
    public void Dispose()
    {
        _file?.Dispose();
        _memory?.Dispose();
    }
}
