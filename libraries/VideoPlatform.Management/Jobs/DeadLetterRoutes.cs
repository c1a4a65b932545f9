namespace VideoPlatform.Management.Jobs;

/// <summary>Routes of <c>/api/v1/dlq</c>: permanently failed jobs of the caller's videos. Admins see all of them.</summary>
internal static class DeadLetterRoutes
{
    private const string EntryExample = $$"""
        "id":"{{Example.Entry}}","job_id":"{{Example.Job}}","video_id":"{{Example.Video}}",
        "category":"media","reason":"The video stream cannot be decoded.","attempts":3,"failed_at":"2025-01-17T10:20:00Z"
        """;

    public static void MapDeadLetters(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Dead letters", "Permanently failed jobs of the account's videos. Admins see all of them.");
        var letters = routes.MapGroup("/api/v1/dlq").RequireAuthorization();
        letters
            .MapGet("/", ListAsync)
            .Describe("listDeadLetters", "List the dead letters")
            .Reads(Parameters.Paging)
            .Returns<DeadLettersBody>(200, "A page of entries.", $$"""{"entries":[{{{EntryExample}}}],{{Example.Next}}}""");
        letters
            .MapGet("/{entryId}", GetAsync)
            .Describe("getDeadLetter", "Get a dead letter with the end of ffmpeg's error output")
            .Returns<DeadLetterBody>(200, "The entry.")
            .WithExample(
                $$"""{{{EntryExample}},"stderr_tail":"Error while decoding stream #0:0: Invalid data found when processing input"}"""
            );
        letters
            .MapPost("/{entryId}/retry", RetryAsync)
            .Describe("retryDeadLetter", "Run the failed tasks again, with fresh attempts")
            .Returns<MessageBody>(200, "The job is queued again, and the dead letter was removed.", """{"message":"Job queued again"}""");
        letters
            .MapDelete("/{entryId}", DeleteAsync)
            .Describe("deleteDeadLetter", "Delete a dead letter")
            .Returns(204, "Deleted. The job remains failed.");
    }

    private static async Task<IResult> ListAsync(Caller caller, DeadLetters letters, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await letters.ListAsync(caller.OnlyOwner, page.Below, page.Asked, ct), letter => letter.Id);
        return PlainJson.Answer(
            new DeadLettersBody([.. shown.Select(letter => DeadLetterBody.Of(letter, whole: false))], next),
            JobBodyJson.Default.DeadLettersBody
        );
    }

    private static async Task<IResult> GetAsync(string entryId, Caller caller, DeadLetters letters, CancellationToken ct) =>
        await FindAsync(entryId, caller, letters, ct) is { } letter
            ? PlainJson.Answer(DeadLetterBody.Of(letter, whole: true), JobBodyJson.Default.DeadLetterBody)
            : Problems.UnknownDeadLetter.ToResult();

    /// <summary>Queues all failed tasks of the job again with fresh attempts. Finished tasks are not repeated.</summary>
    private static async Task<IResult> RetryAsync(string entryId, Caller caller, DeadLetters letters, CancellationToken ct) =>
        await FindAsync(entryId, caller, letters, ct) is { } letter && await letters.ReplayAsync(letter.Id, ct) == TransitionOutcome.Moved
            ? PlainJson.Answer(new MessageBody("Job queued again"), JobBodyJson.Default.MessageBody)
            : Problems.UnknownDeadLetter.ToResult(); // also if an earlier retry has removed the entry

    private static async Task<IResult> DeleteAsync(string entryId, Caller caller, DeadLetters letters, CancellationToken ct) =>
        await FindAsync(entryId, caller, letters, ct) is { } letter && await letters.DeleteAsync(letter.Id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownDeadLetter.ToResult();

    private static async Task<DeadLetter?> FindAsync(string entryId, Caller caller, DeadLetters letters, CancellationToken ct) =>
        Guid.TryParseExact(entryId, "D", out var id) && await letters.FindAsync(id, ct) is { } letter && caller.MayUse(letter.OwnerId)
            ? letter
            : null;
}
