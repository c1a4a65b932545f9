using System.Data.Common;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using VideoPlatform.Client;

namespace Microsoft.Extensions.Hosting;

/// <summary>
/// Registers the client as Aspire's integrations do. Settings come from the section <c>VideoPlatform:Client</c>, then its subsection with
/// the connection's name, then the connection string <c>Endpoint=...;ApiKey=...</c>, then the delegate.
/// </summary>
public static class VideoPlatformHosting
{
    public static void AddVideoPlatformClient(
        this IHostApplicationBuilder builder,
        string connectionName,
        Action<VideoPlatformSettings>? configureSettings = null
    ) => builder.Services.AddSingleton(Prepare(builder, connectionName, configureSettings));

    /// <param name="name">The connection's name, which is also the service's key.</param>
    public static void AddKeyedVideoPlatformClient(
        this IHostApplicationBuilder builder,
        string name,
        Action<VideoPlatformSettings>? configureSettings = null
    )
    {
        var create = Prepare(builder, name, configureSettings);
        builder.Services.AddKeyedSingleton(name, (services, _) => create(services));
    }

    private static Func<IServiceProvider, VideoPlatformClient> Prepare(
        IHostApplicationBuilder builder,
        string name,
        Action<VideoPlatformSettings>? configure
    )
    {
        var (settings, id) = (Read(builder.Configuration, name), $"VideoPlatform_{name}");
        configure?.Invoke(settings);
        builder
            .Services.AddHttpClient(id, http => http.Timeout = Timeout.InfiniteTimeSpan)
            .ConfigurePrimaryHttpMessageHandler(VideoPlatformClient.NewHandler)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
            .ConfigureAdditionalHttpMessageHandlers(
                (handlers, _) =>
                {
                    // The service defaults' handler would repeat unsafe requests, and end a part after ten seconds.
                    handlers.Where(each => each.GetType().Name == "ResilienceHandler").ToList().ForEach(each => handlers.Remove(each));
                }
            );
        if (!settings.DisableHealthChecks && builder.Properties.TryAdd(id, true))
        {
            builder.Services.AddHealthChecks().Add(new(id, services => new Check(Create(services)), null, null, TimeSpan.FromSeconds(5)));
        }

        return Create;

        VideoPlatformClient Create(IServiceProvider services) =>
            settings.Endpoint is null
                ? throw new InvalidOperationException($"Set ConnectionStrings:{name} to Endpoint=https://HOST;ApiKey=KEY.")
                : new(services.GetRequiredService<IHttpClientFactory>().CreateClient(id), settings, services.GetService<TimeProvider>());
    }

    private static VideoPlatformSettings Read(IConfiguration configuration, string name)
    {
        VideoPlatformSettings settings = new();
        configuration.Bind("VideoPlatform:Client", settings);
        configuration.Bind($"VideoPlatform:Client:{name}", settings);
        var text = configuration.GetConnectionString(name);
        DbConnectionStringBuilder parts = new() { ConnectionString = text?.Contains('=') == false ? $"Endpoint={text}" : text };
        settings.Endpoint = parts.TryGetValue("Endpoint", out var endpoint) ? new($"{endpoint}") : settings.Endpoint;
        settings.ApiKey = parts.TryGetValue("ApiKey", out var key) ? $"{key}" : settings.ApiKey;
        return settings;
    }

    private sealed class Check(VideoPlatformClient client) : IHealthCheck
    {
        public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            using var response = await client.AttemptAsync(new(Get, "/health"), cancellationToken);
            return HealthCheckResult.Healthy();
        }
    }
}
