namespace Smart.Client.Network;

/// <summary>The latest values of a measurement, up to the capacity. Not thread-safe.</summary>
public sealed class RollingWindow(int capacity, params IEnumerable<double> first)
{
    private readonly Queue<double> _values = new(first);

    public int Count => _values.Count;

    public void Add(double value)
    {
        if (_values.Count == capacity)
        {
            _values.Dequeue();
        }

        _values.Enqueue(value);
    }

    /// <summary>Sums the values on each call, because a running sum would drift. There are at most twenty.</summary>
    public double Mean() => MeanOfLast(capacity);

    /// <returns>0 without values.</returns>
    public double MeanOfLast(int count) => _values.TakeLast(count).DefaultIfEmpty().Average();
}
