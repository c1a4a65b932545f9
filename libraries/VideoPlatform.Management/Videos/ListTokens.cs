using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>
/// Makes the addresses in an account's list of videos usable: those of its private videos and of internal videos get a playback token. The
/// owner's response about a single video has none, because each new token would change its ETag.
/// </summary>
internal sealed class ListTokens(PlaybackSigner signer, TimeProvider time)
{
    private static readonly TimeSpan _life = TimeSpan.FromHours(4);

    /// <returns>The ends of the addresses, <c>?token=...</c>, of the videos that need one.</returns>
    public async Task<IReadOnlyDictionary<Guid, string>> SignAsync(Principal caller, IEnumerable<VideoDetails> videos, CancellationToken ct)
    {
        var expires = (time.GetUtcNow() + _life).ToUnixTimeSeconds();
        Dictionary<Guid, string> queries = [];
        foreach (var owned in videos.Where(GetsToken).GroupBy(video => video.OwnerId!.Value))
        {
            bool? whileInternal = owned.Key == caller.UserId ? null : true;
            var tokens = await signer.SignAllAsync(
                owned.Key,
                [.. owned.Select(video => new PlaybackClaims($"{video.Id}", expires, WhileInternal: whileInternal))],
                ct
            );
            foreach (var (video, token) in owned.Zip(tokens))
            {
                queries[video.Id] = $"?token={token}";
            }
        }

        return queries;

        // An admin asks for the token of another account's video explicitly.
        bool GetsToken(VideoDetails video) =>
            video.OwnerId is not null
            && video.Fields.Visibility.NeedsToken()
            && (caller with { IsAdmin = false }).May(AccessAction.Watch, video.Resource);
    }
}
