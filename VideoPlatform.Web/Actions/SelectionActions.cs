using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/users/selected</c>. Each has the ids that its preview has shown, in one field.</summary>
internal static class SelectionActions
{
    public static void MapSelectionActions(this RouteGroupBuilder own)
    {
        own.MapPost(
            "/users/batch",
            async (HttpContext context, PlatformApi api, [FromForm] string? accounts, [FromForm] string change, [FromForm] string? keep) =>
                Show(
                    context,
                    await api.Client.ChangeAccountsAsync(IdsOf(accounts?.Split(',')), change, keep is not null, context.RequestAborted),
                    "/users"
                )
        );
        own.MapPost("/groups/batch", async (HttpContext context, PlatformApi api, IFormCollection form) =>
            Show(context, await api.Client.DeleteGroupsAsync(IdsOf(form["ids"]), context.RequestAborted), "/trash")
        );
    }

    public static Guid[] IdsOf(IEnumerable<string?>? texts) =>
        [.. (texts ?? []).Where(text => Guid.TryParse(text, out _)).Select(text => Guid.Parse(text!))];

    private static IResult Show(HttpContext context, SelectionOutcomeInfo outcome, string to) =>
        outcome.Remaining.Count > 0
            ? context.Fail(
                context.Say(
                    "{0} of {1} are done. Send the form again for the rest.",
                    outcome.Changed,
                    outcome.Changed + outcome.Remaining.Count
                )
            )
            : context.Done("Saved.", to);
}
