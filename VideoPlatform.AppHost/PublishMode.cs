using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost;

/// <summary>What a deployment needs beyond the model, for every service alike. Changes nothing in run mode.</summary>
internal static class PublishMode
{
    /// <summary>Port of every service in its container.</summary>
    public const int HttpPort = 8080;

    private const string StateFolder = "/data";

    /// <summary>The ranges from which container engines take their networks (RFC 1918, RFC 4193).</summary>
    public const string PrivateNetworks = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,fc00::/7";

    /// <summary>Publishes each project as an image, and lets services read the client's address from the gateway's headers.</summary>
    public static IDistributedApplicationBuilder AddPublishMode(this IDistributedApplicationBuilder builder)
    {
        if (!builder.ExecutionContext.IsPublishMode)
        {
            return builder;
        }

        if (builder.IsForAzure())
        {
            builder.AdaptToAzure();
        }

        var networks = builder.AddParameter(
            "gateway-networks",
            builder.IsForAzure() ? AzureTarget.Networks : PrivateNetworks,
            publishValueAsDefault: true
        );
        foreach (var project in builder.Resources.OfType<ProjectResource>().ToList())
        {
            var service = builder.CreateResourceBuilder(project);
            if (project.Annotations.OfType<EndpointAnnotation>().Any())
            {
                service.WithEnvironment("Gateway__Networks", networks);
            }

            service.PublishAsDockerFile(container => container.WithServiceImage(project.GetProjectMetadata().ProjectPath));
        }

        return builder;
    }

    /// <summary>Sets the account with which a new deployment is configured. In run mode, the dashboard's commands have their own.</summary>
    public static IResourceBuilder<ProjectResource> WithFirstAdmin(this IResourceBuilder<ProjectResource> uploads)
    {
        var builder = uploads.ApplicationBuilder;
        return builder.ExecutionContext.IsPublishMode
            ? uploads
                .WithEnvironment(
                    "Accounts__AdminEmail",
                    builder.AddParameter("admin-email", "admin@localhost", publishValueAsDefault: true)
                )
                .WithEnvironment("Accounts__AdminPassword", builder.AddSecret("admin-password", minLength: 22))
            : uploads;
    }

    /// <summary>Keeps the service's <c>STATE_DIRECTORY</c> in a volume of its own. A run sets it for every service.</summary>
    public static IResourceBuilder<ProjectResource> WithStateVolume(this IResourceBuilder<ProjectResource> service) =>
        service.ApplicationBuilder.ExecutionContext.IsPublishMode
            ? service
                .WithEnvironment("STATE_DIRECTORY", StateFolder)
                .WithAnnotation(
                    new ContainerMountAnnotation($"{service.Resource.Name}-data", StateFolder, ContainerMountType.Volume, isReadOnly: false)
                )
            : service;
}
