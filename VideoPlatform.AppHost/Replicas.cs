using VideoPlatform.AppHost.Servers;

namespace VideoPlatform.AppHost;

internal static class Replicas
{
    public const string MinimalSetting = "Minimal";

    /// <summary>Whether the run has one replica of each service, and no chunk store.</summary>
    public static bool IsMinimal(this IDistributedApplicationBuilder builder) => builder.Configuration.GetValue<bool>(MinimalSetting);

    /// <summary>
    /// Returns how many replicas of a service to run: <c>Replicas:NAME</c> from the command line, the environment or appsettings.
    /// </summary>
    /// <param name="usual">The default.</param>
    /// <param name="setting">The setting's name in a specification. <c>Replicas:NAME</c> takes precedence.</param>
    public static int Count(this IDistributedApplicationBuilder builder, string name, int usual, string? setting = null) =>
        builder.Configuration.GetValue<int?>($"Replicas:{name}")
        ?? (setting is null ? null : builder.Configuration.GetValue<int?>(setting))
        ?? (builder.IsMinimal() ? 1 : usual);

    /// <summary>In run mode, makes the workers divide this machine's cores and memory among them.</summary>
    public static void ShareMachine(this IReadOnlyList<IResourceBuilder<ProjectResource>> workers)
    {
        foreach (var worker in workers.Where(worker => worker.ApplicationBuilder.ExecutionContext.IsRunMode))
        {
            var count = worker.ApplicationBuilder.Configuration["Worker:WorkersPerMachine"] ?? workers.Count.ToString();
            worker.WithEnvironment("Worker__WorkersPerMachine", count);
        }
    }

    /// <summary>
    /// In run mode, adds one named resource per replica, so that the gateway can address each and the dashboard tells them apart. In
    /// publish mode, adds one scalable resource.
    /// </summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddReplicas<TProject>(
        this IDistributedApplicationBuilder builder,
        string name,
        int count,
        Action<IResourceBuilder<ProjectResource>> configure
    )
        where TProject : IProjectMetadata, new()
    {
        string[] names = builder.ExecutionContext.IsPublishMode ? [name] : [.. Enumerable.Range(1, count).Select(i => $"{name}-{i}")];
        List<IResourceBuilder<ProjectResource>> replicas =
        [
            .. names.Select(each => builder.AddProgram<TProject>(each).WithServiceEndpoint()),
        ];
        replicas.ForEach(configure);
        return replicas;
    }

    /// <summary>
    /// Adds the service's only HTTP endpoint, without the orchestrator's proxy. The proxy would accept connections for a dead process, and
    /// the gateway would wait instead of trying the next replica.
    /// </summary>
    public static IResourceBuilder<ProjectResource> WithServiceEndpoint(
        this IResourceBuilder<ProjectResource> service,
        int? port = null,
        string health = "/ready"
    )
    {
        service.WithHttpEndpoint(port: service.ApplicationBuilder.FixedPort(port), name: "http").WithHttpHealthCheck(health);
        return service.ApplicationBuilder.ExecutionContext.IsPublishMode
            ? service.WithEndpoint("http", http => http.TargetPort = PublishMode.HttpPort)
            : service.WithEndpoint("http", http => (http.IsProxied, http.TargetHost) = (false, ServerProcesses.Loopback));
    }

    /// <summary>Lets a service find all replicas of another under one name (service discovery).</summary>
    public static IResourceBuilder<ProjectResource> WithReplicas(
        this IResourceBuilder<ProjectResource> service,
        string name,
        IReadOnlyList<IResourceBuilder<ProjectResource>> replicas
    )
    {
        for (var i = 0; i < replicas.Count; i++)
        {
            service.WithEnvironment($"services__{name}__http__{i}", replicas[i].GetEndpoint("http"));
        }

        return service;
    }

    /// <summary>
    /// Sets the body of an nginx upstream, with one <c>server</c> line per replica. No replica is ever removed from the rotation. A dead
    /// one refuses connections immediately, and nginx tries the next. One that answers 503 because it has other content cached can still
    /// answer other requests.
    /// </summary>
    public static IResourceBuilder<ContainerResource> WithUpstream(
        this IResourceBuilder<ContainerResource> gateway,
        string variable,
        IReadOnlyList<IResourceBuilder<IResourceWithEndpoints>> replicas
    )
    {
        if (replicas.Count == 0)
        {
            return gateway.WithEnvironment(variable, $"server {ServerProcesses.Loopback} down;"); // nginx refuses an empty upstream
        }

        var servers = ReferenceExpression.Create($"");
        foreach (var replica in replicas)
        {
            servers = ReferenceExpression.Create(
                $"{servers}server {replica.GetEndpoint("http").Property(EndpointProperty.HostAndPort)} max_fails=0; "
            );
        }

        return gateway.WithEnvironment(variable, servers);
    }
}
