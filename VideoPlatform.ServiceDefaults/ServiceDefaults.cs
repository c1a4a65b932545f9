using System.Net.Sockets;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Configures what all services share: telemetry, health checks, problem details, HTTP clients and a bounded shutdown.</summary>
public static class ServiceDefaults
{
    /// <summary>Default size limit of request bodies. JSON is read into memory, even from unauthenticated clients.</summary>
    private const long BodyBytes = 1 << 20;

    /// <summary>Shorter than the ten seconds after which container engines kill a process.</summary>
    private static readonly TimeSpan _shutdownWithin = TimeSpan.FromSeconds(8);

    /// <param name="isOutage">Whether an exception means that a store is unavailable. It is then answered with 503 and Retry-After.</param>
    public static WebApplicationBuilder AddServiceDefaults(this WebApplicationBuilder builder, Func<Exception, bool> isOutage)
    {
        builder.Services.AddSingleton(new OutageTest(isOutage));
        builder.Logging.AddSimpleConsole(console =>
        {
            console.SingleLine = true;
            console.UseUtcTimestamp = true;
            console.TimestampFormat = "HH:mm:ss.fff ";
        });
        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning); // the gateway logs the requests
        builder.Logging.AddFilter("System.Net.Http.HttpClient", LogLevel.Warning);
        // It logs a stack trace for every failed check of a store. The code that uses the store logs the outage in one line.
        builder.Logging.AddFilter("Microsoft.Extensions.Diagnostics.HealthChecks", LogLevel.None);
        builder.Logging.AddFilter("Polly", LogLevel.None); // retries are counted in metrics; the callers log permanent failures
        builder.ConfigureOpenTelemetry();
        builder.Services.AddHealthChecks().AddCheck("self", () => HealthCheckResult.Healthy(), ["live"]);
        builder
            .Services.AddServiceDiscovery()
            .ConfigureHttpClientDefaults(http =>
            {
                http.AddResilienceHandler("reads", pipeline => pipeline.AddRetry(RetryReads()));
                http.AddServiceDiscovery();
            });
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddOptions<CorsSettings>().BindConfiguration(CorsSettings.Section);
        builder.Services.AddExceptionHandler<UnexpectedExceptions>();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = _shutdownWithin);
        builder.Services.AddGatewayHeaders();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = BodyBytes;
        });
        return builder;
    }

    /// <summary>Applies the gateway's forwarded headers and turns errors into problem details. Must come early in the pipeline.</summary>
    public static WebApplication UseServiceDefaults(this WebApplication app)
    {
        app.UseForwardedHeaders();
        app.UseExceptionHandler(static _ => { });
        app.UseStatusCodePages(context => BareStatus.WriteAsync(context.HttpContext));
        app.Use(Charsets.RefuseUnknownAsync);
        return app;
    }

    /// <summary>Maps <c>/alive</c> (the process) and <c>/ready</c> (its dependencies). Each service maps its own <c>/health</c>.</summary>
    public static WebApplication MapDefaultEndpoints(this WebApplication app)
    {
        app.MapHealthChecks("/alive", new HealthCheckOptions { Predicate = check => check.Tags.Contains("live") });
        app.MapHealthChecks("/ready", new HealthCheckOptions { ResponseWriter = WriteReportAsync });
        return app;
    }

    /// <summary>
    /// Retries only safe requests. The standard resilience handler would also repeat requests that can have had an effect. Its circuit
    /// breaker and timeouts throw their own exceptions, while callers recognize an outage by <see cref="HttpRequestException"/>.
    /// </summary>
    private static HttpRetryStrategyOptions RetryReads()
    {
        HttpRetryStrategyOptions retry = new() { MaxRetryAttempts = 2, Delay = TimeSpan.FromMilliseconds(200) };
        var isTransient = retry.ShouldHandle; // misses a reset right after the connect
        retry.ShouldHandle = attempt => attempt.Outcome.Exception is SocketException ? ValueTask.FromResult(true) : isTransient(attempt);
        retry.DisableForUnsafeHttpMethods();
        return retry;
    }

    private static Task WriteReportAsync(HttpContext context, HealthReport report)
    {
        context.Response.Headers.CacheControl = "no-store";
        return Results
            .Json(
                new
                {
                    status = report.Status == HealthStatus.Healthy ? "ok" : "unavailable",
                    checks = report.Entries.ToDictionary(entry => entry.Key, entry => entry.Value.Status.ToString().ToLowerInvariant()),
                },
                statusCode: report.Status == HealthStatus.Healthy ? 200 : 503
            )
            .ExecuteAsync(context);
    }
}
