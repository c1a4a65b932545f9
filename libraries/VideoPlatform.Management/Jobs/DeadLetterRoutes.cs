using Lifecycle.Store.Jobs;

namespace VideoPlatform.Management.Jobs;

/// <summary>Routes of <c>/api/v1/dlq</c>: permanently failed jobs of the caller's videos. Admins see all of them.</summary>
internal static class DeadLetterRoutes
{
    public static void MapDeadLetters(this IEndpointRouteBuilder routes)
    {
        var letters = routes.MapGroup("/api/v1/dlq").RequireAuthorization();
        letters.MapGet("/", ListAsync);
        letters.MapGet("/{entryId}", GetAsync);
        letters.MapPost("/{entryId}/retry", RetryAsync);
        letters.MapDelete("/{entryId}", DeleteAsync);
    }

    private static async Task<IResult> ListAsync(Caller caller, DeadLetters letters, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await letters.ListAsync(caller.IsAdmin ? null : caller.UserId, page.Below, page.Asked, ct), letter =>
            letter.Id
        );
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
