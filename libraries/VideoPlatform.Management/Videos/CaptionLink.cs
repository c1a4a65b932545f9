using Lifecycle.Contracts.Captions;

namespace VideoPlatform.Management.Videos;

/// <summary>A caption track as viewers get it.</summary>
/// <param name="Url">The address of its WebVTT file.</param>
public sealed record CaptionLink(string Language, string Label, string Url)
{
    /// <param name="manifest">The address of the video's multivariant playlist.</param>
    internal static IReadOnlyList<CaptionLink>? AllOf(IReadOnlyList<CaptionTrack> tracks, VideoDetails video, string manifest, string query)
    {
        if (video.Served is null || tracks.Count == 0)
        {
            return null;
        }

        var stream = manifest[..manifest.LastIndexOf('/')];
        return
        [
            .. tracks.Select(track => new CaptionLink(
                track.Language,
                track.Label,
                $"{stream}/segment/{track.SegmentOf(video.Version)}{query}"
            )),
        ];
    }
}
