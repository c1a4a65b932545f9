using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace VideoPlatform.AppHost.Running;

/// <summary>Reports the start on the console: when each resource becomes healthy, and finally the addresses.</summary>
internal sealed class StartReport(
    ResourceNotificationService notifications,
    DistributedApplicationModel model,
    StartFailure failure,
    IConfiguration configuration,
    TimeProvider time
)
{
    public const string FileSetting = "Endpoints:File";

    private static readonly TimeSpan _reminderInterval = TimeSpan.FromMinutes(1);

    /// <param name="resources">The resources that run, listed before other code adds to the model.</param>
    /// <exception cref="DistributedApplicationException">A resource cannot start.</exception>
    public async Task RunAsync(IReadOnlyList<IResource> resources, CancellationToken ct)
    {
        var started = ReportAsync(resources, ct);
        while (await Task.WhenAny(started, failure.Reason, Task.Delay(_reminderInterval, time, ct)) != started)
        {
            ct.ThrowIfCancellationRequested();
            if (failure.Reason.IsCompleted)
            {
                throw new DistributedApplicationException(await failure.Reason);
            }

            await RemindAsync(resources, ct);
        }

        await started;
    }

    /// <summary>Says what the checks find of resources that run but are not healthy.</summary>
    private async Task RemindAsync(IReadOnlyList<IResource> resources, CancellationToken ct)
    {
        foreach (var resource in resources)
        {
            var reports = notifications.TryGetCurrentState(resource.Name, out var now) ? now.Snapshot.HealthReports : [];
            foreach (var report in reports.Where(report => report.Status == HealthStatus.Unhealthy))
            {
                Console.WriteLine($"         {resource.Name} is not healthy yet. {report.Description}");
            }
        }

        Console.WriteLine($"         Still starting. The logs are in the dashboard: {LoginAt(await DashboardAsync(ct))}");
    }

    private async Task ReportAsync(IReadOnlyList<IResource> resources, CancellationToken ct)
    {
        var begun = time.GetTimestamp();
        var gateway = resources.FirstOrDefault(resource => resource.Name == "gateway");
        List<string> waited = [.. resources.Select(resource => resource.Name).Order(StringComparer.Ordinal)];
        Console.WriteLine($"Starting {waited.Count} resources. Ctrl-C stops them.");
        Dictionary<string, string> addresses = [];
        await foreach (var now in notifications.WatchAsync(ct))
        {
            if (now.Snapshot.HealthStatus != HealthStatus.Healthy || !waited.Remove(now.Resource.Name))
            {
                continue;
            }

            foreach (var url in now.Snapshot.Urls)
            {
                addresses[url.Name is "http" or "tcp" or "api" or "rtmp" or null ? now.Resource.Name : $"{now.Resource.Name}/{url.Name}"] =
                    url.Url;
            }

            var others = waited.Count is > 0 and < 5 ? $"; waiting for {string.Join(", ", waited)}" : "";
            Console.WriteLine($"{time.GetElapsedTime(begun).TotalSeconds, 5:0.0} s  {now.Resource.Name}{others}");
            if (now.Resource == gateway)
            {
                Console.WriteLine($"         Ready for uploads: {addresses["gateway"]}");
            }

            if (waited.Count == 0)
            {
                break;
            }
        }

        var dashboard = await DashboardAsync(ct);
        if (dashboard is not null)
        {
            addresses["dashboard"] = dashboard;
        }

        Console.WriteLine(
            $"""

            All healthy after {time.GetElapsedTime(begun).TotalSeconds:0.0} s.
              Upload, watch, API   {addresses.GetValueOrDefault("gateway")}
              API documentation    {addresses.GetValueOrDefault("gateway")}/docs
              Dashboard            {LoginAt(dashboard)}
            """
        );
        await ReportUnfitWorkersAsync(addresses, ct);
        if (configuration.GetValue<bool>(ChunkStoreResources.OpenSetting))
        {
            Console.WriteLine(
                $"\n  {ChunkStoreResources.OpenSetting}: anyone who can reach the chunk store can change and delete its content."
            );
        }

        if (configuration[FileSetting] is { } file)
        {
            await EndpointsFile.WriteAsync(file, addresses, ct);
        }
    }

    /// <summary>A worker that cannot encode counts as healthy, because a restart would not help and uploads can wait.</summary>
    private static async Task ReportUnfitWorkersAsync(Dictionary<string, string> addresses, CancellationToken ct)
    {
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(5) };
        foreach (var (name, address) in addresses.Where(each => each.Key.StartsWith("processing-worker", StringComparison.Ordinal)))
        {
            try
            {
                if ((await http.GetFromJsonAsync<JsonElement>($"{address}/health", ct)).TryGetProperty("reason", out var reason))
                {
                    Console.WriteLine($"\n  Warning from {name}: {reason} Its log in the dashboard has the details.");
                }
            }
            catch (Exception exception) when (exception is HttpRequestException or SocketException or TaskCanceledException)
            {
                // It has ended meanwhile, which RestartOnExit reports.
            }
        }
    }

    private async Task<string?> DashboardAsync(CancellationToken ct) =>
        AspireDashboard.EndpointIn(model.Resources) is { } endpoint ? await endpoint.GetValueAsync(ct) : null;

    private string LoginAt(string? dashboard) => $"{dashboard}/login?t={configuration["AppHost:BrowserToken"]}";
}
