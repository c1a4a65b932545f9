using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Streaming.Api;

public sealed class StreamingMetrics
{
    public const string Name = "VideoPlatform.Streaming";

    public static readonly ActivitySource Source = new(Name);

    private readonly Counter<long> _reads;
    private readonly Counter<long> _bytes;
    private readonly Counter<long> _evictions;
    private readonly Histogram<double> _fetch;
    private readonly UpDownCounter<int> _fetching;
    private readonly Counter<long> _fetchFailures;
    private readonly Counter<long> _fetched;
    private readonly Counter<long> _edgeFailures;
    private readonly Counter<long> _loads;

    public StreamingMetrics(IMeterFactory factory)
    {
        var meter = factory.Create(Name);
        _reads = meter.CreateCounter<long>(
            "streaming.segment.reads",
            "{read}",
            "Segment reads by source: memory, disk, joined (another request's fetch), store (a miss), ahead (before any request)."
        );
        _bytes = meter.CreateCounter<long>("streaming.segment.bytes", "By", "Bytes of segments written to clients.");
        _evictions = meter.CreateCounter<long>("streaming.segment.evictions", "{segment}", "Segments evicted from a cache, by tier.");
        _fetch = meter.CreateHistogram<double>("streaming.fetch.duration", "ms", "Time to read an object from the store and verify it.");
        _fetching = meter.CreateUpDownCounter<int>("streaming.fetch.active", "{fetch}", "Objects being read from the store.");
        _fetchFailures = meter.CreateCounter<long>("streaming.fetch.failures", "{fetch}", "Fetches that failed.");
        _fetched = meter.CreateCounter<long>(
            "streaming.fetch.objects",
            "{object}",
            "Objects fetched after a cache miss, by source: edge (the chunk store's nodes), store (S3)."
        );
        _edgeFailures = meter.CreateCounter<long>(
            "streaming.edge.failures",
            "{fetch}",
            "Failed reads from the chunk store's nodes. S3 is tried next."
        );
        _loads = meter.CreateCounter<long>("streaming.video.loads", "{load}", "Catalogues read from the database.");
    }

    public void Read(string tier) => _reads.Add(1, Tag(tier));

    public void Sent(long bytes) => _bytes.Add(bytes);

    public void Evicted(string tier) => _evictions.Add(1, Tag(tier));

    public void FetchBegun() => _fetching.Add(1);

    public void FetchEnded(TimeSpan took, bool good)
    {
        _fetching.Add(-1);
        _fetch.Record(took.TotalMilliseconds);
        if (!good)
        {
            _fetchFailures.Add(1);
        }
    }

    public void Fetched(string tier) => _fetched.Add(1, Tag(tier));

    public void EdgeFailure() => _edgeFailures.Add(1);

    public void VideoLoaded() => _loads.Add(1);

    private static KeyValuePair<string, object?> Tag(string tier) => new("tier", tier);
}
