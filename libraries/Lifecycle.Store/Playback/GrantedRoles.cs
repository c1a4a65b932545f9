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
