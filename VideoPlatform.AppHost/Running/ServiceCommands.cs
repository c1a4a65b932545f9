using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.Running;

/// <summary>Adds commands to workers and storage nodes in the dashboard, after which they can be stopped without losing anything.</summary>
internal static class ServiceCommands
{
    public const string Drain = "drain";
    public const string Decommission = "decommission";

    public static void AddServiceCommands(this IDistributedApplicationBuilder builder)
    {
        foreach (var service in builder.Resources.OfType<ProjectResource>().ToList())
        {
            if (service.Name.StartsWith("processing-worker", StringComparison.Ordinal))
            {
                builder
                    .CreateResourceBuilder(service)
                    .WithCommand(
                        Drain,
                        "Drain",
                        context => Task.FromResult(SendDrain(context)),
                        new()
                        {
                            IconName = "PauseCircle",
                            Description = "Lets the worker finish its work and claim no more, until it is restarted.",
                        }
                    );
            }
            else if (
                service.Name.StartsWith("storage-node", StringComparison.Ordinal)
                && builder.Resources.FirstOrDefault(resource => resource.Name == "storage-metadata") is ProjectResource metadata
            )
            {
                builder
                    .CreateResourceBuilder(service)
                    .WithCommand(
                        Decommission,
                        "Take out of service",
                        context => DecommissionAsync(builder, metadata, service.Name, context.CancellationToken),
                        new()
                        {
                            IconName = "ArrowExit",
                            Description = "Moves the node's chunks to other nodes. Repeat it to see the progress.",
                            ConfirmationMessage = $"Move all chunks of {service.Name} to other nodes, and store no more there?",
                        }
                    );
            }
        }
    }

    private static ExecuteCommandResult SendDrain(ExecuteCommandContext context)
    {
        var notifications = context.Services.GetRequiredService<ResourceNotificationService>();
        if (
            !notifications.TryGetCurrentState(context.ResourceName, out var now)
            || now.Snapshot.Properties.FirstOrDefault(property => property.Name == "executable.pid")?.Value is not { } pid
        )
        {
            return CommandResults.Failure("The worker is not running.");
        }

        return ProcessControl.TrySendUserSignal(Convert.ToInt32(pid, CultureInfo.InvariantCulture))
            ? CommandResults.Success("The worker claims nothing more. Its log says when it can be stopped.")
            : CommandResults.Failure(HostSystem.IsUnix ? "The worker has ended." : "Draining needs signals, which this system lacks.");
    }

    private static async Task<ExecuteCommandResult> DecommissionAsync(
        IDistributedApplicationBuilder builder,
        ProjectResource metadata,
        string node,
        CancellationToken ct
    )
    {
        using HttpClient http = new() { BaseAddress = new(builder.CreateResourceBuilder(metadata).GetEndpoint("http").Url) };
        // There is none if the chunk store is open.
        if (builder.Resources.OfType<ParameterResource>().FirstOrDefault(secret => secret.Name == "operator-credential") is { } credential)
        {
            // While it is replaced, it has two values. Either is accepted.
            http.DefaultRequestHeaders.Authorization = new("Bearer", (await credential.GetValueAsync(ct))?.Split('|')[0]);
        }

        using var answer = await http.PostAsync($"/nodes/{node}/decommission", null, ct);
        var body = await answer.Content.ReadFromJsonAsync<JsonElement>(ct);
        return answer.IsSuccessStatusCode
            ? CommandResults.Success(body.GetProperty("message").GetString()!)
            : CommandResults.Failure(body.GetProperty("detail").GetString()!);
    }
}
