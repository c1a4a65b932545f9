using Lifecycle.Contracts.Live;

namespace Streaming.Api.Playlists;

/// <summary>Writes the tags of Low-Latency HLS. Other players ignore them.</summary>
internal static class LowLatencyTags
{
    /// <summary>Continues <c>EXT-X-SERVER-CONTROL</c>, with the recommended hold-back of three parts.</summary>
    public static readonly string Control =
        $",CAN-BLOCK-RELOAD=YES,PART-HOLD-BACK={3 * LowLatency.PartTargetSeconds:0.000}\n"
        + $"#EXT-X-PART-INF:PART-TARGET={LowLatency.PartTargetSeconds:0.000}\n";

    public static string Part(PresentedPart part, Presentation presentation) =>
        $"#EXT-X-PART:DURATION={part.Seconds:0.000000},URI=\"../segment/{part.Id}{presentation.Query}\""
        + (part.IsIndependent ? ",INDEPENDENT=YES\n" : "\n");

    /// <summary>Writes the hint at the next part, and the reports on the other renditions.</summary>
    public static string End(Presentation presentation, PresentedTrack track, PresentedPart? newest)
    {
        if (presentation.Edge is not { } edge || newest is null)
        {
            return "";
        }

        var (next, query) = (newest.Id with { Index = newest.Id.Index + 1 }, presentation.Query);
        var reports =
            from other in presentation.Tracks
            where !other.IsRetired && other.Name != track.Name
            select $"#EXT-X-RENDITION-REPORT:URI=\"{other.Name}{query}\",LAST-MSN={edge.Sequence},LAST-PART={edge.Part}\n";
        return $"#EXT-X-PRELOAD-HINT:TYPE=PART,URI=\"../segment/{next}{query}\"\n{string.Concat(reports)}";
    }
}
