namespace Bench.Quality;

/// <summary>Bytes over quality. Between two points, the logarithm of the bytes is taken to be linear.</summary>
internal sealed class RateCurve(IEnumerable<RatePoint> points, Func<RatePoint, double> quality)
{
    private const int Steps = 20;

    public List<(double Quality, double Bytes)> Points { get; } = [.. points.Select(each => (quality(each), (double)each.Bytes)).Order()];

    public static double GeometricMean(IEnumerable<double> values) => Math.Exp(values.Average(Math.Log));

    /// <summary>Extrapolates beyond the outer points.</summary>
    public double BytesAt(double wanted)
    {
        var after = Math.Clamp(Points.Count(point => point.Quality < wanted), 1, Points.Count - 1);
        var (low, high) = (Points[after - 1], Points[after]);
        return low.Bytes * Math.Pow(high.Bytes / low.Bytes, (wanted - low.Quality) / (high.Quality - low.Quality));
    }

    /// <summary>Returns the bytes over another curve's, across the qualities that both reach, or NaN if there are none.</summary>
    public double Over(RateCurve peer)
    {
        var (min, max) = (Math.Max(Points[0].Quality, peer.Points[0].Quality), Math.Min(Points[^1].Quality, peer.Points[^1].Quality));
        var qualities = Enumerable.Range(0, Steps).Select(step => min + ((max - min) * (step + 0.5) / Steps));
        return min < max ? GeometricMean(qualities.Select(each => BytesAt(each) / peer.BytesAt(each))) : double.NaN;
    }
}
