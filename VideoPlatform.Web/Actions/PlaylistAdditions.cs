using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>Adds the selected videos to the playlist that a form names, or to a new one.</summary>
internal static class PlaylistAdditions
{
    /// <summary>The API's limit for one playlist.</summary>
    private const int MaxVideos = 200;

    public static async Task<IResult> AddAsync(HttpContext context, PlatformApi api, Guid[] videoIds, IFormCollection form)
    {
        var title = $"{form["playlist_title"]}".Trim();
        var exists = Guid.TryParse(form["playlist"], out var id);
        var refusal = videoIds.Length switch
        {
            0 => context.Say("Select at least one video."),
            > MaxVideos => context.Say("A course holds at most {0} videos. Select fewer.", MaxVideos),
            _ when !exists && title.Length == 0 => context.Say("Choose a course, or give the new one a name."),
            _ => null,
        };
        if (refusal is not null)
        {
            return context.Fail(refusal);
        }

        var playlist = exists
            ? await api.SendAsync<PlaylistInfo>(HttpMethod.Post, $"/api/v1/playlists/{id}/videos", new { videoIds })
            : await api.SendAsync<PlaylistInfo>(HttpMethod.Post, "/api/v1/playlists", new { title, videoIds });
        return context.Done(context.Say("Added {0} video to {1}.|Added {0} videos to {1}.", videoIds.Length, playlist.Title));
    }
}
