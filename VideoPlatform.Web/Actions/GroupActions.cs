using System.Text;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of <c>/groups</c>.</summary>
internal static class GroupActions
{
    public static void MapGroupActions(this RouteGroupBuilder own)
    {
        own.MapPost("/groups", async (HttpContext context, PlatformApi api, [FromForm] string name) =>
            context.Done("Created.", $"/groups/{(await api.Client.CreateGroupAsync(name, context.RequestAborted)).Id}")
        );
        var group = own.MapGroup("/groups/{id:guid}");
        group.MapPost("", async (HttpContext context, PlatformApi api, Guid id, [FromForm] string name) =>
        {
            await api.Client.RenameGroupAsync(id, name, context.RequestAborted);
            return context.Done("Saved.", $"/groups/{id}");
        });
        group.MapPost("/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.DeleteGroupAsync(id, context.RequestAborted);
            return context.Done("Deleted.", "/groups");
        });
        group.MapPost("/members", AddAsync);
        group.MapPost(
            "/members/{userId:guid}",
            async (HttpContext context, PlatformApi api, Guid id, Guid userId, [FromForm] string role) =>
            {
                await api.Client.SetGroupMemberAsync(id, userId, role, context.RequestAborted);
                return context.Done("Saved.");
            }
        );
        group.MapPost("/members/{userId:guid}/remove", async (HttpContext context, PlatformApi api, Guid id, Guid userId) =>
        {
            await api.Client.RemoveGroupMemberAsync(id, userId, context.RequestAborted);
            return context.Done("The member was removed.");
        });
        group.MapPost("/offers/{offerId:guid}/withdraw", async (HttpContext context, PlatformApi api, Guid id, Guid offerId) =>
        {
            await api.Client.WithdrawGroupOfferAsync(id, offerId, context.RequestAborted);
            return context.Done("The invitation no longer works.");
        });
    }

    private static async Task<IResult> AddAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        var typed = form["addresses"].ToString();
        using MemoryStream file = new();
        if (form.Files["file"] is { } chosen)
        {
            await chosen.CopyToAsync(file, context.RequestAborted);
        }

        if (string.IsNullOrWhiteSpace(typed) == (file.Length == 0))
        {
            return context.Fail(context.Say("Either enter addresses or choose a file."));
        }

        var list = file.Length > 0 ? file.ToArray() : Encoding.UTF8.GetBytes(typed);
        var lines = await api.Client.AddGroupMembersAsync(id, list, form["role"], form["column"], context.RequestAborted);
        int Count(string outcome) => lines.Count(line => line.Outcome == outcome);
        var message = context.Say(
            "Added: {0}. Invited: {1}. Already members: {2}. Without a valid address: {3}.",
            Count("added"),
            Count("offered"),
            Count("already_member"),
            Count("invalid")
        );
        var results = lines
            .OrderBy(line => line.Outcome != "invalid")
            .Select(line => new
            {
                text = context.Say("Line {0}: {1}", line.Line, line.Text),
                outcome = OutcomeOf(context, line),
                invalid = line.Outcome == "invalid",
            });
        return context.Request.Headers.Accept == "application/json" ? Results.Json(new { message, results }) : context.Done(message);
    }

    private static string OutcomeOf(HttpContext context, MemberLine line) =>
        line.Outcome switch
        {
            "added" => context.Say("Added"),
            "offered" => context.Say("Invited"),
            "already_member" => context.Say("Already a member"),
            "duplicate" => context.Say("Listed twice"),
            "header" => context.Say("Heading"),
            _ => context.Say("No valid address"),
        };
}
