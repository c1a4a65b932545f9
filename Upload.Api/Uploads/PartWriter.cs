using System.Buffers;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads;

/// <summary>
/// Splits a stream into parts and sends them to an S3 multipart upload while the next part is read. At most two parts are being sent and
/// one is being filled, whatever the file's size.
/// </summary>
internal sealed class PartWriter(ObjectStore objects, string key, string uploadId, int partBytes, int firstPart = 1) : IAsyncDisposable
{
    private const int InFlight = 2;

    private readonly Queue<(Task<UploadedPart> Put, byte[] Buffer)> _puts = new();
    private readonly List<byte[]> _rented = [];
    private readonly Stack<byte[]> _free = new();
    private readonly List<UploadedPart> _parts = [];

    /// <summary>Reads <paramref name="source"/> to its end.</summary>
    /// <returns>
    /// The parts in order, none only if the stream is empty; or <see langword="null"/> if it has more than <paramref name="maxBytes"/>.
    /// </returns>
    public async Task<IReadOnlyList<UploadedPart>?> WriteAsync(Stream source, long maxBytes, CancellationToken ct)
    {
        for (var number = firstPart; ; number++)
        {
            var buffer = _free.TryPop(out var used) ? used : Rent();
            var room = (int)Math.Min(partBytes, maxBytes + 1);
            var filled = await source.ReadAtLeastAsync(buffer.AsMemory(0, room), room, throwOnEndOfStream: false, ct);
            maxBytes -= filled;
            if (maxBytes < 0)
            {
                return null;
            }

            if (filled > 0)
            {
                _puts.Enqueue((objects.PutPartAsync(key, uploadId, number, buffer, filled, ct), buffer));
            }

            if (filled < partBytes)
            {
                await DrainAsync(0);
                return _parts;
            }

            await DrainAsync(InFlight);
        }
    }

    /// <summary>Waits for running requests, which still use the buffers.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var (put, _) in _puts)
        {
            await ((Task)put).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _rented.ForEach(buffer => ArrayPool<byte>.Shared.Return(buffer));
        _rented.Clear();
    }

    /// <summary>A new buffer for each upload would cause a full garbage collection every few uploads, however small they are.</summary>
    private byte[] Rent()
    {
        _rented.Add(ArrayPool<byte>.Shared.Rent(partBytes));
        return _rented[^1];
    }

    private async Task DrainAsync(int leave)
    {
        while (_puts.Count > leave)
        {
            var (put, buffer) = _puts.Peek();
            _parts.Add(await put);
            _puts.Dequeue();
            _free.Push(buffer);
        }
    }
}
