namespace VideoPlatform.AppHost.Running;

internal static class AspireDashboard
{
    /// <summary>
    /// Returns the dashboard's endpoint, or <see langword="null"/> if the run has none. With free ports, it is not the configured address.
    /// </summary>
    public static EndpointReference? EndpointIn(IEnumerable<IResource> resources) =>
        resources
            .OfType<IResourceWithEndpoints>()
            .FirstOrDefault(resource => resource.Name == "aspire-dashboard")
            ?.GetEndpoints()
            .FirstOrDefault(endpoint => endpoint.EndpointName is "http" or "https");
}
