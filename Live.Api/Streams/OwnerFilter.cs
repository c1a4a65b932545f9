using Lifecycle.Contracts.Access;
using Lifecycle.Store.Playback;
using VideoPlatform.Accounts;

namespace Live.Api.Streams;

/// <summary>Guards a stream's or a channel's routes as <see cref="EditorAccess"/> says. One without an owner is unknown.</summary>
internal static class OwnerFilter
{
    public static string IdOf(HttpRequest request) => (string)(request.RouteValues["channelId"] ?? request.RouteValues["streamId"])!;

    public static async ValueTask<object?> RequireAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var http = invocation.HttpContext;
        var (id, isChannel) = (IdOf(http.Request), http.Request.RouteValues.ContainsKey("channelId"));
        http.Response.Headers.CacheControl = "no-store";
        MessageResult unknown = new(Status404NotFound, $"There is no such {(isChannel ? "channel" : "stream")}.", []);
        if (
            !(isChannel ? ChannelIds.IsValid(id) : StreamIds.IsValid(id))
            || await http.RequestServices.GetRequiredService<LiveAudience>().OwnerOfAsync(id, http.RequestAborted) is not { } owner
        )
        {
            return unknown;
        }

        AccessResource resource = new(owner, Visibility.Private, id);
        var roles = http.RequestServices.GetRequiredService<GrantedRoles>();
        var caller = await roles.ForChannelAsync(Caller.PrincipalOf(Caller.Of(http.User)), resource, http.RequestAborted);
        http.Features.Set(caller);
        return caller.May(http.RequiredAction(), resource) ? await next(invocation)
            : caller.May(AccessAction.Edit, resource) ? OwnerOnly()
            : unknown;
    }

    /// <summary>Returns the caller that the filter has admitted, with its role.</summary>
    public static Principal CallerOf(HttpRequest request) => request.HttpContext.Features.Get<Principal>()!;

    public static MessageResult OwnerOnly() => new(Status403Forbidden, EditorAccess.OwnerOnly, []);
}
