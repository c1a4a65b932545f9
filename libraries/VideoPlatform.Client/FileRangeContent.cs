using System.Buffers;
using System.Net;
using Microsoft.Win32.SafeHandles;

namespace VideoPlatform.Client;

/// <summary>Sends a range of a file through a small buffer, as often as needed.</summary>
internal sealed class FileRangeContent(SafeFileHandle file, long offset, long size, TimeSpan maxPause) : HttpContent
{
    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(256 << 10);
        using var stalled = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        for (var sent = 0L; sent < size; )
        {
            var room = buffer.Memory[..(int)Math.Min(buffer.Memory.Length, size - sent)];
            var read = await RandomAccess.ReadAsync(file, room, offset + sent, cancellationToken);
            sent += read > 0 ? read : throw new InvalidDataException("The file became shorter during its upload.");
            stalled.CancelAfter(maxPause);
            await stream.WriteAsync(room[..read], stalled.Token);
        }
    }

    protected override bool TryComputeLength(out long length)
    {
        length = size;
        return true;
    }
}
