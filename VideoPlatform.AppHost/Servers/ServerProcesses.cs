using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using Aspire.Hosting.Eventing;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost.Servers;

/// <summary>
/// Runs a server as a program of this machine, although the model declares it as a container. This is a second resource with the same name
/// and annotations, as in Aspire's own emulators. Endpoints, environment, health checks and references stay the same.
/// </summary>
internal class ServerProcess(ContainerResource server, string program, string folder) : ExecutableResource(server.Name, program, folder)
{
    public override ResourceAnnotationCollection Annotations => server.Annotations;
}

internal sealed class ConnectedServerProcess(ContainerResource server, string program, string folder)
    : ServerProcess(server, program, folder),
        IResourceWithConnectionString
{
    private readonly IResourceWithConnectionString _server = (IResourceWithConnectionString)server;

    public ReferenceExpression ConnectionStringExpression => _server.ConnectionStringExpression;

    IEnumerable<KeyValuePair<string, ReferenceExpression>> IResourceWithConnectionString.GetConnectionProperties() =>
        _server.GetConnectionProperties();
}

internal static class ServerProcesses
{
    public const string ContainersSetting = "Containers";

    /// <summary>
    /// Address that processes listen on. To nginx, "localhost" would be two addresses, and nothing listens on one of them.
    /// </summary>
    public const string Loopback = "127.0.0.1";

    private static readonly Lazy<bool> _engineRuns = new(AskForEngine);

    /// <summary>
    /// In run mode without containers, starts <paramref name="script"/> from Servers/ instead of the image. Otherwise changes nothing.
    /// </summary>
    /// <param name="script">Receives the server's environment, its data folder as DATA, and the port of each endpoint as NAME_PORT.</param>
    /// <param name="files">Arguments of the script, relative to the AppHost.</param>
    public static IResourceBuilder<T> RunAsProcess<T>(this IResourceBuilder<T> server, string script, params string[] files)
        where T : ContainerResource
    {
        var app = server.ApplicationBuilder;
        var isStore = script is not ("nginx" or MediaMtxServer.Name);
        if (!app.RunsProcesses() && (isStore || !app.HasOwnNginx()))
        {
            return server;
        }

        var annotations = server.Resource.Annotations;
        foreach (
            var annotation in annotations
                .Where(a =>
                    a
                        is ContainerImageAnnotation
                            or DockerfileBuildAnnotation
                            or ContainerMountAnnotation
                            or CommandLineArgsCallbackAnnotation
                            or ExecutableAnnotation
                )
                .ToList()
        )
        {
            annotations.Remove(annotation);
        }

        foreach (var endpoint in annotations.OfType<EndpointAnnotation>())
        {
            // Read the port before the endpoint changes. Without a proxy, the image's port would count as requested, but this machine can
            // have its own Postgres there.
            var port = app.FixedPort(endpoint.Port);
            endpoint.IsProxied = false; // the program itself listens on the port
            endpoint.Port = endpoint.TargetPort = port;
            endpoint.TargetHost = Loopback;
        }

        var program = Path.Combine(app.AppHostDirectory, "Servers", script);
        var process =
            server.Resource is IResourceWithConnectionString
                ? new ConnectedServerProcess(server.Resource, program, app.AppHostDirectory)
                : new ServerProcess(server.Resource, program, app.AppHostDirectory);
        var isPinned = isStore ? app.HasPinnedStores : app.PrefersPinned;
        app.Resources.Remove(server.Resource);
        app.AddResource(process)
            .WithArgs([.. files])
            .WithEnvironment("DATA", StateFolder.DataOf(app, server.Resource.Name))
            .WithEnvironment("PROGRAMS", isPinned ? app.PinnedPrefix : "")
            .WithEnvironment("SETUP", isStore && !isPinned && app.HasStoreData ? "VIDEOPLATFORM_PROGRAMS=distribution scripts/setup" : "")
            .WithListenPorts();
        ForwardEvents(app, server.Resource, process);
        return server;
    }

