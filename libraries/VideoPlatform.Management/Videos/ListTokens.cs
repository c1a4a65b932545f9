using System.Collections.Frozen;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Videos;

/// <summary>
/// Makes the addresses in an account's list of videos usable: those of its private videos get a playback token. The answer about a single
/// video has none, because each new token would change its ETag.
/// </summary>
internal sealed class ListTokens(PlaybackSigner signer, TimeProvider time)
{
    private static readonly TimeSpan _life = TimeSpan.FromHours(4);

    /// <returns>The ends of the addresses, <c>?token=...</c>, of the videos that need one.</returns>
    public async Task<IReadOnlyDictionary<Guid, string>> SignAsync(Caller caller, IEnumerable<VideoDetails> videos, CancellationToken ct)
    {
        Guid[] ids =
        [
            .. videos
                .Where(video => video.OwnerId == caller.UserId && video.Fields.Visibility == OwnerFields.Private)
                .Select(video => video.Id),
        ];
        if (ids.Length == 0)
        {
            return FrozenDictionary<Guid, string>.Empty;
        }

        var expires = (time.GetUtcNow() + _life).ToUnixTimeSeconds();
        var tokens = await signer.SignAllAsync(caller.UserId, [.. ids.Select(id => new PlaybackClaims($"{id}", expires))], ct);
        return ids.Zip(tokens).ToDictionary(pair => pair.First, pair => $"?token={pair.Second}");
    }
}
