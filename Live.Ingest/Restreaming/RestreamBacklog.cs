using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Live.Ingest.Relay;
using Live.Ingest.Rtmp;

namespace Live.Ingest.Restreaming;

/// <summary>Queues the tags for one connection to a target. They begin at time 0, with the headers and a key frame.</summary>
internal sealed class RestreamBacklog(long maxBytes)
{
    private const int EntryBytes = 64;

    /// <summary>Audio can be a little older than the first frame. A larger step back means that the clock has restarted.</summary>
    private const int MaxEarlyMilliseconds = 1000;

    private readonly Channel<RtmpMessage> _tags = Channel.CreateUnbounded<RtmpMessage>(new() { SingleReader = true });
    private long _bytes;
    private uint _origin;

    public bool HasBegun { get; private set; }

    public bool HasOverflowed { get; private set; }

    /// <summary>Never waits.</summary>
    public void Add(RtmpMessage tag, StreamHeaders headers)
    {
        if (!HasBegun && tag.IsKeyFrame)
        {
            (HasBegun, _origin) = (true, tag.Timestamp);
            Array.ForEach(headers.Current(), Enqueue);
        }

        if (HasBegun)
        {
            Enqueue(tag);
        }
    }

    public void Complete() => _tags.Writer.TryComplete();

    public async IAsyncEnumerable<RtmpMessage> ReadAllAsync([EnumeratorCancellation] CancellationToken ct)
    {
        while (!HasOverflowed && await _tags.Reader.WaitToReadAsync(ct) && _tags.Reader.TryRead(out var tag))
        {
            Interlocked.Add(ref _bytes, -(EntryBytes + tag.Body.Length));
            var isMetadata = tag.Type == RtmpType.Data && tag.Body.Span.StartsWith("\u0002\0\u000AonMetaData"u8);
            yield return isMetadata ? tag with { Body = (byte[])[.. RtmpMessage.SetDataFrame, .. tag.Body.Span] } : tag;
        }
    }

    private void Enqueue(RtmpMessage tag)
    {
        if (Interlocked.Add(ref _bytes, EntryBytes + tag.Body.Length) > maxBytes)
        {
            HasOverflowed = true;
            Complete();
        }

        if (tag.Type != RtmpType.Data && (int)(tag.Timestamp - _origin) < -MaxEarlyMilliseconds)
        {
            _origin = tag.Timestamp;
        }

        _tags.Writer.TryWrite(tag with { Timestamp = (uint)Math.Max(0, (int)(tag.Timestamp - _origin)) });
    }
}
