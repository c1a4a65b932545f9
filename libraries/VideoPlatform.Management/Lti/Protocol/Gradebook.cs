using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.WebUtilities;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Brings a score and its grade into agreement (ADR 82). Where the platform allows it, the grade is read first.</summary>
internal sealed class Gradebook(LmsHttp http, LmsTokens tokens, LtiScores scores, LtiPlatforms platforms, TimeProvider time)
{
    /// <summary>In percent. A platform stores a score in its column's own scale, with few digits.</summary>
    private const double Tolerance = 0.05;

    /// <exception cref="LtiException">It must be tried again.</exception>
    public async Task AgreeAsync(ClaimedScore score, CancellationToken ct)
    {
        var scope = score.SharesResults ? $"{LtiNames.ScoreScope} {LtiNames.ResultScope}" : LtiNames.ScoreScope;
        var token = await tokens.GetAsync(score.PlatformId, scope, ct);
        try
        {
            await AgreeAsync(score, token, ct);
        }
        catch (LtiException)
        {
            tokens.Forget(score.PlatformId, scope);
            throw;
        }
    }

    private static bool IsNear(double? grade, double? other) => grade - other is > -Tolerance and < Tolerance;

    /// <summary>When a teacher scales a whole column, Moodle reports other grades, but with their former times.</summary>
    private static bool IsAsShown(Grade grade, ClaimedScore score) =>
        IsNear(grade.Percent, score.ShownGrade) || (grade.At is not null && grade.At == score.ShownAt);

    private static ClaimedScore Seen(ClaimedScore score, int sent, Grade? grade) =>
        score with
        {
            SentPercents = [sent],
            ShownGrade = grade?.Percent,
            ShownAt = grade?.At,
            IsHidden = false,
            IsOverridden = false,
        };

    private async Task AgreeAsync(ClaimedScore score, string token, CancellationToken ct)
    {
        var (isRead, grade) = score.SharesResults ? await ReadAsync(score, token, ct) : default;
        var matching = Array.FindAll(score.SentPercents, sent => IsNear(grade?.Percent, sent));

        // A grade that was never shown cannot vanish: some platforms accept scores, and show none.
        if (isRead && grade is null && (score.WasSeen || score.IsPresumed))
        {
            await scores.RestartAsync(score, ct);
        }
        else if (grade is not null && matching is [] && !IsAsShown(grade, score))
        {
            await scores.NoteAsync(score with { IsOverridden = true }, wasSent: false, ct);
        }
        else if (matching is [var ours, ..] && ours >= score.Percent)
        {
            await scores.NoteAsync(Seen(score, ours, grade), wasSent: false, ct);
        }
        else if (score.HasArrived)
        {
            await scores.NoteAsync(
                grade is null ? score with { SentPercents = [score.Percent] } : Seen(score, score.Percent, grade),
                false,
                ct
            );
        }
        else
        {
            await SendAsync(score, token, isRead, ct);
        }
    }

    private async Task SendAsync(ClaimedScore score, string token, bool isRead, CancellationToken ct)
    {
        // Moodle and Canvas refuse a score that is older than their grade. That protects a grade which we cannot read.
        var body = BodyOf(score, isRead ? time.GetUtcNow() : score.ChangedAt);
        using var content = LmsHttp.Json(body, "application/vnd.ims.lis.v1.score+json");
        await http.SendAsync(UrlOf(score, "scores"), token, content, ct);
        var (_, shown) = isRead ? await ReadAsync(score, token, ct) : default;
        await scores.NoteAsync(Seen(score, score.Percent, shown) with { IsHidden = isRead && shown is null }, wasSent: true, ct);
        await platforms.NoteGradeAsync(score.PlatformId, isRead, isShown: shown is not null, ct);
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
    private static Grade? GradeOf(JsonElement result) =>
        (result.NumberAt("resultScore"), result.NumberAt("resultMaximum") ?? 1) is ({ } given, > 0 and var maximum)
            ? new(100 * given / maximum, result.TextAt("timestamp") is var at && LtiValues.IsId(at) ? at : null)
            : null;

    /// <returns>The learner's grade, or null if there is none or the platform does not tell.</returns>
    private async Task<(bool IsRead, Grade? Grade)> ReadAsync(ClaimedScore score, string token, CancellationToken ct)
    {
        const string Accepted = "application/vnd.ims.lis.v2.resultcontainer+json"; // Moodle refuses any other
        var url = QueryHelpers.AddQueryString(UrlOf(score, "results"), "user_id", score.Subject);
        try
        {
            var results = LtiValues.Parse(await http.SendAsync(url, token, null, Accepted, ct));
            LtiException.Require(results.ValueKind == JsonValueKind.Array, "The learning platform has not sent a list of results.");
            var own = results.EnumerateArray().Where(each => each.TextAt("userId") == score.Subject);
            return (true, own.Select(GradeOf).MaxBy(grade => grade?.Percent));
        }
        catch (LtiException failure)
            when (!score.WasSeen && failure is { IsOutage: false } or { Status: (< 500 and not (401 or 408 or 429)) or 501 })
        {
            return default; // this gradebook cannot be read, and the score must still arrive
        }
    }

    private sealed record Grade(double Percent, string? At);
}
