using System.Diagnostics.Metrics;

namespace Storage.Node;

public sealed class NodeMetrics
{
    private readonly Counter<long> _records;
    private readonly Counter<long> _bytes;
    private readonly Histogram<double> _commit;
    private readonly Counter<long> _failures;
    private readonly Counter<long> _corrupt;
    private readonly Counter<long> _damaged;
    private readonly Histogram<double> _reads;
    private readonly Counter<long> _refused;

    public NodeMetrics(IMeterFactory factory)
    {
        var meter = factory.Create("VideoPlatform.Storage.Node");
        _records = meter.CreateCounter<long>(
            "storage.log.records",
            "{record}",
            "Records made durable. Divided by the number of commits, this gives the records per fsync."
        );
        _bytes = meter.CreateCounter<long>("storage.log.bytes", "By", "Bytes made durable.");
        _commit = meter.CreateHistogram<double>("storage.log.commit.duration", "ms", "Time of one write and its fsync.");
        _failures = meter.CreateCounter<long>("storage.log.commit.failures", "{commit}", "Batches that the disk refused.");
        _corrupt = meter.CreateCounter<long>("storage.corrupt", "{record}", "Records whose bytes did not match their checksum.");
        _damaged = meter.CreateCounter<long>("storage.damaged", "{gap}", "Places in superblocks where no record can be read.");
        _reads = meter.CreateHistogram<double>("storage.read.duration", "ms", "Time to read a chunk and verify it.");
        _refused = meter.CreateCounter<long>("storage.refused", "{request}", "Requests answered with 503 because all buffers were in use.");
    }

    public void Committed(int records, long bytes, TimeSpan took)
    {
        _records.Add(records);
        _bytes.Add(bytes);
        _commit.Record(took.TotalMilliseconds);
    }

    public void CommitFailed() => _failures.Add(1);

    public void Corrupt() => _corrupt.Add(1);

    public void Damaged() => _damaged.Add(1);

    public void Read(TimeSpan took) => _reads.Record(took.TotalMilliseconds);

    public void Refused() => _refused.Add(1);
}
