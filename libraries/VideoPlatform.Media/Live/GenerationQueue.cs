using System.Runtime.CompilerServices;
using System.Threading.Channels;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live;

/// <summary>Queues a connection's generations for encoding. One is encoded at a time; the next ones buffer their input.</summary>
internal sealed class GenerationQueue(TimeProvider time)
{
    /// <summary>With more waiting generations, the input changes faster than encoders can start, and the oldest is skipped.</summary>
    private const int MaxWaiting = 4;

    private readonly Channel<EncoderQueue> _channel = Channel.CreateBounded<EncoderQueue>(
        new BoundedChannelOptions(MaxWaiting) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private volatile EncoderQueue? _encoded;
    private volatile EncoderQueue? _filled;
    private double _earlierSeconds;

    public TimeProvider Time => time;

    /// <summary>Asks for a new generation from the next key frame, without a gap.</summary>
    public bool WantsNext { get; set; }

    /// <summary>The length of all generations' media.</summary>
    public double Seconds => _earlierSeconds + (_filled?.Seconds ?? 0);

    /// <summary>The media that has arrived and is not encoded yet.</summary>
    public double BacklogSeconds => _encoded is { } encoded ? Seconds - encoded.StartSeconds - encoded.EncodedSeconds : 0;

    public EncoderQueue Begin(TrackStart? parameters)
    {
        _filled?.Complete();
        EncoderQueue queue = new(time)
        {
            Parameters = parameters,
            StartSeconds = Seconds,
            Captions = CaptionQueue.For(parameters?.Picture),
        };
        (_filled, _earlierSeconds, WantsNext) = (queue, queue.StartSeconds, false);
        _channel.Writer.TryWrite(queue);
        return queue;
    }

    /// <summary>Discards the backlog. The next key frame begins a generation.</summary>
    public void Skip()
    {
        _encoded?.Complete();
        while (_channel.Reader.TryRead(out var waiting))
        {
            waiting.Complete();
        }
    }

    public void Complete()
    {
        _filled?.Complete();
        _channel.Writer.TryComplete();
    }

    public async IAsyncEnumerable<EncoderQueue> ReadAllAsync([EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var queue in _channel.Reader.ReadAllAsync(ct))
        {
            _encoded = queue;
            yield return queue;
        }
    }
}
