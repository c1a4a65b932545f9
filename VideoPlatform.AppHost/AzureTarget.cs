namespace VideoPlatform.AppHost;

/// <summary>The manifest for azd: the part of the platform that Azure Container Apps can run (docs/administering/azure.md).</summary>
internal static class AzureTarget
{
    /// <summary>Container Apps also uses the shared address space (RFC 6598).</summary>
    public const string Networks = $"{PublishMode.PrivateNetworks},100.64.0.0/10";

    /// <summary>
    /// azd passes no arguments of ours, and the launch profile overrides the one variable that it sets. So it is recognized by the file
    /// that it asks for; Aspire's own name is aspire-manifest.json.
    /// </summary>
    public static bool IsForAzure(this IDistributedApplicationBuilder builder) =>
        builder.ExecutionContext.IsPublishMode
        && builder.Configuration.GetValue("ForAzure", Path.GetFileName(builder.Configuration["output-path"]) == "apphost-manifest.json");

    /// <summary>Leaves out everything with a volume, which azd would put on SMB. Must precede the resources.</summary>
    public static void PrepareAzure(this IDistributedApplicationBuilder builder)
    {
        if (builder.IsForAzure())
        {
            builder.Configuration[Stores.ExternalSetting] = builder.Configuration[Replicas.MinimalSetting] = "true";
        }
    }

    /// <summary>Fits the finished model to Container Apps' ingress.</summary>
    public static void AdaptToAzure(this IDistributedApplicationBuilder builder)
    {
        var gateway = builder.CreateResourceBuilder<ContainerResource>("gateway");
        var uploader = gateway.Resource.Annotations.OfType<EndpointAnnotation>().Single(endpoint => endpoint.Name == "uploader");
        gateway.Resource.Annotations.Remove(uploader); // an app has one external port
        gateway
            .WithEnvironment("UPLOADER_PORT", uploader.TargetPort.ToString())
            .WithEndpoint("http", http => http.Port = 80)
            .WithEnvironment("Gateway__TrustedProxies", builder.AddParameter("trusted-proxies", Networks, publishValueAsDefault: true))
            .WithEnvironment("Gateway__RoutesByHost", "true")
            .WithEnvironment("GATEWAY_CACHE", "off"); // it could outgrow the app's disk
        foreach (var project in builder.Resources.OfType<ProjectResource>())
        {
            builder.CreateResourceBuilder(project).WithEnvironment("Gateway__RoutesByHost", "true");
        }

        // azd knows the domain when it deploys; the user does not when azd asks for parameters.
        var host = gateway.GetEndpoint("http").Property(EndpointProperty.Host);
        builder.Resources.Remove(builder.PublicUrl().Resource);
        Service("upload-api").WithEnvironment("Accounts__PublicUrl", $"https://{host}");

        Service("migrations").WithEnvironment("StayRunning", "true"); // azd makes it an app, which is restarted whenever it exits

        // An app of the default size has 2 GiB of disk.
        Service("upload-api")
            .WithEnvironment("Uploads__MaxBytes", builder.AddParameter("max-upload-bytes", Mebibytes(512), publishValueAsDefault: true));
        Service("processing-worker")
            .WithEnvironment("Worker__CacheBytes", Mebibytes(512))
            .WithEnvironment("Worker__ReserveBytes", Mebibytes(128));
        Service("streaming-api").WithEnvironment("Streaming__DiskBytes", Mebibytes(512));

        IResourceBuilder<ProjectResource> Service(string name) => builder.CreateResourceBuilder<ProjectResource>(name);
    }

    private static string Mebibytes(long count) => $"{count << 20}";
}
