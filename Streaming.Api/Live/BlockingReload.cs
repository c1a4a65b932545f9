using System.Globalization;

namespace Streaming.Api.Live;

/// <summary>A player's request for the playlist that has a certain segment, or a part of it.</summary>
internal sealed record BlockingReload(long Sequence, long? Part)
{
    public const string SequenceName = "_HLS_msn";
    public const string PartName = "_HLS_part";

    /// <summary>More than a segment can have.</summary>
    private const int MaxPart = 20;

    public static bool IsIn(IQueryCollection query) => query.ContainsKey(SequenceName) || query.ContainsKey(PartName);

    /// <returns><see langword="null"/> if it is malformed.</returns>
    public static BlockingReload? Parse(IQueryCollection query) =>
        (NumberOf(query[SequenceName]), NumberOf(query[PartName])) is ({ } sequence, var part)
        && (part <= MaxPart || !query.ContainsKey(PartName))
            ? new(sequence, part)
            : null;

    public bool IsTooFarAheadOf(LiveView view) => !view.Stream.HasEnded && Sequence > view.Edge?.Sequence + 2;

    /// <summary>A part beyond the end of its segment stands for the first of the next one.</summary>
    public bool IsMetBy(LiveView view) =>
        Part is null
            ? view.Timeline.Position.Sequence >= Sequence
            : view.Edge is { } edge && (edge.Sequence > Sequence || (edge.Sequence == Sequence && edge.Part >= Part));

    /// <summary>Whether other players ask the same now, and can get the same response.</summary>
    public bool IsSharedIn(LiveView view) => IsMetBy(view) && Sequence >= view.Edge?.Sequence - 1;

    private static long? NumberOf(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
