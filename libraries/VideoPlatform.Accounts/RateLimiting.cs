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
/// account use those of the client address, which many people can share. Requests to the data plane with a valid credential are not
/// counted.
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
        // A client with an upload token is authenticated, but is not the account.
        if (context.User.Identity is { IsAuthenticated: true } && endpoint?.Metadata.GetMetadata<DataPlaneAttribute>() is not null)
        {
            await next(context);
            return;
        }

        var address = ClientKey.Of(context.Connection.RemoteIpAddress);
        var isOpen = endpoint?.Metadata.GetMetadata<IAllowAnonymous>() is not null;
        var isRead = HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method);
        var isSignIn = isOpen && !isRead && context.Request.Path.StartsWithSegments("/api/v1/auth", StringComparison.OrdinalIgnoreCase);
        var (key, limit) = Caller.Of(context.User) switch
        {
            _ when isSignIn => ($"sign-in {address}", limits.SignIn), // even with a credential, because anyone can have many accounts
            { } caller => (ClientKey.Of(caller), limits.OfTier(caller.Tier)),
            null when isRead && (isOpen || HasEndedLogin(context.Request)) => ($"public {address}", limits.Public),
            null => (address, limits.Address),
        };
        var decision = await buckets.TakeAsync(key, limit, context.RequestAborted);
        context.Response.Show(decision);
        await (
            !decision.Admitted ? RefuseAsync(context, decision)
            : isSignIn ? SignInAsync(context, $"failed-sign-in {address}")
            : next(context)
        );
    }

    /// <summary>
    /// Browsers keep their cookies after the login has expired, so a class can arrive with one each. Any text that begins like a JWT is
    /// taken for one: it gains only the limit that public routes have anyway.
    /// </summary>
    private static bool HasEndedLogin(HttpRequest request) => request.BearerCredential() is ['e', 'y', 'J', ..];

    /// <summary>Counts the attempt as failed until it has ended otherwise, which bounds parallel attempts too.</summary>
    private async Task SignInAsync(HttpContext context, string key)
    {
        var decision = await buckets.TakeAsync(key, limits.FailedSignIn, context.RequestAborted);
        if (!decision.Admitted)
        {
            context.Response.Show(decision);
            await RefuseAsync(context, decision);
            return;
        }

        // Before the response, which the client can follow with its next request.
        context.Response.OnStarting(() =>
            context.Response.StatusCode == StatusCodes.Status401Unauthorized ? Task.CompletedTask : ReturnAsync(key)
        );
        await next(context);
    }

    private async Task ReturnAsync(string key)
    {
        try
        {
            using CancellationTokenSource limit = new(TimeSpan.FromSeconds(5));
            await buckets.ReturnAsync(key, limits.FailedSignIn, limit.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            // The bucket fills again by itself. The response must not be lost for it.
        }
    }

    private Task RefuseAsync(HttpContext context, RateDecision decision)
    {
        metrics.Refused(decision.Limit.Policy);
        return decision.ToRefusal().ExecuteAsync(context);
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
