using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Playback;

/// <summary>Limits of a playback token. All fields are optional.</summary>
/// <param name="ExpiresIn">Seconds, 60 to 604800 (7 days). Default: 3600.</param>
/// <param name="MaxHeight">The largest rendition: 720 for 720p. Default: all renditions.</param>
/// <param name="Addresses">Addresses and networks of viewers, such as 203.0.113.0/24. Default: all.</param>
/// <param name="Referrers">
/// Hosts of the pages that may play the video, such as example.com, or *.example.com for all hosts below it. Default: all, and players that
/// are no page.
/// </param>
/// <param name="Download">Whether the files that transcode jobs made of the video may be downloaded. Default: false.</param>
[StrictBody]
public sealed record PlaybackTokenRequest(
    int? ExpiresIn,
    int? MaxHeight,
    [property: Field(FieldSyntax.CommaList, "cidr")] IReadOnlyList<string?>? Addresses,
    [property: Field(FieldSyntax.CommaList, "referrer", "referer", "referers")] IReadOnlyList<string?>? Referrers,
    bool? Download
);

/// <summary>A playback token, and the addresses that contain it.</summary>
/// <param name="Poster">The address of a picture, once the video is ready.</param>
/// <param name="Storyboard">The address of a WebVTT file with preview pictures, once the video is ready.</param>
public sealed record PlaybackTokenBody(
    string Token,
    DateTimeOffset ExpiresAt,
    PlaybackAddresses Playback,
    string? Poster,
    string? Storyboard
);

public sealed record PublicBroadcastsBody(IReadOnlyList<PublicBroadcast> Broadcasts);

/// <summary>A token for a live stream or a channel. Append it to their addresses as <c>?token=</c>.</summary>
public sealed record LiveTokenBody(string Token, DateTimeOffset ExpiresAt);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PlaybackTokenRequest))]
[JsonSerializable(typeof(PlaybackTokenBody))]
[JsonSerializable(typeof(LiveTokenBody))]
[JsonSerializable(typeof(PublicBroadcastsBody))]
[JsonSerializable(typeof(SigningKeyRequest))]
[JsonSerializable(typeof(SigningKeyBody))]
[JsonSerializable(typeof(SigningKeysBody))]
internal sealed partial class PlaybackBodyJson : JsonSerializerContext;

/// <summary>Issues tokens for private videos, and manages the keys with which owners sign their own.</summary>
internal static class PlaybackRoutes
{
    private const string TokenExample = "eyJhbGciOiJFUzI1NiJ9.e30.example";

    private const int DefaultSeconds = 3600;

    private const int MinSeconds = 60;

    public static void MapPrivatePlayback(this IEndpointRouteBuilder routes)
    {
        routes
            .Tagged("Broadcasts", "What is live for everyone.")
            .MapGet("/api/v1/public/broadcasts", async (LiveAudience audience, CancellationToken ct) =>
                PlainJson.Answer(
                    new PublicBroadcastsBody(await audience.ListPublicAsync(ct)),
                    PlaybackBodyJson.Default.PublicBroadcastsBody
                )
            )
            .AllowAnonymous()
            .Describe("listPublicBroadcasts", "List the public broadcasts that are live")
            .Returns<PublicBroadcastsBody>(200, "The newest 24.")
            .WithExample("""{"broadcasts":[{"id":"launch-2026","title":"The launch","live_at":"2026-11-21T18:00:00Z","viewers":12}]}""");
        routes = routes.Tagged(
            "Private playback",
            "Tokens for the viewers of private videos, and the keys that sign them. docs/integrating/playback.md describes the tokens."
        );
        routes
            .MapPost("/api/v1/videos/{videoId}/playback-tokens", IssueAsync)
            .RequireAuthorization()
            .Describe("createPlaybackToken", "Create a token for a private video")
            .Note("The token is valid until it expires or its key is revoked: see the key `playback-tokens` in the list of keys.")
            .Note("The names of the claims, `cidr` and `referrer`, mean `addresses` and `referrers`. Unknown fields are refused.")
            .Takes<PlaybackTokenRequest>(
                """
                {"expires_in":3600,"max_height":720,"addresses":["203.0.113.0/24"],"referrers":["example.com"],"download":false}
                """,
                optional: true
            )
            .Returns<PlaybackTokenBody>(201, "The token, and the addresses with it. Players need only the address.")
            .WithExample(
                $$"""
                {"token":"{{TokenExample}}","expires_at":"2025-01-17T11:00:00Z",
                 "playback":{"hls":"http://127.0.0.1:8080/stream/{{Example.Video}}/manifest?token={{TokenExample}}",
                             "watch":"http://127.0.0.1:8080/watch/{{Example.Video}}?token={{TokenExample}}",
                             "embed":"http://127.0.0.1:8080/embed/{{Example.Video}}?token={{TokenExample}}"},
                 "poster":"http://127.0.0.1:8080/stream/{{Example.Video}}/poster?token={{TokenExample}}",
                 "storyboard":"http://127.0.0.1:8080/stream/{{Example.Video}}/storyboard.vtt?token={{TokenExample}}"}
                """
            )
            .Fails(Problems.Forbidden);
        routes
            .MapPost("/api/v1/streams/{streamId}/playback-tokens", IssueLiveAsync)
            .RequireAuthorization()
            .Describe("createLivePlaybackToken", "Create a token for a private live stream or channel")
            .Note("With a channel's id, the token opens all its broadcasts and their recordings, except rehearsals.")
            .Takes<PlaybackTokenRequest>("""{"expires_in":3600}""", optional: true)
            .Returns<LiveTokenBody>(201, "The token.", $$"""{"token":"{{TokenExample}}","expires_at":"2025-01-17T11:00:00Z"}""");
        routes.MapSigningKeys();
    }

