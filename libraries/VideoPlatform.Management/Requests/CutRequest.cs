using Lifecycle.Contracts.Media;

namespace VideoPlatform.Management.Requests;

/// <summary>A stretch of the file to leave out, in seconds of the untrimmed video. Both times are required.</summary>
/// <param name="End">Exclusive. A time after the file's end means that end.</param>
public sealed record CutRequest(double? Start, double? End)
{
    /// <summary>A missing time becomes one that <see cref="SourceCut.Check"/> refuses.</summary>
    internal static IReadOnlyList<SourceCut>? Read(IReadOnlyList<CutRequest?>? sent) =>
        sent?.Select(cut => new SourceCut(cut?.Start ?? double.NaN, cut?.End ?? double.NaN)).ToList();
}
