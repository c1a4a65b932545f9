using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Descriptions;

/// <summary>Reads the <see cref="SourceRange"/> of versions.</summary>
public static class ServedRange
{
    /// <summary>SQL: the three columns that <see cref="Read"/> reads, of the version <c>p</c>, which can be missing.</summary>
    internal const string Columns = "coalesce(p.range_start, 0) as range, p.range_end, p.range_cuts";

    internal static SourceRange Read(NpgsqlDataReader row, int first) =>
        new(row.GetDouble(first), row.GetNullable<double?>(first + 1)) { Cuts = ReadCuts(row, first + 2) };

    internal static SourceCut[] ReadCuts(NpgsqlDataReader row, int column) =>
        [.. (row.GetNullable<double[]>(column) ?? []).Chunk(2).Select(times => new SourceCut(times[0], times[1]))];

    /// <summary>Returns cuts as a column has them.</summary>
    internal static double[] ToColumn(this IEnumerable<SourceCut> cuts) => [.. cuts.SelectMany(cut => (double[])[cut.Start, cut.End])];

    /// <returns>The range of the served version, or the whole source if there is none yet.</returns>
    public static Task<SourceRange> RangeOfAsync(this LifecycleTransaction transaction, LockedVideo video, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"select {Columns} from video_versions p where p.video_id = $1 and p.version = $2",
            [video.Id, video.Version],
            row => Read(row, 0),
            ct
        );
}
