using System.Buffers;
using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using Storage.Node.Log.Frames;

namespace Storage.Node.Log;

/// <summary>
/// Buffers for one chunk each, with room for its header in front. Their number limits the requests that hold one, and so the memory.
/// </summary>
public sealed class ChunkBuffers(int most)
{
    private readonly ConcurrentBag<byte[]> _idle = [];
    private int _rented;

    /// <returns><see langword="false"/> if all are in use.</returns>
    public bool TryRent([NotNullWhen(true)] out RentedBuffer? buffer)
    {
        buffer = null;
        if (Interlocked.Increment(ref _rented) > most)
        {
            Interlocked.Decrement(ref _rented);
            return false;
        }

        // Pinned, because the kernel copies into it and out of it, and it lives as long as the process.
        buffer = new(
            this,
            _idle.TryTake(out var bytes)
                ? bytes
                : GC.AllocateUninitializedArray<byte>(Frame.HeaderBytes + ChunkLimits.MaxBytes, pinned: true)
        );
        return true;
    }

    internal void Return(byte[] bytes)
    {
        _idle.Add(bytes);
        Interlocked.Decrement(ref _rented);
    }
}

/// <summary>A rented buffer. Disposing returns it.</summary>
public sealed class RentedBuffer(ChunkBuffers owner, byte[] bytes) : IDisposable
{
    private byte[]? _bytes = bytes;

    /// <summary>Header and payload together, for the writer.</summary>
    public Memory<byte> Frame(int length) => _bytes.AsMemory(0, Frames.Frame.HeaderBytes + length);

    public Memory<byte> Payload(int length) => _bytes.AsMemory(Frames.Frame.HeaderBytes, length);

    /// <summary>
    /// Passes the buffer on to a new owner, which exposes a part of the payload and returns the buffer. Disposing this one then has no
    /// effect.
    /// </summary>
    public IMemoryOwner<byte> PassOn(int start, int length) =>
        new PayloadPart(new(owner, Interlocked.Exchange(ref _bytes, null)!), start, length);

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _bytes, null) is { } mine)
        {
            owner.Return(mine);
        }
    }

    private sealed class PayloadPart(RentedBuffer buffer, int start, int length) : IMemoryOwner<byte>
    {
        public Memory<byte> Memory => buffer.Payload(start + length)[start..];

        public void Dispose() => buffer.Dispose();
    }
}
