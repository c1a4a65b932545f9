using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace VideoPlatform.Media.Live;

/// <summary>Queues a connection's generations for encoding. One is encoded at a time; the next ones buffer their input.</summary>
internal sealed class GenerationQueue(TimeProvider time)
{
    /// <summary>With more waiting generations, the input changes faster than encoders can start.</summary>
    private const int MaxWaiting = 6;

    private readonly Channel<EncoderQueue> _channel = Channel.CreateUnbounded<EncoderQueue>();
    private volatile EncoderQueue? _encoded;
    private volatile EncoderQueue? _filled;

    public TimeProvider Time => time;

    public bool IsOverrun => _encoded?.IsOverrun == true || _filled?.IsOverrun == true || _channel.Reader.Count > MaxWaiting;

    public EncoderQueue Begin()
    {
        EncoderQueue queue = new(time);
        _filled = queue;
        _channel.Writer.TryWrite(queue);
        return queue;
    }

    public void Complete() => _channel.Writer.TryComplete();

    public async IAsyncEnumerable<EncoderQueue> ReadAllAsync([EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var queue in _channel.Reader.ReadAllAsync(ct))
        {
            _encoded = queue;
            yield return queue;
        }
    }
}
