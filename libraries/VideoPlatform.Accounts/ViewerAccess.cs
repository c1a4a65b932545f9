using Lifecycle.Store.Accounts;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Accounts;

/// <summary>
/// Lets viewers read, and delete what they owned before they became viewers. Every other route refuses them unless it is marked, so a new
/// way to upload cannot forget to.
/// </summary>
public static class ViewerAccess
{
    private static readonly object _allowed = new();
    private static readonly object _refused = new();

    public static TBuilder AllowViewers<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(_allowed);

    /// <summary>Marks a deletion that publishes something.</summary>
    public static TBuilder RefuseViewers<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(_refused);

    /// <summary>Judges the route, not the request's method, which a tus client can override with a header.</summary>
    public static bool RefusesViewers(this Endpoint route) =>
        !route.Metadata.Contains(_allowed)
        && (
            route.Metadata.GetMetadata<HttpMethodMetadata>() is { HttpMethods: { Count: > 0 } methods }
                ? route.Metadata.Contains(_refused) || methods.Any(method => method is not ("GET" or "HEAD" or "DELETE"))
                : route.Metadata.GetMetadata<RouteAccess>() is not null
        );

    /// <summary>Must run after authorization.</summary>
    public static IApplicationBuilder UseViewerAccess(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
                context.User.IsInRole(nameof(Role.Viewer)) && context.GetEndpoint()?.RefusesViewers() == true
                    ? Problems.Forbidden.ToResult("A viewer can only watch. Ask an admin for the user role.").ExecuteAsync(context)
                    : next(context)
        );
}
