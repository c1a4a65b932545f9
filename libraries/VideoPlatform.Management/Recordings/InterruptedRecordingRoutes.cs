using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Recordings;

/// <param name="VideoId">The video that was made of it.</param>
/// <param name="EndedAt">When the server ended it.</param>
public sealed record InterruptedRecordingBody(Guid VideoId, string Title, DateTimeOffset EndedAt);

/// <param name="Recordings">At most 100, the newest first.</param>
public sealed record InterruptedRecordingsBody(IReadOnlyList<InterruptedRecordingBody> Recordings);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(InterruptedRecordingsBody))]
internal sealed partial class RecordingJson : JsonSerializerContext;

/// <summary><c>/api/v1/interrupted-recordings</c>: tells owners of the recordings that the server has ended (ADR 89).</summary>
internal static class InterruptedRecordingRoutes
{
    /// <summary>SQL: the interrupted recordings <c>s</c> whose video <c>v</c> their owner still has.</summary>
    internal const string Interrupted = """
        upload_sessions s join videos u on u.id = s.video_id and s.interrupted_at is not null
        join videos v on v.id = coalesce(u.replaces, u.id) and v.owner_id = s.owner_id
            and v.state in ('UPLOADED', 'PROCESSING', 'READY', 'FAILED')
        """;

    public static IServiceCollection AddInterruptedRecordings(this IServiceCollection services) =>
        services.AddHostedService<RecordingMailer>().AddBodies(RecordingJson.Default);

    public static void MapInterruptedRecordings(this IEndpointRouteBuilder routes)
    {
        var own = routes
            .Tagged("Recordings", "Recordings are uploaded with tus. If a client disappears, the server makes a video of what it has.")
            .MapGroup("/api/v1/interrupted-recordings")
            .RequireAuthorization();
        own.MapGet("/", ListAsync)
            .Describe("listInterruptedRecordings", "List your recordings that the server has ended")
            .Note("Each is listed for 120 days, or until it is continued or dismissed.")
            .Returns<InterruptedRecordingsBody>(200, "The recordings.")
            .WithExample($$"""{"recordings":[{"video_id":"{{Example.Video}}","title":"Cells","ended_at":"2025-01-17T10:30:00Z"}]}""");
        own.MapDelete("/", DismissAsync)
            .Describe("dismissInterruptedRecordings", "Dismiss the notices of your interrupted recordings")
            .Returns(204, "The list is empty. The videos stay.");
    }

    private static async Task<IResult> ListAsync(Caller caller, LifecycleDatabase database, CancellationToken ct)
    {
        var recordings = await database.Source.ListAsync(
            $"select v.id, v.title, v.file_name, s.interrupted_at from {Interrupted} where s.owner_id = $1 order by 4 desc limit 100",
            [caller.UserId],
            row => new InterruptedRecordingBody(
                row.GetGuid(0),
                OwnerFields.TitleOf(row.GetNullable<string>(1), row.GetNullable<string>(2)),
                row.GetFieldValue<DateTimeOffset>(3)
            ),
            ct
        );
        return PlainJson.Answer(new InterruptedRecordingsBody(recordings), RecordingJson.Default.InterruptedRecordingsBody);
    }

    private static async Task<IResult> DismissAsync(Caller caller, LifecycleDatabase database, CancellationToken ct)
    {
        await database.Source.ExecuteAsync(
            "update upload_sessions set interrupted_at = null, mail_due = null where owner_id = $1 and interrupted_at is not null",
            [caller.UserId],
            ct
        );
        return TypedResults.NoContent();
    }
}
