using Lifecycle.Store.Limiting;
using Lifecycle.Store.Live;
using Lifecycle.Store.Playback;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>The viewer's side of a share link. Its secret travels in a header or a body, never in an address.</summary>
internal static class SharedContentRoutes
{
    private const string Header = "X-Share-Link";

    public static void MapSharedContent(this IEndpointRouteBuilder routes)
    {
        routes
            .MapGet("/api/v1/public/shared", OpenAsync)
            .AllowAnonymous()
            .Describe("openShareLink", "What a share link opens, with playback tokens in its addresses")
            .Note("The tokens last four hours. Repeat the request before `tokens_expire_at`.")
            .Header(Header, "What follows the # in the link. If it has a password: the credential from `unlockShareLink`.", required: true)
            .Reads(CourseSearch.Parameter)
            .Returns<SharedBody>(200, "The playlist, the video or the channel.")
            .WithExample($$"""{"playlist":{{PublicPlaylistRoutes.BodyExample}},"tokens_expire_at":"2025-01-17T15:00:00Z"}""")
            .Fails(Problems.InvalidField, Problems.UnknownShareLink, Problems.SharePassword);

        // Below /auth, an address has the limits of sign-ins: room for a whole class, but few failures.
        routes
            .MapPost("/api/v1/auth/share-link", UnlockAsync)
            .AllowAnonymous()
            .AllowViewers()
            .Describe("unlockShareLink", "Exchange a share link's password for a credential")
            .Takes<UnlockRequest>($$"""{"secret":"{{ShareLinkRoutes.SecretExample}}","password":"green leaves"}""")
            .Returns<UnlockedBody>(200, "The credential.")
            .WithExample($$"""{"credential":"{{ShareLinkRoutes.SecretExample}}.0d4b7e21c9a8f3565e1b2c7d90a4f836"}""")
            .Fails(Problems.UnknownShareLink, Problems.SharePassword);
    }

    private static async Task<IResult> OpenAsync(
        HttpRequest request,
        ShareLinkStore links,
        ShareLinkKeys keys,
        PlaylistStore playlists,
        VideoStore store,
        ChannelStore channels,
        AuthorStore authors,
        ListTokens tokens,
        TimeProvider time,
        [AsParameters] CourseSearch search,
        CancellationToken ct
    )
    {
        if (search.Check() is { } invalid)
        {
            return invalid;
        }

        var credential = request.Headers[Header].ToString().Split('.', 2);
        if (await links.FindAsync(Credentials.HashOf(credential[0]), ct) is not { } link)
        {
            return Problems.UnknownShareLink.ToResult();
        }

        if (link.PasswordHash is not null && !(credential is [_, var proof] && keys.IsProof(link, proof)))
        {
            return Problems.SharePassword.ToResult();
        }

        var playlist = link.PlaylistId is { } playlistId ? await playlists.FindAsync(playlistId, ct) : null;
        var video = link.VideoId is { } videoId ? await store.FindAsync(videoId, ct) : null;
        var channel = link.ChannelId is { } channelId ? await channels.FindAsync(channelId, ct) : null;
        if ((playlist?.OwnerId ?? video?.OwnerId ?? channel?.OwnerId) != link.OwnerId)
        {
            return Problems.UnknownShareLink.ToResult();
        }

        var videos =
            channel is not null ? await channels.RecordingsAsync(channel, ct)
            : playlist is null ? [video!]
            : await channels.PublishedAsync(await playlists.VideosAsync(playlist, ct), ct);
        var expires = Math.Min((time.GetUtcNow() + ListTokens.Life).ToUnixTimeSeconds(), link.ExpiresAt.ToUnixTimeSeconds());
        using var key = await keys.SigningKeyOfAsync(link, ct);

        // The link's key opens only its owner's videos, and a playlist can also have those of its editors.
        var restricted = videos.Where(each => each.Fields.Visibility.NeedsToken()).ToLookup(each => each.OwnerId == link.OwnerId);
        PlaybackClaims claims = new(null, expires) { LinkId = video is null ? link.Id : null };
        var queries = await tokens.SignAsync(restricted[false], each => claims with { Sub = each.Id }, ct);
        foreach (var own in restricted[true])
        {
            queries[own.Id] = $"?token={PlaybackToken.Sign(claims with { Sub = $"{own.Id}" }, link.Id, key, time.GetUtcNow())}";
        }

        var listed = await search.NarrowAsync(PublicPlaylistRoutes.Watchable(videos, queries, request), ct);
        SharedBody body = new(
            playlist is null
                ? null
                : new(playlist.Id, playlist.Title, playlist.Description, await authors.FindAsync(link.OwnerId, ct), listed),
            video is null ? null : PublicVideoBody.Of(VideoBody.Of(video, request, queries.GetValueOrDefault(video.Id, ""))),
            channel is null
                ? null
                : new(
                    channel.Id,
                    channel.Settings.Title,
                    PlaybackToken.Sign(new(channel.Id, expires), link.Id, key, time.GetUtcNow()),
                    listed
                ),
            DateTimeOffset.FromUnixTimeSeconds(expires)
        );
        request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(body, ShareLinkJson.Default.SharedBody);
    }

    private static async Task<IResult> UnlockAsync(
        UnlockRequest body,
        ShareLinkStore links,
        ShareLinkKeys keys,
        IPasswordHasher<User> hasher,
        GuessLimit guesses,
        RateLimits limits,
        HttpResponse response,
        CancellationToken ct
    )
    {
        if (await links.FindAsync(Credentials.HashOf(body.Secret ?? ""), ct) is not { } link)
        {
            return Problems.UnknownShareLink.ToResult();
        }

        if (link.PasswordHash is { } hash)
        {
            // For all addresses together. It is twice what one address may fail, so that one cannot lock out the others.
            RateLimit limit = new("share-password", 2 * limits.FailedSignIn.PerSecond, 2 * limits.FailedSignIn.Burst);
            var bucket = $"share-password {link.Id}";
            if (await guesses.CheckAsync(bucket, limit, IsRightAsync, Problems.SharePassword, response, ct) is { } refusal)
            {
                return refusal;
            }

            Task<bool> IsRightAsync() =>
                Task.FromResult(
                    body.Password is { Length: <= ShareLinkRoutes.MaxPasswordChars } password
                        && hasher.VerifyHashedPassword(null!, hash, password) != PasswordVerificationResult.Failed
                );
        }

        return PlainJson.Answer(new UnlockedBody($"{body.Secret}.{keys.ProofOf(link)}"), ShareLinkJson.Default.UnlockedBody);
    }
}
