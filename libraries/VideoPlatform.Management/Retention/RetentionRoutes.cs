using Lifecycle.Store.Moderation;
using Lifecycle.Store.Trash;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Retention;

/// <summary><c>/api/v1/retention</c>, and a video's <c>/keep</c>.</summary>
internal static class RetentionRoutes
{
    private const string MonthsRule = "A period must be between 2 and 240 months, or 0 for never.";

    private const string Sample = """
        {"trash_days":30,"is_trash_fixed":false,"archive_months":12,"trash_months":60,"removes_lms_accounts":false}
        """;

    public static IServiceCollection AddRetention(this IServiceCollection services) =>
        services
            .AddSingleton<RetentionStore>()
            .AddSingleton<RetentionRules>()
            .AddSingleton<HoldStore>()
            .AddHostedService<RetentionMailer>()
            .AddBodies(RetentionJson.Default)
            .AddPeriodicService<RetentionRules>("retention rules", TimeSpan.FromMinutes(15), (rules, ct) => rules.PassAsync(ct));

    public static void MapRetention(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Retention", "How long things are kept. docs/administering/retention.md describes the rules and holds.");
        var admin = routes.MapGroup("/api/v1/retention").RequireAuthorization(AccountAuthentication.AdminOnly);
        admin.MapGet("/", GetAsync).Describe("getRetention", "The site's periods").Returns<RetentionBody>(200, "The periods.", Sample);
        admin
            .MapPatch("/", UpdateAsync)
            .Describe("updateRetention", "Change the trash's period or the rules")
            .Takes<RetentionPatch>("""{"archive_months":12}""")
            .Returns<RetentionBody>(200, "The periods.", Sample)
            .Fails(Problems.UpgradeUnfinished);
        admin
            .MapGet("/preview", PreviewAsync)
            .Describe("previewRetention", "Count what rules would take, and how much they would free")
            .Query<int>("archive_months", "Default: the site's. 0 is never.")
            .Query<int>("trash_months", "Default: the site's. 0 is never.")
            .Returns<RetentionPreview>(200, "Nothing was changed.")
            .WithExample(
                """{"archive_videos":120,"archive_bytes":90000000000,"trash_videos":8,"trash_bytes":7000000000,"lms_accounts":0}"""
            );

        var own = routes.MapGroup("/api/v1").RequireAuthorization();
        own.MapGet("/retention/warnings", WarningsAsync)
            .Describe("listRetentionWarnings", "List your videos that a rule will archive or delete")
            .Note("Admins also get those whose owners cannot be mailed.")
            .Reads(Parameters.Paging)
            .Returns<RetentionWarningsBody>(200, "A page of videos.")
            .WithExample($$"""{"warnings":[{"video_id":"{{Example.Video}}","title":"Cells","archive_on":"2025-02-16"}]}""");
        own.MapPut("/videos/{videoId}/keep", KeepAsync)
            .Describe("keepVideo", "Exempt a video from the retention rules")
            .Returns(204, "No rule archives or deletes it.");
        own.MapDelete("/videos/{videoId}/keep", KeepAsync)
            .Describe("stopKeepingVideo", "Let the retention rules apply to a video again")
            .Returns(204, "They apply, after a new warning.");
        routes.MapHolds();
    }

    private static async Task<IResult> GetAsync(RetentionStore store, CancellationToken ct) =>
        PlainJson.Answer(await store.GetAsync(ct), RetentionJson.Default.RetentionBody);

    private static async Task<IResult> UpdateAsync(RetentionPatch patch, RetentionStore store, TrashCan trash, CancellationToken ct) =>
        patch.TrashDays is < 0 or > 365 ? Problems.InvalidField.ToResult("The trash can keep things for 0 to 365 days.")
        : patch.TrashDays is not null && trash.IsFixed ? Problems.Forbidden.ToResult("The server's configuration sets the trash's period.")
        : !IsPeriod(patch.ArchiveMonths) || !IsPeriod(patch.TrashMonths) ? Problems.InvalidField.ToResult(MonthsRule)
        : await store.UpdateAsync(patch, ct) ? await GetAsync(store, ct)
        : Problems.InvalidField.ToResult("The period until the trash must be longer than that until the archive.");

    private static async Task<IResult> PreviewAsync(
        [FromQuery(Name = "archive_months")] int? archiveMonths,
        [FromQuery(Name = "trash_months")] int? trashMonths,
        RetentionStore store,
        CancellationToken ct
    ) =>
        IsPeriod(archiveMonths) && IsPeriod(trashMonths) && await store.GetAsync(ct) is var site
            ? PlainJson.Answer(
                await store.PreviewAsync(archiveMonths ?? site.ArchiveMonths, trashMonths ?? site.TrashMonths, ct),
                RetentionJson.Default.RetentionPreview
            )
            : Problems.InvalidField.ToResult(MonthsRule);

    private static async Task<IResult> WarningsAsync(
        Caller caller,
        RetentionStore store,
        AccountNames names,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await store.WarningsAsync(caller.UserId, caller.IsAdmin, page, ct), warning => warning.VideoId);
        var ownerOf = await names.ReadAsync(caller.IsAdmin ? shown.Select(warning => warning.OwnerId) : [], ct);
        RetentionWarningsBody body = new([.. shown.Select(warning => warning with { Owner = ownerOf(warning.OwnerId) })], next);
        return PlainJson.Answer(body, RetentionJson.Default.RetentionWarningsBody);
    }

    private static async Task<IResult> KeepAsync(ManagedVideo managed, HttpRequest request, RetentionStore store, CancellationToken ct)
    {
        await store.KeepAsync(managed.Video.Id, HttpMethods.IsPut(request.Method), ct);
        return TypedResults.NoContent();
    }

    private static bool IsPeriod(int? months) => months is null or 0 or (>= 2 and <= 240);
}
