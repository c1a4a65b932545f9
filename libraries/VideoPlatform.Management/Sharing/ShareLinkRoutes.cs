using Lifecycle.Store.Live;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary><c>/api/v1/share-links</c>: the owner's side.</summary>
internal static class ShareLinkRoutes
{
    public const string SecretExample = "5f0c1e7a9b3d4c68a2e1f7b09d6c3a45";
    public const int MaxPasswordChars = 256;

    private const int MinPasswordChars = 8;
    private const int MaxNameChars = 100;
    private const int MinSeconds = 60;
    private const int DefaultSeconds = 183 * 86_400;
    private const int MaxSeconds = 730 * 86_400;
    private const string OneTarget = "Send either playlist_id, video_id or channel_id.";

    private const string BodyExample = $$"""
        {"id":"{{Example.Key}}","playlist_id":"{{Example.Entry}}","name":"Spring term","has_password":true,
         "url":"http://127.0.0.1:8080/shared#{{SecretExample}}","embed":"http://127.0.0.1:8080/embed/shared#{{SecretExample}}",
         "created_at":"2025-01-17T11:00:00Z","expires_at":"2025-07-19T11:00:00Z"}
        """;

    public static IServiceCollection AddShareLinks(this IServiceCollection services) =>
        services.AddSingleton<ShareLinkStore>().AddSingleton<ShareLinkKeys>().AddBodies(ShareLinkJson.Default);

    public static void MapShareLinks(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Share links",
            "Links that open a private playlist, video or channel for months. docs/using/courses.md describes them."
        );
        var own = routes.MapGroup("/api/v1/share-links").RequireAuthorization();
        own.MapPost("/", CreateAsync)
            .Describe("createShareLink", "Create a share link")
            .Note("An account can have 200 share links.")
            .Takes<ShareLinkRequest>($$"""{"playlist_id":"{{Example.Entry}}","name":"Spring term","password":"green leaves"}""")
            .Returns<ShareLinkBody>(201, "The link.", BodyExample)
            .Fails(Problems.UnknownPlaylist, Problems.UnknownVideo, Problems.UnknownChannel, Problems.TooManyShareLinks);
        own.MapGet("/", ListAsync)
            .Describe("listShareLinks", "List the account's share links that have not expired")
            .Query<Guid>("playlist_id", "Only the links to this playlist.")
            .Query<Guid>("video_id", "Only the links to this video.")
            .Query<string>("channel_id", "Only the links to this channel.")
            .Returns<ShareLinksBody>(200, "The links, newest first.", $$"""{"share_links":[{{BodyExample}}]}""")
            .Fails(Problems.InvalidField, Problems.UnknownPlaylist, Problems.UnknownVideo, Problems.UnknownChannel);
        own.MapDelete("/{shareLinkId}", RevokeAsync)
            .Describe("revokeShareLink", "Revoke a share link")
            .Returns(204, "The link no longer opens. Its playback tokens end within 10 s, or 30 s for videos of editors.");
        routes.MapSharedContent();
        routes.MapSharedChannel();
    }

    private static async Task<IResult> CreateAsync(
        ShareLinkRequest body,
        [AsParameters] OwnPlaylists own,
        ChannelStore channels,
        ShareLinkStore links,
        ShareLinkKeys keys,
        IPasswordHasher<User> hasher,
        TimeProvider time,
        CancellationToken ct
    )
    {
        ShareTarget named = new(body.PlaylistId, body.VideoId, body.ChannelId);
        if (Refuse(body, named) is { } detail)
        {
            return Problems.InvalidField.ToResult(detail);
        }

        var (found, refusal) = await named.FindAsync(own, channels, ct);
        if (found is not { Id: { } target, OwnerId: { } ownerId })
        {
            return refusal!;
        }

        var (id, now) = (Guid.CreateVersion7(), DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds()));
        var (secretHash, publicKey) = keys.Create(id);
        ShareLink link = new(
            id,
            ownerId,
            body.Name ?? "",
            publicKey,
            body.PlaylistId is null ? null : Guid.Parse(target),
            body.VideoId is null ? null : Guid.Parse(target),
            secretHash,
            body.Password is null ? null : hasher.HashPassword(null!, body.Password),
            now,
            now.AddSeconds(body.ExpiresIn ?? DefaultSeconds),
            body.ChannelId
        );
        return await links.CreateAsync(link, ct) switch
        {
            ShareLinkOutcome.Created => PlainJson.Answer(
                BodyOf(link, keys, own.Request),
                ShareLinkJson.Default.ShareLinkBody,
                statusCode: Status201Created
            ),
            ShareLinkOutcome.TooMany => Problems.TooManyShareLinks.ToResult(),
            _ => Problems.Forbidden.ToResult("Only what an active account owns can be shared."),
        };
    }

    private static async Task<IResult> ListAsync(
        [FromQuery(Name = "playlist_id")] string? playlistId,
        [FromQuery(Name = "video_id")] string? videoId,
        [FromQuery(Name = "channel_id")] string? channelId,
        [AsParameters] OwnPlaylists own,
        ChannelStore channels,
        ShareLinkStore links,
        ShareLinkKeys keys,
        CancellationToken ct
    )
    {
        ShareTarget named = new(playlistId, videoId, channelId);
        if (named.Count > 1)
        {
            return Problems.InvalidField.ToResult(OneTarget);
        }

        var (target, refusal) = named.Count == 0 ? default : await named.FindAsync(own, channels, ct);
        if (refusal is not null)
        {
            return refusal;
        }

        var found = await links.ListAsync(target?.OwnerId ?? own.Caller.UserId, target?.Id, ct);
        own.Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(
            new ShareLinksBody(found.ConvertAll(link => BodyOf(link, keys, own.Request))),
            ShareLinkJson.Default.ShareLinksBody
        );
    }

    private static async Task<IResult> RevokeAsync(string shareLinkId, Caller caller, ShareLinkStore links, CancellationToken ct) =>
        Guid.TryParseExact(shareLinkId, "D", out var id) && await links.RevokeAsync(id, caller.OnlyOwner, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownShareLink.ToResult();

    private static string? Refuse(ShareLinkRequest body, ShareTarget named) =>
        named.Count != 1 ? OneTarget
        : body.Name is { } name && (name.Length > MaxNameChars || !name.IsText())
            ? $"name must have up to {MaxNameChars} characters, without control characters."
        : body.Password?.Length is < MinPasswordChars or > MaxPasswordChars
            ? $"password must have {MinPasswordChars} to {MaxPasswordChars} characters. Leave it out for a link without one."
        : body.ExpiresIn is < MinSeconds or > MaxSeconds ? $"expires_in must be between {MinSeconds} and {MaxSeconds} seconds."
        : null;

    internal static ShareLinkBody BodyOf(ShareLink link, ShareLinkKeys keys, HttpRequest request)
    {
        var secret = keys.SecretOf(link);
        return new(
            link.Id,
            link.PlaylistId,
            link.VideoId,
            link.ChannelId,
            link.Name,
            link.PasswordHash is not null,
            At("/shared"),
            At("/embed/shared"),
            link.CreatedAt,
            link.ExpiresAt
        );

        string? At(string path) => secret is null ? null : $"{VideoAddresses.OriginOf(request)}{path}#{secret}";
    }
}