    /// <summary>Passes the port of each endpoint as NAME_PORT. nginx's templates need it in a container, too.</summary>
    public static IResourceBuilder<T> WithListenPorts<T>(this IResourceBuilder<T> server)
        where T : IResourceWithEndpoints, IResourceWithEnvironment
    {
        foreach (var endpoint in server.Resource.Annotations.OfType<EndpointAnnotation>().ToList())
        {
            server.WithEnvironment(
                $"{endpoint.Name.ToUpperInvariant()}_PORT",
                server.GetEndpoint(endpoint.Name).Property(EndpointProperty.TargetPort)
            );
        }

        return server;
    }

    /// <summary>
    /// Whether servers run as processes in run mode. Without a setting, they do if they have written the state folder, or if no container
    /// engine runs.
    /// </summary>
    public static bool RunsProcesses(this IDistributedApplicationBuilder app) =>
        app.ExecutionContext.IsRunMode
        && !(app.Configuration.GetValue<bool?>(ContainersSetting) ?? (!app.HasStoreData && _engineRuns.Value));

    /// <summary>
    /// Whether the gateway runs as a process even beside containers. A container reaches the services only through Aspire's
    /// tunnel, which never starts with Podman 4.3, the version of Debian 12.
    /// </summary>
    private static bool HasOwnNginx(this IDistributedApplicationBuilder app) =>
        app.ExecutionContext.IsRunMode && OperatingSystem.IsLinux() && (app.PrefersPinned || File.Exists("/usr/sbin/nginx"));

    /// <summary>
    /// Returns a documented port, or <see langword="null"/> if this run uses free ports. Aspire randomizes only the ports of its proxy.
    /// </summary>
    public static int? FixedPort(this IDistributedApplicationBuilder app, int? port) =>
        app.Configuration.GetValue<bool>("DcpPublisher:RandomizePorts") ? null : port;

    /// <summary>
    /// Forwards the process's events to the original resource, where the server's package registers its health check and databases. Also
    /// shows the server's child resources as running, which Aspire does only for containers.
    /// </summary>
    private static void ForwardEvents(IDistributedApplicationBuilder app, ContainerResource server, ServerProcess process)
    {
        // Not awaited, because the subscriber that shows resources refuses a second one with the same name.
        app.Eventing.Subscribe<ConnectionStringAvailableEvent>(process, (e, ct) =>
            app.Eventing.PublishAsync(
                new ConnectionStringAvailableEvent(server, e.Services),
                EventDispatchBehavior.NonBlockingConcurrent,
                ct
            )
        );
        app.Eventing.Subscribe<ResourceReadyEvent>(process, (e, ct) =>
            app.Eventing.PublishAsync(new ResourceReadyEvent(server, e.Services), ct)
        );
        app.Eventing.Subscribe<BeforeStartEvent>(
            (_, _) =>
            {
                foreach (
                    var child in app.Resources.Where(r => r is IResourceWithParent { Parent: var parent } && parent == server).ToList()
                )
                {
                    child.Annotations.Add(new ResourceRelationshipAnnotation(process, "Parent"));
                    app.Eventing.Subscribe<ResourceReadyEvent>(process, (e, _) =>
                        ShowAsync(e.Services, child, KnownResourceStates.Running)
                    );
                    app.Eventing.Subscribe<ResourceStoppedEvent>(process, (e, _) =>
                        ShowAsync(e.Services, child, KnownResourceStates.Exited)
                    );
                }

                return Task.CompletedTask;
            }
        );
    }

    private static Task ShowAsync(IServiceProvider services, IResource resource, string state) =>
        services.GetRequiredService<ResourceNotificationService>().PublishUpdateAsync(resource, now => now with { State = state });

    /// <summary>Asks the orchestrator whether a container engine runs. A Docker client can be installed without a running daemon.</summary>
    private static bool AskForEngine()
    {
        var dcp = typeof(ServerProcesses)
            .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(a => string.Equals(a.Key, "DcpCliPath", StringComparison.OrdinalIgnoreCase))
            .Value!;
        var answer = JsonElement.Parse(Process.RunAndCaptureText(dcp, ["info"]).StandardOutput);
        return answer.TryGetProperty("containers", out var containers) && containers.GetProperty("running").GetBoolean();
    }
}
