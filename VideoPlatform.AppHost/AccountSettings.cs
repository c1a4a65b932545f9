namespace VideoPlatform.AppHost;

/// <summary>The settings of accounts that depend on where the platform runs.</summary>
internal static class AccountSettings
{
    /// <summary>Passes the gateway's address, from which links in mail and the redirect of single sign-on are built.</summary>
    public static IResourceBuilder<ProjectResource> WithPublicUrl(this IResourceBuilder<ProjectResource> service)
    {
        const string Variable = "Accounts__PublicUrl";
        var builder = service.ApplicationBuilder;
        if (builder.ExecutionContext.IsPublishMode)
        {
            return service.WithEnvironment(Variable, builder.PublicUrl());
        }

        return builder.Configuration["Accounts:PublicUrl"] is { Length: > 0 } given
            ? service.WithEnvironment(Variable, given)
            : service.WithEnvironment(context =>
            {
                if (builder.Resources.FirstOrDefault(resource => resource.Name == "gateway") is IResourceWithEndpoints gateway)
                {
                    context.EnvironmentVariables[Variable] = gateway.GetEndpoint("http");
                }
            });
    }

    /// <summary>A new deployment registers by invitation until an admin chooses. A run listens on loopback, and is open.</summary>
    public static IResourceBuilder<ProjectResource> WithRegistration(this IResourceBuilder<ProjectResource> service) =>
        service.ApplicationBuilder is { ExecutionContext.IsPublishMode: true } builder
            ? service.WithEnvironment(
                "Accounts__Registration",
                builder.FindParameter("registration") ?? builder.AddParameter("registration", "page", publishValueAsDefault: true)
            )
            : service;

    /// <summary>The parameter with the address under which clients reach a deployment's gateway.</summary>
    public static IResourceBuilder<ParameterResource> PublicUrl(this IDistributedApplicationBuilder builder) =>
        builder.FindParameter("public-url") ?? builder.AddParameter("public-url");

    private static IResourceBuilder<ParameterResource>? FindParameter(this IDistributedApplicationBuilder builder, string name) =>
        builder.Resources.FirstOrDefault(resource => resource.Name == name) is ParameterResource parameter
            ? builder.CreateResourceBuilder(parameter)
            : null;
}
