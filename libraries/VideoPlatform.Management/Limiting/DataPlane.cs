using Microsoft.AspNetCore.Mvc;

namespace VideoPlatform.Management.Limiting;

public static class DataPlane
{
    public static TBuilder IsDataPlane<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(new DataPlaneAttribute()).TakesLargeBodies();

    /// <summary>
    /// Sets the request size limit of routes that enforce their own. After an early refusal, the server reads only this much of the body:
    /// a client that is cut off while it sends does not see the response.
    /// </summary>
    public static TBuilder TakesLargeBodies<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(new RequestSizeLimitAttribute(32L << 20));
}
