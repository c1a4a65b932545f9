using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using OpenTelemetry;
using OpenTelemetry.Trace;

namespace Lifecycle.Tests.Monitoring;

/// <summary>Traces that Upload.Api exports to an OTLP endpoint: requests with all their consequences, but no idle polling.</summary>
[CollectionDefinition(DisableParallelization = true)] // another test's ActivityListener would have every span of the process recorded
[Collection(typeof(TelemetryTests))]
public sealed class TelemetryTests(Servers servers) : IAsyncLifetime
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    private readonly ConcurrentQueue<Activity> _exported = new();
    private TestStore _store = null!;
    private ApiHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _store = await servers.CreateStoreAsync(Ct);
        // Nothing listens at this endpoint. The test reads the spans with its own exporter.
        _host = await ApiHost.StartAsync(_store, ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1"));
        _host.Get<TracerProvider>().AddProcessor(new SimpleActivityExportProcessor(new Exporter(_exported)));
    }

    public async ValueTask DisposeAsync()
    {
        await _host.DisposeAsync();
        await _store.DisposeAsync();
    }

    [Fact]
    public async Task An_upload_is_one_trace_from_the_request_through_database_store_and_outbox_to_the_broker()
    {
        var trace = ActivityTraceId.CreateRandom();
        using MultipartFormDataContent form = new() { { new StringContent("not quite a video"), "file", "a.mp4" } };
        await SendAsync(HttpMethod.Post, "/upload", trace, form);
        string[] expected =
        [
            "Server POST /upload",
            "Client PUT",
            "Internal processing.work relay",
            "Producer publish processing.work:task.runnable",
        ];
        await Poll.UntilAsync(
            () => string.Join("; ", expected.Except(NamesOf(trace))),
            missing => missing == "",
            _within,
            "every station of the upload in its trace; missing are"
        );
        Assert.Contains(_exported, span => span.TraceId == trace && span.Source.Name == "Npgsql");
    }

    [Fact]
    public async Task Polling_and_health_probes_make_no_traces()
    {
        Assert.Equal(1, await _store.ScalarAsync<int>("select 1"));
        var (probe, request) = (ActivityTraceId.CreateRandom(), ActivityTraceId.CreateRandom());
        await SendAsync(HttpMethod.Get, "/ready", probe);
        await SendAsync(HttpMethod.Get, "/api/v1/unknown", request);
        await Poll.UntilAsync(() => NamesOf(request).Contains("Server GET"), _within, "the span of the request behind the probe");
        Assert.Equal(["Client GET"], NamesOf(probe)); // sent by this test
        Assert.DoesNotContain(_exported, span => span is { Kind: ActivityKind.Client, ParentId: null });
    }

    [Fact]
    public void Stores_are_checked_under_their_connections_names() =>
        Assert.Equal(
            ["self", "storage", "videodb"],
            _host
                .Get<Microsoft.Extensions.Options.IOptions<HealthCheckServiceOptions>>()
                .Value.Registrations.Select(check => check.Name)
                .Order(StringComparer.Ordinal)
        );

    private IEnumerable<string> NamesOf(ActivityTraceId trace) =>
        _exported.Where(span => span.TraceId == trace).Select(span => $"{span.Kind} {span.DisplayName}");

    private async Task SendAsync(HttpMethod method, string path, ActivityTraceId trace, HttpContent? content = null)
    {
        using Activity caller = new("caller") { ActivityTraceFlags = ActivityTraceFlags.Recorded };
        caller.SetParentId(trace, ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded).Start();
        using HttpRequestMessage request = new(method, path) { Content = content };
        using var answer = await _host.Http.SendAsync(request, Ct);
    }

    private sealed class Exporter(ConcurrentQueue<Activity> exported) : BaseExporter<Activity>
    {
        public override ExportResult Export(in Batch<Activity> batch)
        {
            foreach (var span in batch)
            {
                exported.Enqueue(span);
            }

            return ExportResult.Success;
        }
    }
}
