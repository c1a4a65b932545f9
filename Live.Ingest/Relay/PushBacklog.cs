using Live.Ingest.Rtmp;

namespace Live.Ingest.Relay;

/// <summary>What one publisher has sent while no worker was connected.</summary>
internal sealed class PushBacklog
{
    private readonly Queue<RtmpMessage> _tags = [];

    /// <summary>As they were before the oldest tag.</summary>
    private readonly StreamHeaders _headers = new();

    public long Bytes { get; private set; }

    public long PlayedTags { get; set; }

    /// <summary>Whether a worker has left within the first half minute or so, as it does when it refuses a push.</summary>
    public bool SeemsRefused => PlayedTags is > 0 and < 2500;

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
        PlayedTags += taken.Length;
        return taken;
    }
}
