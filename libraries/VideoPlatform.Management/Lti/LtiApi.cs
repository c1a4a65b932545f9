using VideoPlatform.Management.Lti.Protocol;

namespace VideoPlatform.Management.Lti;

/// <summary>Composes the LTI 1.3 tool (ADR 71). Its pages, below <c>/lti</c>, are the web client's.</summary>
internal static class LtiApi
{
    public static IServiceCollection AddLti(this IServiceCollection services)
    {
        services.AddSingleton<LtiPlatforms>().AddSingleton<LtiCodes>().AddSingleton<LtiKeyStore>().AddSingleton<LtiIdentities>();
        services.AddSingleton<LtiSessions>().AddSingleton<LtiLinks>().AddSingleton<LtiUses>().AddSingleton<LtiScores>();
        services.AddSingleton<LmsHttp>().AddSingleton<LmsKeys>().AddSingleton<ToolKey>().AddSingleton<LaunchVerifier>();
        services.AddSingleton<DynamicRegistration>().AddSingleton<LinkedContent>().AddSingleton<LtiChoices>();
        services.AddSingleton<LtiProgress>().AddSingleton<LtiImports>();
        services.AddSingleton<LmsTokens>().AddSingleton<Gradebook>().AddSingleton<LtiApprovalOutbox>();
        return services
            .AddBodies(LtiJson.Default)
            .AddHostedService<GradeDispatcher>()
            .AddHostedService<LtiApprovalMailer>()
            .AddPeriodicService<ToolKey>("renewal of the LTI key", TimeSpan.FromMinutes(1), (key, ct) => key.RenewAsync(ct))
            .AddPeriodicService<LtiSessions>("cleanup of launches", TimeSpan.FromMinutes(10), (store, ct) => store.DeleteLapsedAsync(ct));
    }

    public static void MapLti(this IEndpointRouteBuilder routes)
    {
        var lti = routes.TaggedLti().MapGroup("").AddEndpointFilter(ExplainAsync);
        lti.MapLtiPlatforms();
        lti.MapLtiLaunches();
        lti.MapLtiViewing();
        lti.MapLtiPicking();
        lti.MapLtiUses();
        lti.MapLtiImports();
        lti.MapLtiConnections();
    }

    private static async ValueTask<object?> ExplainAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        invocation.HttpContext.Response.Headers.CacheControl = "no-store";
        try
        {
            return await next(invocation);
        }
        catch (LtiException failure)
        {
            return (failure.IsOutage ? Problems.Unavailable : Problems.LtiRefused).ToResult(failure.Message);
        }
    }
}
