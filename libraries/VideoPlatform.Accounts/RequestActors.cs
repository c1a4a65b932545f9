using Lifecycle.Store.Database;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Accounts;

internal static class RequestActors
{
    /// <summary>Lets every transaction know the sender of its request, for the audit log.</summary>
    public static IServiceCollection AddRequestActors(this IServiceCollection services) =>
        services
            .AddHttpContextAccessor()
            .AddSingleton<CurrentActor>(provider =>
            {
                var requests = provider.GetRequiredService<IHttpContextAccessor>();
                return () => requests.HttpContext is { } context ? ActorOf(context) : null;
            });

    private static AuditActor ActorOf(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        var language = context.Request.Headers.AcceptLanguage.Count > 0 ? SiteLanguages.AcceptedBy(context.Request)?.Tag : null;
        return new(Caller.Of(context.User)?.UserId, address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address, language);
    }
}
