using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// The memory of Kestrel's connections, made for large bodies: they arrive in larger blocks, and can be sent from the buffer that they
/// were read into.
/// </summary>
public sealed class TransportMemory : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    /// <summary>A system call receives at most one block. Kestrel's own blocks have 4 KiB, which takes 256 calls for a MiB.</summary>
    private const int BlockBytes = 32 << 10;

    /// <summary>What <see cref="Append"/> offers to the pool that is asked for memory on the same thread.</summary>
    [ThreadStatic]
    private static IMemoryOwner<byte>? _filled;

    public override int MaxBufferSize => Shared.MaxBufferSize;

    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    /// <summary>Starts a response that has its Content-Length, and sends its body without a copy.</summary>
    /// <param name="take">Returns the body once the response has started. It is disposed when it has been sent.</param>
    public static async Task SendAsync(HttpResponse response, Func<IMemoryOwner<byte>> take, CancellationToken ct)
    {
        // Kestrel allows a slow client time only for bytes that it has copied.
        if (response.HttpContext.Features.Get<IHttpMinResponseDataRateFeature>() is { MinDataRate: { } rate } progress)
        {
            var sending = TimeSpan.FromSeconds(response.ContentLength!.Value / rate.BytesPerSecond);
            progress.MinDataRate = new(rate.BytesPerSecond, rate.GracePeriod + sending);
        }

        await response.StartAsync(ct);
        Append(response.BodyWriter, take());
        await response.BodyWriter.FlushAsync(ct);
    }

    /// <summary>
    /// Appends filled memory to a response that has started. The response's pipe asks this pool for memory, and gets what is filled
    /// already. If it does not ask, the bytes are copied.
    /// </summary>
    /// <param name="filled">Disposed when it has been sent.</param>
    public static void Append(PipeWriter response, IMemoryOwner<byte> filled)
    {
        var bytes = filled.Memory;
        _filled = filled;
        try
        {
            var memory = response.GetMemory(bytes.Length);
            if (_filled is not null)
            {
                bytes.CopyTo(memory);
            }

            response.Advance(bytes.Length);
        }
        finally
        {
            _filled?.Dispose();
            _filled = null;
        }
    }

    public override IMemoryOwner<byte> Rent(int minBufferSize = -1)
    {
        if (_filled is { } filled && filled.Memory.Length >= minBufferSize)
        {
            _filled = null;
            return filled;
        }

        return Shared.Rent(Math.Max(minBufferSize, BlockBytes));
    }

    /// <summary>Does nothing: Kestrel disposes the pool of each address that it stops listening on, and all are this one.</summary>
    protected override void Dispose(bool disposing) { }
}
