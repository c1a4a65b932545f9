using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>A cue, or a line of a slide, with the words of a search.</summary>
/// <param name="Start">Seconds.</param>
/// <param name="Text">Plain text, with U+0002 before and U+0003 after each word that was found.</param>
/// <param name="Url">The page that plays the video from there.</param>
public sealed record MomentBody(double Start, string Language, string Text, string Url)
{
    /// <summary>True if the text stands on a slide. Its language is then the video's, or `und`. Otherwise absent.</summary>
    public bool? OnSlide { get; init; }

    /// <returns>A function that gives the moments of one of the videos, or <see langword="null"/> if it has none.</returns>
    internal static async Task<Func<Guid, IReadOnlyList<MomentBody>?>> FindAsync(
        SpokenMoments moments,
        IReadOnlyList<VideoDetails> videos,
        SearchQuery? search,
        HttpRequest request,
        CancellationToken ct
    )
    {
        if (search is null)
        {
            return _ => null;
        }

        var byId = videos.DistinctBy(video => video.Id).ToDictionary(video => video.Id);
        var found = (await moments.FindAsync([.. byId.Keys], search, ct)).ToLookup(
            moment => moment.VideoId,
            moment => new MomentBody(
                moment.Start / 1000.0,
                moment.IsOnSlide ? byId[moment.VideoId].Fields.Language ?? LanguageTags.Unknown : moment.Language,
                Highlighting.Mark(moment.Text, search) ?? moment.Text,
                $"{VideoAddresses.Of(byId[moment.VideoId], request, "").Playback.Watch}?t={moment.Start / 1000.0}"
            )
            {
                OnSlide = moment.IsOnSlide ? true : null,
            }
        );
        return id => found.Contains(id) ? [.. found[id]] : null;
    }
}
