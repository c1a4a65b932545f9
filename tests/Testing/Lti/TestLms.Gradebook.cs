using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Testing.Lti;

/// <summary>Moodle's is as version 4.4 has behaved. The others are as their source and documentation say.</summary>
public enum LmsDialect
{
    Moodle,
    Canvas,
    Blackboard,
}

/// <param name="IsTeachers">Moodle then keeps it, whatever the tool sends. The others do not.</param>
public sealed record LmsGrade(double? Percent, bool IsTeachers = false)
{
    /// <summary>Stands for the time of the change, which only Moodle reports.</summary>
    public Guid At { get; init; } = Guid.NewGuid();
}

// Each course has one column.
public sealed partial class TestLms
{
    public ConcurrentDictionary<(string Course, string Person), LmsGrade> Gradebook { get; } = [];

    public HashSet<string> LinksWithoutColumn { get; } = [];

    public bool HangsOnScores { get; set; }

    public bool RefusesScores { get; set; }

    /// <summary>Stores a score, but responds as if it had failed.</summary>
    public bool LosesResponses { get; set; }

    /// <summary>Those who are not enrolled as learners.</summary>
    public HashSet<string> Ungraded { get; } = [];

    public DateTimeOffset LastScoreTime { get; private set; }

    public JsonObject? LastScore { get; private set; }

    /// <summary>A fixed response to a read of the gradebook. Without it and a <see cref="Dialect"/>, launches do not offer that.</summary>
    public (int Status, string Body)? Grades { get; set; }

    public ConcurrentQueue<(string Course, string Person, int Score, string Progress)> Scores { get; } = [];

    /// <summary>Removes all grades, and keeps the columns. Canvas keeps each result, without its score.</summary>
    public void Reset()
    {
        foreach (var key in Gradebook.Keys)
        {
            Gradebook[key] = new(null);
        }
    }

    private void MapGradebook()
    {
        _app.MapGet("/item/results", (HttpRequest request, string course) =>
        {
            Assert.Equal("Bearer to-grade", request.Headers.Authorization);
            Assert.Equal("application/vnd.ims.lis.v2.resultcontainer+json", request.Headers.Accept);
            Assert.Equal(["course", "user_id"], request.Query.Keys);
            return Results.Text(Grades?.Body ?? ResultsOf(course, $"{request.Query["user_id"]}"), statusCode: Grades?.Status);
        });
        _app.MapPost("/item/scores", async (HttpRequest request, string course, JsonObject score) =>
        {
            Assert.Equal("Bearer to-grade application/vnd.ims.lis.v1.score+json", $"{request.Headers.Authorization} {request.ContentType}");
            if (HangsOnScores)
            {
                await new TaskCompletionSource().Task.WaitAsync(request.HttpContext.RequestAborted);
            }

            var (person, given) = ($"{score["userId"]}", (int)score["scoreGiven"]!);
            if (RefusesScores || Ungraded.Contains(person))
            {
                return Results.StatusCode(
                    RefusesScores ? 503
                    : Dialect == LmsDialect.Canvas ? 422
                    : 400
                );
            }

            LastScore = score;
            LastScoreTime = (DateTimeOffset)score["timestamp"]!;
            Gradebook.AddOrUpdate((course, person), new LmsGrade(given), (_, old) =>
                old.IsTeachers && Dialect == LmsDialect.Moodle ? old : new(given)
            );
            Scores.Enqueue((course, person, given, $"{score["activityProgress"]}"));
            return LosesResponses ? Results.StatusCode(502) : Results.NoContent();
        });
    }

    /// <summary>Canvas responds in the tool's scale, and the others in the column's, here 3 points.</summary>
    private string ResultsOf(string course, string person)
    {
        var (grade, maximum) = (Gradebook.GetValueOrDefault((course, person)), Dialect == LmsDialect.Canvas ? 100 : 3);
        JsonObject result = new() { ["userId"] = person, ["resultMaximum"] = maximum };
        if (grade?.Percent is { } percent)
        {
            result["resultScore"] = Math.Round(percent * maximum / 100, 5, MidpointRounding.ToEven);
            result["timestamp"] = Dialect == LmsDialect.Moodle ? $"{grade.At}" : null;
        }

        return grade is null || (grade.Percent is null && Dialect != LmsDialect.Canvas) ? "[]" : $"[{result.ToJsonString()}]";
    }
}
