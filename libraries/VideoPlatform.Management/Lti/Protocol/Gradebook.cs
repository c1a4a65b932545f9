using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.WebUtilities;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Writes scores to a platform. It reads the grade first where it may, because a restore can lose what was watched.</summary>
internal sealed class Gradebook(LmsHttp http, LmsTokens tokens, TimeProvider time)
{
    /// <exception cref="LtiException">The score must be sent again.</exception>
    public async Task RaiseAsync(ClaimedScore score, CancellationToken ct)
    {
        var scope = score.SharesResults ? $"{LtiNames.ScoreScope} {LtiNames.ResultScope}" : LtiNames.ScoreScope;
        var token = await tokens.GetAsync(score.PlatformId, scope, ct);
        try
        {
            var known = score.SharesResults ? await ReadAsync(score, token, ct) : null;
            if (known >= score.Percent)
            {
                return;
            }

            // Moodle and Canvas refuse a score that is older than their grade. That protects only a grade which could be higher.
            var at = known is null ? score.ChangedAt : time.GetUtcNow();
            using var content = LmsHttp.Json(BodyOf(score, at), "application/vnd.ims.lis.v1.score+json");
            await http.SendAsync(UrlOf(score, "scores"), token, content, ct);
        }
        catch (LtiException)
        {
            tokens.Forget(score.PlatformId, scope);
            throw;
        }
    }

    private static string UrlOf(ClaimedScore score, string service)
    {
        UriBuilder url = new(score.LineItem); // Moodle's has a query
        url.Path = $"{url.Path.TrimEnd('/')}/{service}";
        return url.Uri.AbsoluteUri;
    }

    private static JsonObject BodyOf(ClaimedScore score, DateTimeOffset at) =>
        new()
        {
            ["userId"] = score.Subject,
            ["scoreGiven"] = score.Percent,
            ["scoreMaximum"] = 100,
            ["activityProgress"] = score.Percent == 100 ? "Completed" : "InProgress",
            ["gradingProgress"] = "FullyGraded", // Moodle discards any other score
            ["timestamp"] = at.ToString("yyyy-MM-dd'T'HH:mm:ss.fffzzz", CultureInfo.InvariantCulture),
            // Otherwise each minute's score can use up one of the learner's attempts.
            ["https://canvas.instructure.com/lti/submission"] = new JsonObject { ["new_submission"] = score.Percent == 100 },
        };

    /// <summary>A result can have any scale. Its maximum is 1 unless it names another.</summary>
    private static double? PercentOf(JsonElement result) =>
        (result.NumberAt("resultScore") ?? 0, result.NumberAt("resultMaximum") ?? 1) is (var given, > 0 and var maximum)
            ? Math.Round(100 * given / maximum, 2, MidpointRounding.AwayFromZero)
            : null;

    /// <returns>The learner's grade in percent, or null if the platform shows none.</returns>
    private async Task<double?> ReadAsync(ClaimedScore score, string token, CancellationToken ct)
    {
        const string Accepted = "application/vnd.ims.lis.v2.resultcontainer+json"; // Moodle refuses any other
        var url = QueryHelpers.AddQueryString(UrlOf(score, "results"), "user_id", score.Subject);
        try
        {
            return LtiValues.Parse(await http.SendAsync(url, token, null, Accepted, ct)) is { ValueKind: JsonValueKind.Array } results
                ? results.EnumerateArray().Where(each => each.TextAt("userId") == score.Subject).Max(PercentOf)
                : null;
        }
        catch (LtiException failure) when (failure is { IsOutage: false } or { Status: (< 500 and not (401 or 408 or 429)) or 501 })
        {
            return null; // no retry would change that, and the score must still arrive
        }
    }
}
