using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Reflection;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// Exports traces, metrics and logs over OTLP if <c>OTEL_EXPORTER_OTLP_ENDPOINT</c> is set, and metrics to Prometheus if
/// <c>Metrics:Port</c> is. What is not exported is not recorded.
/// </summary>
public static class OpenTelemetryDefaults
{
    /// <summary>Health checks and scrapes, which are frequent and not traced.</summary>
    private static readonly string[] _quietPaths = ["/alive", "/ready", "/health", "/metrics"];

    private static readonly string _version = typeof(OpenTelemetryDefaults)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
        .InformationalVersion;

    /// <summary>Registers the sources and meters of the platform, the framework, the HTTP client and the runtime.</summary>
    public static WebApplicationBuilder ConfigureOpenTelemetry(this WebApplicationBuilder builder)
    {
        builder.Services.AddValidatedOptions<MetricsOptions>(MetricsOptions.Section);
        if (builder.ExportsMetrics())
        {
            builder.RecordMetrics();
        }

        if (!builder.ExportsTelemetry())
        {
            return builder;
        }

        builder.Logging.AddOpenTelemetry(logs => logs.IncludeFormattedMessage = logs.IncludeScopes = true);
        builder
            .Services.AddOpenTelemetry()
            .WithTracing(traces =>
                traces
                    .AddSource("VideoPlatform.*", "RabbitMQ.Client.Publisher")
                    .AddAspNetCoreInstrumentation(requests =>
                    {
                        requests.Filter = context => !_quietPaths.Contains(context.Request.Path.Value, StringComparer.Ordinal);
                        requests.EnrichWithHttpResponse = DropRefusal;
                    })
                    .AddHttpClientInstrumentation()
                    .AddProcessor<NoPolling>()
            )
            .UseOtlpExporter();
        return builder;
    }

    private static void RecordMetrics(this WebApplicationBuilder builder)
    {
        var state = builder.Configuration["STATE_DIRECTORY"];
        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddAttributes([new("service.version", _version)]))
            .WithMetrics(metrics =>
                metrics
                    .AddMeter("VideoPlatform.*", "Polly")
                    .AddAspNetCoreInstrumentation()
                    .AddHttpClientInstrumentation()
                    .AddRuntimeInstrumentation()
                    .AddInstrumentation(services => new DiskMeter(
                        services.GetRequiredService<IMeterFactory>(),
                        [Path.GetTempPath(), state, .. services.GetOptions<MetricsOptions>().Folders]
                    ))
            );
        if (builder.IsScraped())
        {
            telemetry.WithMetrics(metrics => metrics.AddPrometheusExporter());
            builder.Services.AddHostedService<MetricsListener>();
        }
    }

    internal static bool ExportsMetrics(this WebApplicationBuilder builder) => builder.ExportsTelemetry() || builder.IsScraped();

    private static bool IsScraped(this WebApplicationBuilder builder) => !string.IsNullOrEmpty(builder.Configuration["Metrics:Port"]);

    /// <summary>
    /// Drops the traces of 429 responses, so that a flood of requests causes no flood of spans. Metrics still count them.
    /// </summary>
    private static void DropRefusal(Activity request, HttpResponse response)
    {
        if (response.StatusCode == Status429TooManyRequests)
        {
            request.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
        }
    }

    internal static bool ExportsTelemetry(this WebApplicationBuilder builder) =>
        !string.IsNullOrEmpty(builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"]);

    /// <summary>
    /// Drops client spans that belong to no request, message or task. They come from the platform's own polling: thousands of traces in a
    /// few minutes. The spans that these calls cause in other services are dropped too, because their parent is not recorded.
    /// </summary>
    private sealed class NoPolling : BaseProcessor<Activity>
    {
        public override void OnStart(Activity data)
        {
            if (data is { Kind: ActivityKind.Client, ParentId: null })
            {
                data.IsAllDataRequested = false;
                data.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
            }
        }
    }
}
