using Lifecycle.Contracts.Access;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace VideoPlatform.Accounts;

/// <summary>Section <c>Access</c>: what is allowed without an account, as long as anyone can register.</summary>
public sealed class AccessOptions
{
    public const string Section = "Access";

    /// <summary>Whether <c>POST /upload</c> accepts files without an account (External API). Default: only in Development.</summary>
    public bool? OpenUpload { get; set; }

    /// <summary>Whether streams can be used without an account (Stream orchestration API). Default: only in Development.</summary>
    public bool? OpenStreams { get; set; }

    /// <summary>
    /// Gives a route the options that apply now. Any restriction of accounts closes both: otherwise strangers, viewers and suspended users
    /// could publish by sending no credential.
    /// </summary>
    public static async ValueTask<AccessOptions> BindAsync(HttpContext context)
    {
        var configured = context.RequestServices.GetRequiredService<IOptions<AccessOptions>>().Value;
        return
            configured is { OpenUpload: true } or { OpenStreams: true }
            && await context.RequestServices.GetRequiredService<RegistrationRule>().IsOpenToAllAsync(context.RequestAborted)
            ? configured
            : new();
    }

    public bool RefusesUpload(HttpRequest request, Caller? caller) => Refuses(request, caller, OpenUpload);

    public bool RefusesStreams(HttpRequest request, Caller? caller) => Refuses(request, caller, OpenStreams);

    /// <summary>Whether the caller can read and change a stream of this owner. For others it does not exist.</summary>
    /// <param name="ownerId">
    /// Null if it was requested without an account. All callers can use it while <see cref="OpenStreams"/> is true.
    /// </param>
    public bool MayUseStream(Caller? caller, Guid? ownerId) =>
        Caller
            .PrincipalOf(caller)
            .May(AccessAction.Manage, new(ownerId, Visibility.Private) { IsOpenToAll = ownerId is null && OpenStreams == true });

    /// <summary>Refuses invalid credentials, and requests without credentials unless access is open.</summary>
    private static bool Refuses(HttpRequest request, Caller? caller, bool? isOpen) =>
        Caller.IsRefused(request, caller) || (caller is null && isOpen != true);
}

public static class AccessServices
{
    public static IServiceCollection AddAccess(this IServiceCollection services)
    {
        services
            .AddOptions<AccessOptions>()
            .BindConfiguration(AccessOptions.Section)
            .PostConfigure<IHostEnvironment>(
                (options, environment) =>
                {
                    options.OpenUpload ??= environment.IsDevelopment();
                    options.OpenStreams ??= environment.IsDevelopment();
                }
            );
        return services;
    }
}
