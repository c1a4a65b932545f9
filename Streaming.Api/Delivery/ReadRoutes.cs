namespace Streaming.Api.Delivery;

internal static class ReadRoutes
{
    /// <summary>Maps GET and HEAD.</summary>
    public static IEndpointConventionBuilder MapRead(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Get, HttpMethods.Head], handler);

    public static string RouteValue(this HttpContext context, string name) => (string)context.Request.RouteValues[name]!;

    /// <summary>For handlers of a video that has been found.</summary>
    public static Guid VideoId(this HttpContext context) => Guid.ParseExact(context.RouteValue("videoId"), "D");

    /// <summary>Some players choose HLS by the extension of the address.</summary>
    public static string TrackName(this HttpContext context) =>
        context.RouteValue("track") is var name && name.EndsWith(".m3u8", StringComparison.Ordinal) ? name[..^".m3u8".Length] : name;
}
