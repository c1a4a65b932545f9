using System.Globalization;
using Lifecycle.Store.Moderation;
using Lifecycle.Store.Trash;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Trash;

/// <param name="Days">How long what is deleted now stays.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record TrashBody(IReadOnlyList<TrashEntry> Entries, double Days, string? Next);

/// <summary><c>/api/v1/trash</c>, and what a deletion would take from whom.</summary>
internal static class TrashRoutes
{
    private const int MaxIds = 100;

    private const string Sample = $$"""
        {"entries":[{"id":"{{Example.Entry}}","kind":"playlist","title":"Biology 101","deleted_at":"2025-01-17T11:00:00Z",
         "until":"2025-02-16T11:00:00Z","is_takedown":false,"is_held":false}],"days":30}
        """;

    private static readonly string[] _kinds = ["video", "playlist", "channel", "group", "account"];

    public static IServiceCollection AddTrash(this IServiceCollection services) =>
        services
            .AddSingleton<TrashStore>()
            .AddSingleton<Restorer>()
            .AddSingleton<DeletionPreviews>()
            .AddBodies(TrashJson.Default)
            .AddPeriodicService<TrashStore>("end of the trash", TimeSpan.FromMinutes(5), (trash, ct) => trash.DeleteExpiredAsync(ct));

    public static void MapTrash(this IEndpointRouteBuilder routes)
    {
        var own = routes
            .Tagged("Trash", "Deleted videos, playlists, channels and groups. docs/using/trash.md describes it.")
            .MapGroup("/api/v1")
            .RequireAuthorization();
        own.MapGet("/trash", ListAsync)
            .Describe("listTrash", "List what can be restored, the last deletion first")
            .Query("owner", "For admins, who otherwise get everything: the account with this id or email address.")
            .Reads(Parameters.Paging)
            .Returns<TrashBody>(200, "A page of entries.", Sample);
        own.MapPost("/trash/{trashedId}/restore", RestoreAsync)
            .Describe("restoreFromTrash", "Restore an entry, with its grants, links and places in playlists")
            .Note("Access that was revoked meanwhile stays revoked. Members from single sign-on or an LMS return at their next sign-in.")
            .Returns(204, "It is back, under its former id.")
            .Fails(Problems.NotRestorable, Problems.GroupNameTaken, Problems.StorageQuotaExceeded);
        own.MapDelete("/trash/{trashedId}", PurgeAsync)
            .Describe("deleteFromTrash", "Delete an entry for good")
            .Returns(204, "It can no longer be restored.")
            .Fails(Problems.OnHold);
        own.MapGet("/deletion-preview", PreviewAsync)
            .Describe("previewDeletion", "Name the classes and courses that would lose something")
            .Query("kind", "What would be deleted.", _kinds)
            .Query<string>("ids", $"Up to {MaxIds} ids, with commas. Those of other accounts count only for admins.")
            .Returns<DeletionPreview>(200, "Nothing was changed.")
            .WithExample("""{"groups":["7b"],"group_count":1,"playlists":["Biology 101"],"playlist_count":1,"people":0,"trash_days":30}""");
    }

    private static async Task<IResult> ListAsync(
        Caller caller,
        HttpResponse response,
        TrashStore trash,
        TrashCan can,
        AccountNames names,
        string? owner,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, PositionOf, out var page, out var below) is { } refusal)
        {
            return refusal;
        }

        var rows = await trash.ListAsync(await names.OwnerAsync(caller, owner, response, ct), caller.IsAdmin, below, page.Asked, ct);
        var (shown, next) = page.Cut(rows, entry => $"{entry.DeletedAt.UtcTicks}.{entry.Id}");
        var ownerOf = await names.ReadAsync(caller.IsAdmin ? shown.Select(entry => entry.OwnerId) : [], ct);
        TrashBody body = new(
            [.. shown.Select(entry => entry with { Owner = ownerOf(entry.OwnerId) })],
            (await can.PeriodAsync(ct)).TotalDays,
            next
        );
        return PlainJson.Answer(body, TrashJson.Default.TrashBody);
    }

    private static async Task<IResult> RestoreAsync(
        string trashedId,
        Caller caller,
        TrashStore trash,
        Restorer restorer,
        VideoStore videos,
        CancellationToken ct
    )
    {
        var outcome =
            await FindAsync(trashedId, caller, trash, ct) is not { } entry ? RestoreOutcome.Missing
            : entry.Kind != "video" ? await restorer.RestoreAsync(entry, ct)
            : await videos.RestoreAsync(Guid.Parse(entry.Id), caller.IsAdmin, ct) == TransitionOutcome.Moved ? RestoreOutcome.Restored
            : RestoreOutcome.Missing;
        return outcome switch
        {
            RestoreOutcome.Restored => TypedResults.NoContent(),
            RestoreOutcome.NameTaken => Problems.GroupNameTaken.ToResult("Another group has this name now. Rename that one first."),
            RestoreOutcome.TooMany => Problems.NotRestorable.ToResult("Its owner has as many of these as are allowed. Delete one first."),
            RestoreOutcome.CourseTaken => Problems.NotRestorable.ToResult(
                "The course was opened again, and has a new group. Delete that one first."
            ),
            _ => Problems.UnknownTrashEntry.ToResult(),
        };
    }

    private static async Task<IResult> PurgeAsync(string trashedId, Caller caller, TrashStore trash, CancellationToken ct) =>
        await FindAsync(trashedId, caller, trash, ct) switch
        {
            { IsHeld: true } => Problems.OnHold.ToResult(),
            { } entry when await trash.PurgeAsync(entry, ct) => TypedResults.NoContent(),
            _ => Problems.UnknownTrashEntry.ToResult(),
        };

    private static async Task<IResult> PreviewAsync(
        Caller caller,
        string? kind,
        string? ids,
        DeletionPreviews previews,
        TrashCan can,
        CancellationToken ct
    ) =>
        kind is not null && _kinds.Contains(kind) && ids?.IsText() == true && ids.Split(',') is { Length: <= MaxIds } each
            ? PlainJson.Answer(
                await previews.ReadAsync(kind, each, caller.OnlyOwner, kind == "account" ? default : await can.PeriodAsync(ct), ct),
                TrashJson.Default.DeletionPreview
            )
            : Problems.InvalidField.ToResult($"Send a kind (video, playlist, channel, group or account) and up to {MaxIds} ids.");

    private static async Task<TrashEntry?> FindAsync(string id, Caller caller, TrashStore trash, CancellationToken ct) =>
        id.IsText()
        && await trash.FindAsync(id, ct) is { } entry
        && (caller.IsAdmin || (entry.OwnerId == caller.UserId && !entry.IsTakedown))
            ? entry
            : null;

    private static (DateTime At, string Id)? PositionOf(string after) =>
        after.Split('.') is [var time, var id]
        && id.IsText()
        && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks)
        && ticks <= DateTime.MaxValue.Ticks
            ? (new DateTime(ticks, DateTimeKind.Utc), id)
            : null;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TrashBody))]
[JsonSerializable(typeof(DeletionPreview))]
internal sealed partial class TrashJson : JsonSerializerContext;
