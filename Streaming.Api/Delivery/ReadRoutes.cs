namespace Streaming.Api.Delivery;

internal static class ReadRoutes
{
    /// <summary>Maps GET and HEAD.</summary>
    public static IEndpointConventionBuilder MapRead(this IEndpointRouteBuilder routes, string pattern, RequestDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Get, HttpMethods.Head], handler);

    public static string RouteValue(this HttpContext context, string name) => (string)context.Request.RouteValues[name]!;
}
