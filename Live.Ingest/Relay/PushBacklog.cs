using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>What one publisher has sent while no worker was connected.</summary>
internal sealed class PushBacklog
{
    private readonly Queue<RtmpMessage> _tags = [];

    /// <summary>As they were before the oldest tag.</summary>
    private readonly StreamHeaders _headers = new();

    public long Bytes { get; private set; }

    /// <summary>Whether a worker has received some of the push.</summary>
    public bool WasPlayed { get; set; }

    public void Add(RtmpMessage tag)
    {
        _tags.Enqueue(tag);
        Bytes += RtmpWriter.SizeOf(tag);
    }

    /// <summary>Drops the oldest tags beyond a size.</summary>
    public void Trim(long maxBytes)
    {
        while (Bytes > maxBytes && _tags.TryDequeue(out var tag))
        {
            _headers.Observe(tag);
            Bytes -= RtmpWriter.SizeOf(tag);
        }
    }

    /// <summary>Returns the headers and all tags, and keeps only the headers.</summary>
    public RtmpMessage[] Take()
    {
        RtmpMessage[] taken = [.. _headers.Current(), .. _tags];
        Trim(0);
        WasPlayed = true;
        return taken;
    }
}
