using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using Lifecycle.Store.Limiting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Data;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Accounts;

/// <summary>
/// Marks a route that transfers bytes. For accounts it is limited by concurrency, not by rate. Requests without a valid credential are
/// rate-limited like all others.
/// </summary>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Class)]
public sealed class DataPlaneAttribute : Attribute;

/// <summary>
/// Rate-limits all requests below the given paths, even if no route matches. An account has its own bucket. Logins and requests without an
/// account use the client address's. Requests to the data plane with a valid credential are not counted.
/// </summary>
internal sealed class RateLimiting(
    RequestDelegate next,
    RateBuckets buckets,
    RateLimits limits,
    RateLimitMetrics metrics,
    PathString[] counted
)
{
    public async Task InvokeAsync(HttpContext context)
    {
        if (!counted.Any(path => context.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)))
        {
            await next(context);
            return;
        }

        var endpoint = context.GetEndpoint();
        // A login counts for its address even if the client sends a credential with it, because anyone can create many accounts.
        var caller = endpoint?.Metadata.GetMetadata<IAllowAnonymous>() is null ? Caller.Of(context.User) : null;
        // A client with an upload token is authenticated, but is not the account.
        if (context.User.Identity is { IsAuthenticated: true } && endpoint?.Metadata.GetMetadata<DataPlaneAttribute>() is not null)
        {
            await next(context);
            return;
        }

        var decision = caller is null
            ? await buckets.TakeAsync(ClientKey.Of(context.Connection.RemoteIpAddress), limits.Address, context.RequestAborted)
            : await buckets.TakeAsync(ClientKey.Of(caller), limits.OfTier(caller.Tier), context.RequestAborted);
        context.Response.Show(decision);
        if (decision.Admitted)
        {
            await next(context);
            return;
        }

        metrics.Refused(decision.Limit.Policy);
        await decision.ToRefusal().ExecuteAsync(context);
    }
}

/// <summary>Identifies whom a limit applies to: the account, or without one the client address.</summary>
public static class ClientKey
{
    public static string Of(HttpContext context) =>
        Caller.Of(context.User) is { } caller ? Of(caller) : Of(context.Connection.RemoteIpAddress);

    public static string Of(Caller caller) => OfAccount(caller.UserId);

    public static string OfAccount(Guid userId) => $"user {userId}";

    /// <summary>Treats a /64 as one client, because an IPv6 client has at least that many addresses (RFC 6177).</summary>
    public static string Of(IPAddress? address)
    {
        if (address is { IsIPv4MappedToIPv6: true })
        {
            address = address.MapToIPv4();
        }

        return address is { AddressFamily: AddressFamily.InterNetworkV6 }
            ? $"address {Convert.ToHexStringLower(address.GetAddressBytes().AsSpan(0, 8))}/64"
            : $"address {address}";
    }
}

public static class RateLimitResponses
{
    /// <summary>Adds RateLimit and RateLimit-Policy (draft-ietf-httpapi-ratelimit-headers-10) to the response, including errors.</summary>
    public static void Show(this HttpResponse response, RateDecision decision) =>
        response.OnStarting(
            static state =>
            {
                var (headers, decision) = ((IHeaderDictionary, RateDecision))state;
                var limit = decision.Limit;
                headers.Append(
                    "RateLimit-Policy",
                    $"\"{limit.Policy}\";q={limit.Burst};w={Math.Max(1, Math.Ceiling(limit.Window.TotalSeconds))}"
                );
                headers.Append("RateLimit", $"\"{limit.Policy}\";r={decision.Remaining};t={decision.FullAfterSeconds}");
                return Task.CompletedTask;
            },
            (response.Headers, decision)
        );

    public static ProblemResult ToRefusal(this RateDecision decision) =>
        Problems.TooManyRequests.ToResult(
            $"The limit is {decision.Limit.PerSecond:0.###} requests per second with bursts of {decision.Limit.Burst} "
                + $"(policy {decision.Limit.Policy}).",
            decision.RetryAfterSeconds
        );
}

public sealed class RateLimitMetrics(IMeterFactory factory)
{
    /// <summary>The meter of all platform metrics.</summary>
    public const string Meter = "VideoPlatform.Platform";

    private readonly Counter<long> _refused = factory
        .Create(Meter)
        .CreateCounter<long>("videoplatform.ratelimit.refused", "{request}", "Requests refused by rate limits, by policy.");

    public void Refused(string policy) => _refused.Add(1, new KeyValuePair<string, object?>("videoplatform.ratelimit.policy", policy));
}

public static class RateLimitServices
{
    private static readonly TimeSpan _forgetEvery = TimeSpan.FromMinutes(1);

    public static IServiceCollection AddRateLimits(this IServiceCollection services)
    {
        services.AddValidatedOptions<RateLimitOptions>(RateLimitOptions.Section);
        services.AddLimitStore().AddSingleton<RateLimits>().AddSingleton<RateLimitMetrics>();
        return services.AddPeriodicService<RateBuckets>("cleanup of rate limits", _forgetEvery, (buckets, ct) =>
            buckets.ForgetFullAsync(ct)
        );
    }

    /// <summary>Must run after authentication, which identifies the caller, and before authorization.</summary>
    public static IApplicationBuilder UseRateLimits(this IApplicationBuilder app, params PathString[] counted) =>
        app.UseMiddleware<RateLimiting>([counted]);
}
