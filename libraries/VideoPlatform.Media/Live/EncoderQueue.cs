using System.Threading.Channels;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live;

/// <summary>Buffers a generation's input. It accepts everything immediately, so that a slow encoder never blocks the recording.</summary>
internal sealed class EncoderQueue(TimeProvider time)
{
    private const long MaxBytes = 48L << 20;

    private readonly Channel<byte[]> _channel = Channel.CreateUnbounded<byte[]>();
    private readonly Queue<byte[]> _putBack = [];
    private readonly long _began = time.GetTimestamp();
    private long _waiting;
    private long _bytes;

    /// <summary>Shared by generations that can use one probe. <see langword="null"/> if the codecs are unknown.</summary>
    public TrackStart? Parameters { get; init; }

    public CaptionQueue? Captions { get; init; }

    public PassthroughGuard Guard { get; } = new();

    /// <summary>The length of the connection's earlier generations.</summary>
    public double StartSeconds { get; init; }

    /// <summary>The length of the media that was added.</summary>
    public double Seconds { get; private set; }

    /// <summary>How much of it the encoder has finished.</summary>
    public double EncodedSeconds { get; set; }

    /// <summary>The time since its first frame was sent. Media that the ingest has kept is older than the queue.</summary>
    public TimeSpan Age => TimeSpan.FromSeconds(Math.Max(Seconds, time.GetElapsedTime(_began).TotalSeconds));

    public int Kbps => (int)(_bytes * 8 / 1000 / Math.Max(Seconds, 1));

    public bool IsComplete { get; private set; }

    /// <param name="seconds">The media time that these bytes reach, if it is known.</param>
    public void Add(byte[] bytes, double? seconds = null)
    {
        (_bytes, Seconds) = (_bytes + bytes.Length, seconds ?? Age.TotalSeconds);
        _channel.Writer.TryWrite(bytes);
        if (Interlocked.Add(ref _waiting, bytes.Length) > MaxBytes)
        {
            Complete();
        }
    }

    public void Complete()
    {
        IsComplete = true;
        Guard.End();
        _channel.Writer.TryComplete();
    }

    public void PutBack(List<byte[]> read) => read.ForEach(_putBack.Enqueue);

    /// <returns>The next bytes, or <see langword="null"/> at the end.</returns>
    public async ValueTask<byte[]?> NextAsync(CancellationToken ct)
    {
        if (!_putBack.TryDequeue(out var next) && await _channel.Reader.WaitToReadAsync(ct) && _channel.Reader.TryRead(out next))
        {
            Interlocked.Add(ref _waiting, -next.Length);
        }

        return next;
    }
}
