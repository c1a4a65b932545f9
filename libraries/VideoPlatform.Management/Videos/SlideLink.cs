using Lifecycle.Store.Slides;

namespace VideoPlatform.Management.Videos;

/// <summary>A slide as viewers get it.</summary>
/// <param name="Start">Seconds.</param>
/// <param name="Picture">The address of a JPEG.</param>
public sealed record SlideLink(double Start, string Heading, string Picture)
{
    /// <param name="query">Empty, or <c>?token=...</c>.</param>
    internal static IReadOnlyList<SlideLink>? AllOf(IEnumerable<ShownSlide> slides, Guid videoId, HttpRequest request, string query)
    {
        var folder = $"{VideoAddresses.OriginOf(request)}/stream/{videoId}/slides";
        var links = slides
            .Where(each => each.IsApproved)
            .Select(each => new SlideLink(each.Start, each.Slide.Heading, $"{folder}/{each.Id}{query}"));
        return links.ToList() is { Count: > 0 } some ? some : null;
    }
}
