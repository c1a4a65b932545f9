namespace VideoPlatform.Web.Api;

internal static class EditablePlaylists
{
    /// <summary>Reads the newest playlists that the visitor can add videos to, and sorts them by title for a menu.</summary>
    /// <returns><see langword="null"/> if the list is unavailable.</returns>
    public static async Task<PlaylistList?> EditablePlaylistsAsync(this PlatformApi api) =>
        await api.FindIfAvailableAsync<PlaylistList>("/api/v1/playlists?scope=editable&limit=100") is { } page
            ? new([.. page.Playlists.OrderBy(playlist => playlist.Title, StringComparer.OrdinalIgnoreCase)], page.Next)
            : null;
}
