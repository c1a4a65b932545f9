namespace VideoPlatform.AppHost;

internal static class GatewaySettings
{
    /// <summary>Per client address. 300 viewers who wait for a live stream send half of it.</summary>
    private const int DefaultRequestsPerSecond = 200;

    /// <summary>Passes section <c>Gateway</c> on. In a deployment, Servers/nginx-image/settings.sh also reads it by itself.</summary>
    public static IResourceBuilder<ContainerResource> WithGatewaySettings(this IResourceBuilder<ContainerResource> gateway)
    {
        var settings = gateway.ApplicationBuilder.Configuration;
        var rate = settings.GetValue("Gateway:RequestsPerSecond", DefaultRequestsPerSecond);
        gateway.WithEnvironment("GATEWAY_RATE", rate.ToString()).WithEnvironment("GATEWAY_BURST", (10 * rate).ToString());
        foreach (var name in (string[])["RequestsPerSecond", "TrustedProxies", "RoutesByHost"])
        {
            if (settings[$"Gateway:{name}"] is { } value)
            {
                gateway.WithEnvironment($"Gateway__{name}", value);
            }
        }

        return gateway;
    }
}
