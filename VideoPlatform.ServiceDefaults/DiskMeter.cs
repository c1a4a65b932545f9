using System.Diagnostics.Metrics;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Measures the disks to which a service writes.</summary>
internal sealed class DiskMeter
{
    private readonly string[] _folders;

    public DiskMeter(IMeterFactory factory, IEnumerable<string?> folders)
    {
        _folders = [.. folders.OfType<string>().Where(folder => folder.Length > 0).Distinct(StringComparer.Ordinal)];
        var meter = factory.Create("VideoPlatform.Disks");
        meter.CreateObservableGauge("videoplatform.disk.free", () => Measure(disk => disk.AvailableFreeSpace), "By", "Free, by folder.");
        meter.CreateObservableGauge("videoplatform.disk.size", () => Measure(disk => disk.TotalSize), "By", "Capacity, by folder.");
    }

    private List<Measurement<long>> Measure(Func<DriveInfo, long> bytes)
    {
        List<Measurement<long>> measurements = [];
        foreach (var folder in _folders)
        {
            try
            {
                measurements.Add(new(bytes(new(folder)), new KeyValuePair<string, object?>("folder", folder)));
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // All services can share one list, although only some have the folder.
            }
        }

        return measurements;
    }
}
