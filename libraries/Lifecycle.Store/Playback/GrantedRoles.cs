namespace Lifecycle.Store.Playback;

/// <summary>Reads the role that grants give a caller, as an input to <see cref="AccessRules"/>.</summary>
public sealed class GrantedRoles(LifecycleDatabase database)
{
    public ValueTask<Principal> ForVideoAsync(Principal caller, AccessResource video, CancellationToken ct) =>
        ReadAsync(caller, video, "granted_videos where video_id = $2::uuid", ct);

    public ValueTask<Principal> ForPlaylistAsync(Principal caller, AccessResource playlist, CancellationToken ct) =>
        ReadAsync(caller, playlist, "user_grants where playlist_id = $2::uuid", ct);

    public ValueTask<Principal> ForChannelAsync(Principal caller, AccessResource channel, CancellationToken ct) =>
        ReadAsync(caller, channel, "user_grants where channel_id = $2", ct);

    /// <returns>A function that gives the caller with its role for one of the videos.</returns>
    public async Task<Func<AccessResource, Principal>> ForVideosAsync(
        Principal caller,
        IEnumerable<AccessResource> videos,
        CancellationToken ct
    )
    {
        var roles = await OfVideosAsync(caller, [.. from video in videos where video.OwnerId != caller.UserId select IdOf(video)], ct);
        return video => caller with { Role = roles.GetValueOrDefault(IdOf(video)) };

        static Guid IdOf(AccessResource video) => Guid.Parse(video.Id!);
    }

    /// <returns>The roles for those of the videos that have one.</returns>
    public async Task<IReadOnlyDictionary<Guid, GrantRole?>> OfVideosAsync(Principal caller, Guid[] videoIds, CancellationToken ct) =>
        caller.UserId is null || videoIds.Length == 0
            ? []
            : (
                await database.Source.ListAsync(
                    "select video_id, bool_or(role = 'editor') from granted_videos where user_id = $1 and video_id = any($2) group by 1",
                    [caller.UserId, videoIds],
                    row => KeyValuePair.Create(row.GetGuid(0), RoleOf(row.GetBoolean(1))),
                    ct
                )
            ).ToDictionary();

    /// <summary>Whether the account or share link for which a token was handed out still has access.</summary>
    internal Task<bool> StillHoldsAsync(PlaybackClaims claims, CancellationToken ct)
    {
        Guid? videoId = Guid.TryParse(claims.Sub, out var id) ? id : null;
        return claims switch
        {
            { LinkId: { } link } => ExistsAsync("linked_videos where link_id = $1 and video_id = $2::uuid", link, videoId),
            { WhileInternal: true } => ExistsAsync("grantees where id = $1", claims.UserId),
            _ when videoId is null => ExistsAsync("user_grants where user_id = $1 and channel_id = $2", claims.UserId, claims.Sub),
            _ => ExistsAsync("granted_videos where user_id = $1 and video_id = $2", claims.UserId, videoId),
        };

        Task<bool> ExistsAsync(string rows, params object?[] values) =>
            database.Source.ScalarAsync<bool>($"select exists (select from {rows})", values, ct);
    }

    internal static GrantRole? RoleOf(bool? isEditor) =>
        isEditor switch
        {
            true => GrantRole.Editor,
            false => GrantRole.Viewer,
            null => null,
        };

    private async ValueTask<Principal> ReadAsync(Principal caller, AccessResource resource, string grants, CancellationToken ct) =>
        caller.UserId is null || caller.UserId == resource.OwnerId
            ? caller
            : caller with
            {
                Role = await database.Source.FirstAsync(
                    $"select bool_or(role = 'editor') from {grants} and user_id = $1",
                    [caller.UserId, resource.Id],
                    row => RoleOf(row.GetNullable<bool?>(0)),
                    ct
                ),
            };
}
