using VideoPlatform.Accounts;

namespace Live.Api.Streams;

/// <summary>Opens a stream's or a channel's routes to its owner and admins. For others, and without an owner, it is unknown.</summary>
internal static class OwnerFilter
{
    public static string IdOf(HttpRequest request) => (string)(request.RouteValues["channelId"] ?? request.RouteValues["streamId"])!;

    public static async ValueTask<object?> RequireAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var http = invocation.HttpContext;
        var (id, isChannel) = (IdOf(http.Request), http.Request.RouteValues.ContainsKey("channelId"));
        http.Response.Headers.CacheControl = "no-store";
        return
            (isChannel ? ChannelIds.IsValid(id) : StreamIds.IsValid(id))
            && await http.RequestServices.GetRequiredService<LiveAudience>().OwnerOfAsync(id, http.RequestAborted) is { } owner
            && Caller.Of(http.User)?.MayUse(owner) == true
            ? await next(invocation)
            : new MessageResult(Status404NotFound, $"There is no such {(isChannel ? "channel" : "stream")}.", []);
    }
}
