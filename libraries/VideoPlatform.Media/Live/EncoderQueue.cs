using System.Threading.Channels;

namespace VideoPlatform.Media.Live;

/// <summary>
/// Buffers input for an encoder. It accepts everything immediately, so that a slow encoder never blocks the input. When
/// <see cref="IsOverrun"/> becomes true, the generation is given up.
/// </summary>
internal sealed class EncoderQueue(TimeProvider time)
{
    /// <summary>With a longer delay, the stream would no longer be live.</summary>
    private static readonly TimeSpan _maxBehind = TimeSpan.FromSeconds(8);

    private const long MaxBytes = 48L << 20;

    private readonly Channel<(byte[] Bytes, long At)> _channel = Channel.CreateUnbounded<(byte[] Bytes, long At)>();
    private readonly Queue<byte[]> _putBack = [];
    private long _waiting;
    private long _oldest = long.MaxValue;

    public bool IsOverrun =>
        Volatile.Read(ref _waiting) > MaxBytes
        || (Volatile.Read(ref _oldest) is var oldest && oldest != long.MaxValue && time.GetElapsedTime(oldest) > _maxBehind);

    public void Add(byte[] bytes)
    {
        Interlocked.Add(ref _waiting, bytes.Length);
        _channel.Writer.TryWrite((bytes, time.GetTimestamp()));
    }

    public void Complete() => _channel.Writer.TryComplete();

    public void PutBack(List<byte[]> read) => read.ForEach(_putBack.Enqueue);

    /// <summary>Reads the next bytes. Until the next call, their age counts towards <see cref="IsOverrun"/>.</summary>
    /// <returns>The bytes, or <see langword="null"/> at the end.</returns>
    public async ValueTask<byte[]?> NextAsync(CancellationToken ct)
    {
        if (_putBack.TryDequeue(out var again))
        {
            return again;
        }

        Volatile.Write(ref _oldest, long.MaxValue);
        while (await _channel.Reader.WaitToReadAsync(ct))
        {
            if (_channel.Reader.TryRead(out var next))
            {
                Interlocked.Add(ref _waiting, -next.Bytes.Length);
                Volatile.Write(ref _oldest, next.At);
                return next.Bytes;
            }
        }

        return null;
    }
}
