using Streaming.Api.Delivery;

namespace Streaming.Api.Playlists;

/// <summary>
/// The playlists of a private video. They differ between viewers, because every address in them contains the viewer's token, and tokens can
/// limit the renditions. So they are rendered for each request.
/// </summary>
internal sealed class PrivatePlaylists(Catalogue catalogue, Presentation all)
{
    /// <returns>Null if the token allows no track.</returns>
    public ServedText? Multivariant(PlaybackGrant grant) =>
        HlsWriter.Multivariant(all.For(grant)) is { } text ? new(text, HlsWriter.ContentType) : null;

    public ServedText? Dash(PlaybackGrant grant) =>
        DashWriter.Manifest(all.For(grant)) is { } text ? new(text, DashWriter.ContentType) : null;

    public ServedText? Find(string name, PlaybackGrant grant) =>
        HlsWriter.Media(all.For(grant), name) is { } text ? new(text, HlsWriter.ContentType) : null;

    public ServedText? Storyboard(PlaybackGrant grant) =>
        StoryboardTrack.Render(catalogue, grant.Query) is { } text ? new(text, StoryboardTrack.ContentType) : null;

    public bool IsAllowed(string segmentId, PlaybackGrant grant) =>
        grant.MaxHeight is null || (SegmentId.TryParse(segmentId, out var id) && all.For(grant).Find(id.Track) is not null);
}
