using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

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
        group.MapPost("", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            var stored = EditedFields.Group(await api.Client.GetGroupAsync(id, context.RequestAborted));
            return await context.SaveAsync(api, HttpMethod.Patch, $"/api/v1/groups/{id}", stored, $"/groups/{id}");
        });
        group.MapPost("/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.DeleteGroupAsync(id, context.RequestAborted);
            return context.Done("Deleted.", $"/groups?deleted={id}");
        });
        group.MapPost("/members/preview", ClassListForm.PreviewAsync);
        group.MapPost("/members", ClassListForm.AddAsync);
        group.MapPost(
            "/members/{userId:guid}",
            async (HttpContext context, PlatformApi api, Guid id, Guid userId, [FromForm] string role) =>
            {
                var members = api.Client.ListGroupMembersAsync(id, ct: context.RequestAborted);
                if (!await members.AnyAsync(member => member.UserId == userId, context.RequestAborted)) // the API would add it again
                {
                    return context.Fail(context.Say("This member was removed meanwhile."));
                }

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
}
