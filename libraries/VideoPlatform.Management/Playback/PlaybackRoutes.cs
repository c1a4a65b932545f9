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

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PlaybackTokenRequest))]
[JsonSerializable(typeof(PlaybackTokenBody))]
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
        routes = routes.Tagged(
            "Private playback",
            "Tokens for the viewers of private videos, and the keys that sign them. docs/playback.md describes the tokens."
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
        routes.MapSigningKeys();
    }

    private static async Task<IResult> IssueAsync(
        string videoId,
        Caller caller,
        HttpRequest http,
        PlaybackTokenRequest? request,
        VideoStore videos,
        PlaybackSigner signer,
        TimeProvider time,
        CancellationToken ct
    )
    {
        if (await VideoRoutes.FindAsync(videoId, caller, videos, ct) is not { } video)
        {
            return Problems.UnknownVideo.ToResult();
        }

        if (Refuse(request) is { } refusal)
        {
            return refusal;
        }

        if (video.OwnerId is not { } ownerId)
        {
            return Problems.Forbidden.ToResult("The video belongs to no account, and only the owner's keys can sign tokens.");
        }

        var expires = time.GetUtcNow().ToUnixTimeSeconds() + (request?.ExpiresIn ?? DefaultSeconds);
        var token = await signer.SignAsync(
            ownerId,
            new($"{video.Id}", expires)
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

        var made = VideoAddresses.Of(video, http, $"?token={token}");
        PlaybackTokenBody body = new(token, DateTimeOffset.FromUnixTimeSeconds(expires), made.Playback, made.Poster, made.Storyboard);
        return PlainJson.Answer(body, PlaybackBodyJson.Default.PlaybackTokenBody, statusCode: Status201Created);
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
