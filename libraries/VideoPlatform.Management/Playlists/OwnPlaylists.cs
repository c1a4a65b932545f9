using Lifecycle.Store.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playlists;

/// <summary>The playlists that a request's account can change, and the responses about them.</summary>
internal sealed record OwnPlaylists(Caller Caller, HttpRequest Request, PlaylistStore Store, ListTokens Tokens)
{
    public async Task<VideoPlaylist?> FindAsync(string playlistId, CancellationToken ct) =>
        Guid.TryParseExact(playlistId, "D", out var id)
        && await Store.FindAsync(id, ct) is { } playlist
        && Caller.MayManage(playlist.Resource)
            ? playlist
            : null;

    public async Task<IResult> ShowAsync(string playlistId, int status, CancellationToken ct)
    {
        if (await FindAsync(playlistId, ct) is not { } playlist)
        {
            return Problems.UnknownPlaylist.ToResult();
        }

        var videos = await Store.VideosAsync(playlist, ct);
        var queries = await Tokens.SignAsync(Caller.PrincipalOf(Caller), videos, ct);
        var bodies = videos.ConvertAll(video => VideoBody.Of(video, Request, queries.GetValueOrDefault(video.Id, "")));
        Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(PlaylistBody.Of(playlist, Request, bodies), PlaylistJson.Default.PlaylistBody, statusCode: status);
    }

    /// <returns>The refusal, or <see langword="null"/> if the change was saved.</returns>
    public async Task<IResult?> ChangeAsync(string playlistId, Func<VideoPlaylist, VideoPlaylist> change, CancellationToken ct) =>
        RefusalOf(await FindAsync(playlistId, ct) is { } found ? await Store.ChangeAsync(found.Id, change, ct) : PlaylistOutcome.Missing);

    public static IResult? RefusalOf(PlaylistOutcome outcome) =>
        outcome switch
        {
            PlaylistOutcome.Saved => null,
            PlaylistOutcome.ForeignVideo => Problems.InvalidField.ToResult("video_ids must name existing videos of the playlist's owner."),
            PlaylistOutcome.TooManyVideos => Problems.InvalidField.ToResult(
                $"A playlist has at most {VideoPlaylist.MaxVideos} videos, including deleted ones that can be restored."
            ),
            PlaylistOutcome.TooManyPlaylists => Problems.TooManyPlaylists.ToResult(),
            _ => Problems.UnknownPlaylist.ToResult(),
        };
}
