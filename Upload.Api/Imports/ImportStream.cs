using Lifecycle.Store.Objects;

namespace Upload.Api.Imports;

/// <summary>Reads a remote file at a minimum rate. Only the time spent waiting for its server counts, not that for S3.</summary>
/// <param name="advanced">Gets the number of bytes of each read.</param>
internal sealed class ImportStream(RemoteFile file, TimeSpan window, double minBytesPerSecond, Func<int, Task> advanced, TimeProvider time)
    : ForwardOnlyReadStream
{
    private TimeSpan _waited;
    private long _bytes;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var began = time.GetTimestamp();
        int read;
        try
        {
            using var within = cancellationToken.Within(_waited < window ? window - _waited : TimeSpan.Zero);
            read = await file.ReadAsync(buffer, within.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ImportException($"The server sent less than {minBytesPerSecond:N0} bytes a second for {window.TotalSeconds:0.#} s.");
        }

        _bytes += read;
        _waited += time.GetElapsedTime(began);
        if (_bytes >= minBytesPerSecond * window.TotalSeconds)
        {
            (_bytes, _waited) = (0, TimeSpan.Zero);
        }

        await advanced(read);
        return read;
    }
}
