using Microsoft.AspNetCore.Routing;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Link checkers and uptime monitors send HEAD, and take a 405 for a broken page.</summary>
public static class HeadRequests
{
    /// <summary>Lets the handlers of GET answer HEAD too. The server leaves out the body.</summary>
    public static TBuilder AllowHead<TBuilder>(this TBuilder endpoints)
        where TBuilder : IEndpointConventionBuilder
    {
        endpoints.Add(endpoint =>
        {
            if (endpoint.Metadata.OfType<HttpMethodMetadata>().LastOrDefault() is { } old && old.HttpMethods.Contains(HttpMethods.Get))
            {
                endpoint.Metadata[endpoint.Metadata.IndexOf(old)] = new HttpMethodMetadata(old.HttpMethods.Union([HttpMethods.Head]));
            }
        });
        return endpoints;
    }
}
