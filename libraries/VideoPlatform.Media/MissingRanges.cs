namespace VideoPlatform.Media;

/// <summary>The bytes of a file that have not been fetched. Thread-safe.</summary>
internal sealed class MissingRanges(long bytes)
{
    private readonly Lock _gate = new();

    /// <summary>The start and the end of each range, increasing. So starts have even indexes.</summary>
    private readonly List<long> _edges = bytes > 0 ? [0, bytes] : [];

    public bool IsEmpty
    {
        get
        {
            lock (_gate)
            {
                return _edges.Count == 0;
            }
        }
    }

    public List<(long Start, long End)> Within((long Start, long End) range)
    {
        List<(long, long)> found = [];
        lock (_gate)
        {
            for (var i = EdgesBefore(range.Start + 1) / 2 * 2; i < _edges.Count && _edges[i] < range.End; i += 2)
            {
                found.Add((Math.Max(_edges[i], range.Start), Math.Min(_edges[i + 1], range.End)));
            }
        }
        return found;
    }

    public void Remove(long start, long end)
    {
        lock (_gate)
        {
            var (first, after) = (EdgesBefore(start), EdgesBefore(end + 1));
            _edges.RemoveRange(first, after - first);
            if (int.IsOddInteger(after))
            {
                _edges.Insert(first, end);
            }
            if (int.IsOddInteger(first))
            {
                _edges.Insert(first, start);
            }
        }
    }

    private int EdgesBefore(long position) => _edges.BinarySearch(position) is var found && found < 0 ? ~found : found;
}
