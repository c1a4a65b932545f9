using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Lifecycle.Store.Lti;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Sends the scores that are due to the platforms' gradebooks.</summary>
internal sealed partial class GradeDispatcher(
    LtiScores scores,
    LtiPlatforms platforms,
    LmsHttp http,
    ToolKey key,
    TimeProvider time,
    ILogger<GradeDispatcher> logger
)
{
    private const int MaxConcurrent = 8;
    private const int MaxTokenSeconds = 3600;

    private readonly ConcurrentDictionary<Guid, (string Token, DateTimeOffset Until)> _tokens = new();

    public async Task PassAsync(CancellationToken ct)
    {
        while (await scores.ClaimAsync(MaxConcurrent, ct) is { Count: > 0 } claimed)
        {
            await Task.WhenAll(claimed.Select(score => SendAsync(score, ct)));
        }
    }

    private async Task SendAsync(ClaimedScore score, CancellationToken ct)
    {
        UriBuilder url = new(score.LineItem); // Moodle's has a query
        url.Path = $"{url.Path.TrimEnd('/')}/scores";
        JsonObject body = new()
        {
            ["userId"] = score.Subject,
            ["scoreGiven"] = score.Percent,
            ["scoreMaximum"] = 100,
            ["activityProgress"] = score.Percent == 100 ? "Completed" : "InProgress",
            ["gradingProgress"] = "FullyGraded", // Moodle discards any other score
            ["timestamp"] = score.ChangedAt.ToString("yyyy-MM-dd'T'HH:mm:ss.fffzzz", CultureInfo.InvariantCulture),
        };
        string? error = null;
        try
        {
            using var content = LmsHttp.Json(body, "application/vnd.ims.lis.v1.score+json");
            await http.SendAsync(url.Uri.AbsoluteUri, await TokenAsync(score.PlatformId, ct), content, ct);
        }
        catch (LtiException failure)
        {
            error = failure.Message;
            _tokens.TryRemove(score.PlatformId, out _);
            Log.Failed(logger, score.PlatformId, error);
            if (failure.IsTimeout)
            {
                await scores.PauseAsync(score.PlatformId, ct);
            }
        }

        await scores.FinishAsync(score, error, ct);
    }

    /// <summary>Gets an access token with a signed assertion (RFC 7523), and keeps it for half its life.</summary>
    private async Task<string> TokenAsync(Guid platformId, CancellationToken ct)
    {
        if (_tokens.TryGetValue(platformId, out var known) && known.Until > time.GetUtcNow())
        {
            return known.Token;
        }

        var platform = await platforms.FindAsync(platformId, ct) ?? throw new LtiException("The learning platform was removed.");
        JsonObject assertion = new()
        {
            ["iss"] = platform.ClientId,
            ["sub"] = platform.ClientId,
            ["aud"] = new JsonArray(platform.TokenAudience ?? platform.TokenUrl), // LTI-PHP can insist on a list
            ["jti"] = $"{Guid.NewGuid()}",
        };
        using FormUrlEncodedContent form = new([
            new("grant_type", "client_credentials"),
            new("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"),
            new("client_assertion", await key.SignAsync(assertion, ct)),
            new("scope", LtiNames.ScoreScope),
        ]);
        var response = LtiValues.Parse(await http.SendAsync(platform.TokenUrl, null, form, ct));
        var token = response.TextAt("access_token") ?? throw new LtiException("The learning platform has sent no access token.");
        var seconds = int.TryParse(response.TextAt("expires_in"), CultureInfo.InvariantCulture, out var given) ? given : 0;
        _tokens[platformId] = (token, time.GetUtcNow().AddSeconds(Math.Clamp(seconds, 0, MaxTokenSeconds) / 2.0));
        return token;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "A grade was not sent to learning platform {PlatformId}: {Reason}")]
        public static partial void Failed(ILogger logger, Guid platformId, string reason);
    }
}
