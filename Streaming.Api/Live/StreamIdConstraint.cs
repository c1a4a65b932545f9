using Lifecycle.Contracts.Live;

namespace Streaming.Api.Live;

/// <summary>
/// Distinguishes live streams and channels from videos, which have the same addresses. Their ids never have the form of a video's id.
/// </summary>
internal sealed class StreamIdConstraint : IRouteConstraint
{
    public const string Name = "streamId";

    public bool Match(
        HttpContext? httpContext,
        IRouter? route,
        string routeKey,
        RouteValueDictionary values,
        RouteDirection routeDirection
    ) => values[routeKey] is string id && ChannelIds.IsChannelOrStream(id);
}
