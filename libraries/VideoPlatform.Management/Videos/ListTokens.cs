using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>
/// Makes the addresses in an account's list of videos usable: those of private and internal videos get a playback token. The owner's
/// response about a single video has none, because each new token would change its ETag.
/// </summary>
internal sealed class ListTokens(PlaybackSigner signer, GrantedRoles roles, TimeProvider time)
{
    /// <summary>Outlasts a lecture in players that cannot renew a token. A revocation does not wait for it.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromHours(4);

    /// <returns>The ends of the addresses, <c>?token=...</c>, of the videos that need one.</returns>
    public async Task<IReadOnlyDictionary<Guid, string>> SignAsync(Principal caller, IEnumerable<VideoDetails> videos, CancellationToken ct)
    {
        var restricted = videos.Where(video => video.Fields.Visibility.NeedsToken()).ToList();
        var callerOf = await roles.ForVideosAsync(caller, restricted.Select(video => video.Resource), ct);
        return await SignAsync(restricted, video => ClaimsOf(callerOf(video), video), ct);
    }

    /// <summary>Signs for a list that has already read the caller's roles.</summary>
    public Task<Dictionary<Guid, string>> SignAsync(
        Principal caller,
        IEnumerable<VideoDetails> videos,
        IReadOnlyDictionary<Guid, GrantRole?> known,
        CancellationToken ct
    ) =>
        SignAsync(
            videos.Where(video => video.Fields.Visibility.NeedsToken()),
            video => ClaimsOf(caller with { Role = known.GetValueOrDefault(Guid.Parse(video.Id!)) }, video),
            ct
        );

    /// <summary>Signs with the key of each video's owner.</summary>
    /// <param name="claimsOf">Returns null for a video that gets no token.</param>
    public async Task<Dictionary<Guid, string>> SignAsync(
        IEnumerable<VideoDetails> videos,
        Func<AccessResource, PlaybackClaims?> claimsOf,
        CancellationToken ct
    )
    {
        var wanted = (
            from video in videos.DistinctBy(video => video.Id)
            let claims = claimsOf(video.Resource)
            where video.OwnerId is not null && claims is not null
            select (video.Id, Token: (video.OwnerId!.Value, claims))
        ).ToList();
        var tokens = await signer.SignAllAsync([.. wanted.Select(each => each.Token)], ct);
        return wanted.Zip(tokens).ToDictionary(pair => pair.First.Id, pair => $"?token={pair.Second}");
    }

    /// <returns>Null if the caller gets no token. An admin asks for the token of another account's video explicitly.</returns>
    public PlaybackClaims? ClaimsOf(Principal caller, AccessResource media)
    {
        PlaybackClaims claims = new(media.Id, (time.GetUtcNow() + Life).ToUnixTimeSeconds());
        return !(caller with { IsAdmin = false }).May(AccessAction.Watch, media) ? null
            : caller.UserId == media.OwnerId ? claims
            : claims with { UserId = caller.UserId, WhileInternal = caller.Role is null ? true : null };
    }
}
