using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Optimizing;

/// <summary>Encodes a chunk of an optimised version, in as many consecutive processes as colours and the memory limit need.</summary>
public sealed class FamilyEncoder(FfmpegRunner ffmpeg)
{
    /// <summary>A larger AV1 rendition has a process to itself.</summary>
    private const long MaxSharedAv1Pixels = 1280 * 720;

    /// <summary>The same for H.264.</summary>
    private const long MaxSharedPixels = 1920 * 1200;

    /// <inheritdoc cref="ChunkEncoder.EncodeAsync"/>
    public async Task<ChunkResult> EncodeAsync(MediaPlan plan, int chunkIndex, SourceFile source, string scratchDir, CancellationToken ct)
    {
        List<ChunkResult> results = [];
        foreach (var pass in Passes(plan, plan.Video!.Renditions))
        {
            results.Add(await new ChunkEncoder(ffmpeg).EncodeAsync(pass, chunkIndex, source, scratchDir, progress: null, ct));
        }

        return results[0] with
        {
            Renditions = [.. results.SelectMany(result => result.Renditions)],
        };
    }

    internal static IEnumerable<MediaPlan> Passes(MediaPlan plan, IEnumerable<RenditionPlan> renditions) =>
        renditions
            .GroupBy(each => (Family: RenditionFamily.Of(each.Name), IsAlone(each) ? each.Name : ""))
            .Select(pass => pass.Key.Family.Narrow(plan, pass));

    private static bool IsAlone(RenditionPlan rendition) =>
        (long)rendition.Width * rendition.Height
        > (rendition.Encoding.Codec == RenditionFamily.Av1Encoder ? MaxSharedAv1Pixels : MaxSharedPixels);
}