    private static async Task<IResult> IssueAsync(
        ManagedVideo managed,
        HttpRequest http,
        PlaybackTokenRequest? request,
        PlaybackSigner signer,
        TimeProvider time,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        if (video.OwnerId is not { } ownerId)
        {
            return Problems.Forbidden.ToResult("The video belongs to no account, and only the owner's keys can sign tokens.");
        }

        return await SignAsync(ownerId, $"{video.Id}", request, signer, time, Respond, ct);

        IResult Respond(string token, DateTimeOffset expiresAt)
        {
            var made = VideoAddresses.Of(video, http, $"?token={token}");
            PlaybackTokenBody body = new(token, expiresAt, made.Playback, made.Poster, made.Storyboard);
            return PlainJson.Answer(body, PlaybackBodyJson.Default.PlaybackTokenBody, statusCode: Status201Created);
        }
    }

    private static async Task<IResult> IssueLiveAsync(
        string streamId,
        Caller caller,
        PlaybackTokenRequest? request,
        LiveAudience audience,
        PlaybackSigner signer,
        TimeProvider time,
        CancellationToken ct
    )
    {
        return ChannelIds.IsChannelOrStream(streamId) && await audience.OwnerOfAsync(streamId, ct) is { } ownerId && caller.MayUse(ownerId)
            ? await SignAsync(ownerId, streamId, request, signer, time, Respond, ct)
            : Problems.UnknownStream.ToResult();

        static IResult Respond(string token, DateTimeOffset expiresAt) =>
            PlainJson.Answer(new LiveTokenBody(token, expiresAt), PlaybackBodyJson.Default.LiveTokenBody, statusCode: Status201Created);
    }

    private static async Task<IResult> SignAsync(
        Guid ownerId,
        string subject,
        PlaybackTokenRequest? request,
        PlaybackSigner signer,
        TimeProvider time,
        Func<string, DateTimeOffset, IResult> respond,
        CancellationToken ct
    )
    {
        if (Refuse(request) is { } refusal)
        {
            return refusal;
        }

        var expires = time.GetUtcNow().ToUnixTimeSeconds() + (request?.ExpiresIn ?? DefaultSeconds);
        var token = await signer.SignAsync(
            ownerId,
            new(subject, expires)
            {
                MaxHeight = request?.MaxHeight,
                Cidr = request?.Addresses is [_, ..] addresses ? [.. addresses.OfType<string>()] : null,
                Referrer = request?.Referrers is [_, ..] referrers ? [.. referrers.OfType<string>()] : null,
                Download = request?.Download == true ? true : null,
            },
            ct
        );
        if (token.Length > PlaybackToken.MaxLength)
        {
            return Problems.InvalidField.ToResult(
                $"The token would have {token.Length} characters; at most {PlaybackToken.MaxLength} are allowed, because every address "
                    + "contains it. Send fewer addresses or referrers."
            );
        }

        return respond(token, DateTimeOffset.FromUnixTimeSeconds(expires));
    }

    private static ProblemResult? Refuse(PlaybackTokenRequest? request)
    {
        var detail =
            request is null ? null
            : request.ExpiresIn is < MinSeconds || request.ExpiresIn > PlaybackRules.MaxLife.TotalSeconds
                ? $"expires_in must be between {MinSeconds} and {PlaybackRules.MaxLife.TotalSeconds} seconds."
            : request.MaxHeight < 1 ? "max_height must be a positive number."
            : request.Addresses?.Any(address => address is null || !PlaybackRules.IsNetwork(address)) == true
                ? "addresses must contain addresses or networks, such as 203.0.113.0/24."
            : request.Referrers?.Any(host => host is null || !PlaybackRules.IsHost(host)) == true
                ? "referrers must contain host names, such as example.com or *.example.com."
            : null;
        return detail is null ? null : Problems.InvalidField.ToResult(detail);
    }
}
