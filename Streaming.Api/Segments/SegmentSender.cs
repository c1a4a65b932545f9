using System.Buffers;
using Microsoft.Win32.SafeHandles;

namespace Streaming.Api.Segments;

/// <summary>Writes a part of an open segment to a client. Stops when the client disconnects.</summary>
public static class SegmentSender
{
    /// <summary>Bytes per write to the connection: what the server holds in memory for a slow client.</summary>
    private const int Step = 256 * 1024;

    public static Task WriteAsync(HttpContext context, OpenSegment opened, long start, long length) =>
        opened.Memory is { } large && length > Step ? AppendAsync(context, large.AsMemory((int)start, (int)length))
        : opened.Memory is { } memory ? WriteMemoryAsync(context, memory, start, length)
        : opened.File is { } file ? WriteFileAsync(context, file, start, length)
        : WriteFetchAsync(context, opened.Fetch!, start, length);

    /// <summary>Sends cached bytes from where they are. With a copy into the connection's buffers, the rate is half.</summary>
    private static Task AppendAsync(HttpContext context, Memory<byte> bytes) =>
        TransportMemory.SendAsync(context.Response, () => new CachedBytes(bytes), context.RequestAborted);

    private static async Task WriteMemoryAsync(HttpContext context, byte[] bytes, long start, long length)
    {
        var rest = bytes.AsMemory((int)start, (int)length);
        while (!rest.IsEmpty)
        {
            var step = rest[..Math.Min(Step, rest.Length)];
            await context.Response.BodyWriter.WriteAsync(step, context.RequestAborted);
            rest = rest[step.Length..];
        }
    }

    private static async Task WriteFileAsync(HttpContext context, SafeFileHandle file, long start, long length)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(Step);
        try
        {
            var end = start + length;
            while (start < end)
            {
                var count = await RandomAccess.ReadAsync(
                    file,
                    buffer.AsMemory(0, (int)Math.Min(Step, end - start)),
                    start,
                    context.RequestAborted
                );
                if (count == 0)
                {
                    context.Abort(); // truncated file: the response must not seem complete
                    return;
                }

                await context.Response.BodyWriter.WriteAsync(buffer.AsMemory(0, count), context.RequestAborted);
                start += count;
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>Writes the available bytes of a running fetch and waits for more.</summary>
    private static async Task WriteFetchAsync(HttpContext context, SegmentFetch fetch, long start, long length)
    {
        var end = start + length;
        try
        {
            while (start < end)
            {
                var available = Math.Min(end, await fetch.AvailableAsync(start, context.RequestAborted));
                await (
                    fetch.Memory is { } memory
                        ? WriteMemoryAsync(context, memory, start, available - start)
                        : WriteFileAsync(context, fetch.File!, start, available - start)
                );
                start = available;
            }
        }
        catch (FetchFailedException)
        {
            context.Abort(); // the status is sent; after a broken connection the client resumes by Range
        }
    }

    private sealed class CachedBytes(Memory<byte> bytes) : IMemoryOwner<byte>
    {
        public Memory<byte> Memory => bytes;

        public void Dispose() { }
    }
}
