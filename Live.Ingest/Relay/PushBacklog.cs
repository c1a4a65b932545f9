using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>The last seconds that a publisher has sent while no worker was connected, so that viewers do not miss them.</summary>
internal sealed class PushBacklog(TimeProvider time)
{
    private static readonly TimeSpan _keptFor = TimeSpan.FromSeconds(20);

    private readonly Queue<(RtmpMessage Tag, long At)> _tags = [];

    /// <summary>As they were before the oldest tag.</summary>
    private readonly StreamHeaders _headers = new();
    private long _bytes;

    public void Add(RtmpMessage tag)
    {
        _tags.Enqueue((tag, time.GetTimestamp()));
        _bytes += RtmpWriter.SizeOf(tag);
    }

    /// <summary>Drops the tags that are too old, and the oldest beyond a size.</summary>
    public void Trim(long maxBytes)
    {
        while (_tags.TryPeek(out var oldest) && (_bytes > maxBytes || time.GetElapsedTime(oldest.At) > _keptFor))
        {
            _headers.Observe(_tags.Dequeue().Tag);
            _bytes -= RtmpWriter.SizeOf(oldest.Tag);
        }
    }

    /// <summary>Returns the headers and all tags, and keeps only the headers.</summary>
    public RtmpMessage[] Take()
    {
        RtmpMessage[] taken = [.. _headers.Current(), .. _tags.Select(each => each.Tag)];
        Trim(0);
        return taken;
    }
}
