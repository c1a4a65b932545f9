using Microsoft.AspNetCore.Builder;

namespace VideoPlatform.OpenApi;

internal sealed record TagDoc(string Name, string Description);

public static class RouteDescriptions
{
    /// <summary>Groups routes under a heading of the document.</summary>
    public static RouteGroupBuilder Tagged(this IEndpointRouteBuilder routes, string name, string description) =>
        routes.MapGroup("").WithTags(name).WithMetadata(new TagDoc(name, description));

    /// <summary>Puts the route into the service's OpenAPI document.</summary>
    /// <param name="id">Names the operation in generated clients, so it must not change.</param>
    /// <param name="method">Only for a route that accepts all methods.</param>
    public static OperationDoc Describe(this IEndpointConventionBuilder route, string id, string summary, string? method = null)
    {
        OperationDoc operation = new(id, summary, method);
        route.WithMetadata(operation);
        return operation;
    }
}
