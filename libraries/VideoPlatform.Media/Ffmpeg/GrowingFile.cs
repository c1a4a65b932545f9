namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// Reads a file that the sandboxed process is still writing. Where the file ends, a read waits until there is more, or the process has
/// ended.
/// </summary>
internal sealed class GrowingFile(FileStream source, Task writing, TimeProvider time) : Stream
{
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(50);

    /// <summary>Waits for the file's first bytes. It is empty only if the process has ended.</summary>
    /// <param name="writing">Completes with the process.</param>
    /// <exception cref="FileNotFoundException">The process has not written the file.</exception>
    public static async Task<GrowingFile> OpenAsync(string path, Task writing, TimeProvider time, CancellationToken ct)
    {
        while (true)
        {
            var isComplete = writing.IsCompleted; // read first, so that nothing is written between this check and the next
            if (isComplete || File.Exists(path))
            {
                GrowingFile file = new(OutputFile.OpenRead(path), writing, time);
                if (isComplete || file.Length > 0)
                {
                    return file;
                }

                await file.DisposeAsync();
            }

            await Task.Delay(_interval, time, ct);
        }
    }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => source.Length;

    public override long Position
    {
        get => source.Position;
        set => throw new NotSupportedException();
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var isComplete = writing.IsCompleted;
            var read = await source.ReadAsync(buffer, cancellationToken);
            if (read > 0 || isComplete || buffer.IsEmpty)
            {
                return read;
            }

            await Task.Delay(_interval, time, cancellationToken);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) =>
        throw new NotSupportedException("This stream is read asynchronously.");

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            source.Dispose();
        }

        base.Dispose(disposing);
    }
}
