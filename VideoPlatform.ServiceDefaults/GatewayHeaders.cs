using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Options;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Section <c>Gateway</c>, as far as the services read it.</summary>
public sealed class GatewayOptions
{
    public const string Section = "Gateway";

    /// <summary>Trusted besides loopback. Otherwise all requests through a remote gateway seem to come from one client address.</summary>
    public string? Networks { get; set; }

    /// <summary>Whether a proxy in front of each service routes by <c>Host</c>, and rewrites <c>X-Forwarded-*</c>.</summary>
    public bool RoutesByHost { get; set; }
}

/// <summary>The headers with a client's address, scheme and host. The gateway overwrites them if a client sends them.</summary>
public static class GatewayHeaders
{
    private const string Address = "X-Client-Address";
    private const string Scheme = "X-Client-Scheme";
    private const string Host = "X-Client-Host";

    /// <summary>Names the client of <paramref name="context"/> in a request to another service, as the gateway does.</summary>
    public static void ForwardClient(this HttpRequestMessage request, HttpContext context)
    {
        var routesByHost = context.RequestServices.GetOptions<GatewayOptions>().RoutesByHost;
        request.Headers.Add(routesByHost ? Address : "X-Forwarded-For", $"{context.Connection.RemoteIpAddress}");
        request.Headers.Add(routesByHost ? Scheme : "X-Forwarded-Proto", context.Request.Scheme);
        if (context.Request.Host.HasValue)
        {
            request.Headers.Add(routesByHost ? Host : "Host", context.Request.Host.ToUriComponent()); // for absolute addresses
        }
    }

    internal static void AddGatewayHeaders(this IServiceCollection services)
    {
        services.AddValidatedOptions<GatewayOptions>(GatewayOptions.Section);
        services.AddOptions<ForwardedHeadersOptions>().Configure<IOptions<GatewayOptions>>(Configure);
    }

    private static void Configure(ForwardedHeadersOptions forwarded, IOptions<GatewayOptions> gateway)
    {
        forwarded.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto;
        forwarded.ForwardLimit = 1;
        if (gateway.Value.RoutesByHost)
        {
            forwarded.ForwardedHeaders |= ForwardedHeaders.XForwardedHost;
            forwarded.ForwardedForHeaderName = Address;
            forwarded.ForwardedProtoHeaderName = Scheme;
            forwarded.ForwardedHostHeaderName = Host;
        }

        var networks = gateway.Value.Networks ?? "";
        foreach (var network in networks.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            forwarded.KnownIPNetworks.Add(
                System.Net.IPNetwork.TryParse(network, out var known)
                    ? known
                    : throw new InvalidOperationException(
                        $"Gateway:Networks contains '{network}', which is not a network. "
                            + "Set a comma-separated list of networks like 10.0.0.0/8."
                    )
            );
        }
    }
}
