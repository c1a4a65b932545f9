using System.Diagnostics.Metrics;

namespace Live.Ingest.Spooling;

/// <summary>Counts the spool's bytes against its limits, and publishes them as metrics.</summary>
internal sealed class SpoolSpace
{
    /// <summary>For pieces that the disk refuses. While the object store works, this is enough to lose nothing.</summary>
    private const long MaxMemoryBytes = 32 << 20;

    private readonly Lock _gate = new();
    private readonly Dictionary<Guid, long> _owners = [];
    private readonly SpoolOptions _options;
    private readonly Counter<double> _dropped;
    private long _bytes;
    private long _memoryBytes;

    public SpoolSpace(IOptions<SpoolOptions> options, IMeterFactory meters)
    {
        _options = options.Value;
        var meter = meters.Create("VideoPlatform.Ingest");
        meter.CreateObservableGauge("videoplatform.spool.size", () => _bytes, "By", "Media that is not in the object store yet.");
        meter.CreateObservableGauge("videoplatform.spool.usage", Usage, null, "The used share of the spool's nearest limit, from 0 to 1.");
        _dropped = meter.CreateCounter<double>("videoplatform.spool.dropped", "s", "Media that was lost, because the spool had no room.");
    }

    public bool TryAdd(Guid ownerId, long bytes, bool isInMemory)
    {
        lock (_gate)
        {
            var fits =
                _bytes + bytes <= _options.MaxBytes
                && _owners.GetValueOrDefault(ownerId) + bytes <= _options.MaxBytesPerOwner
                && (!isInMemory || _memoryBytes + bytes <= MaxMemoryBytes);
            Add(ownerId, fits ? bytes : 0, isInMemory);
            return fits;
        }
    }

    /// <param name="bytes">Negative to release them.</param>
    public void Add(Guid ownerId, long bytes, bool isInMemory)
    {
        lock (_gate)
        {
            (_bytes, _memoryBytes) = (_bytes + bytes, _memoryBytes + (isInMemory ? bytes : 0));
            _owners.Remove(ownerId, out var owned);
            if (owned + bytes > 0)
            {
                _owners[ownerId] = owned + bytes;
            }
        }
    }

    public void Dropped(long milliseconds) => _dropped.Add(milliseconds / 1000.0);

    private double Usage()
    {
        lock (_gate)
        {
            return Math.Max((double)_bytes / _options.MaxBytes, (double)_owners.Values.DefaultIfEmpty().Max() / _options.MaxBytesPerOwner);
        }
    }
}
