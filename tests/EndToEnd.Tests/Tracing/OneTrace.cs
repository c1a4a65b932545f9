using EndToEnd.Tests.Live;

namespace EndToEnd.Tests.Tracing;

/// <summary>Tests that one trace follows an upload, or a broadcast, from the request to READY.</summary>
public sealed class OneTrace(Platform platform)
{
    private const double BroadcastSeconds = 8;

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task One_trace_runs_from_the_POST_through_outbox_broker_and_worker_to_READY()
    {
        var (trace, caller, parent) = NewTrace();
        using HttpRequestMessage request = new(HttpMethod.Post, "/upload") { Content = Platform.Form(await Library.ShortClipAsync()) };
        request.Headers.Add("traceparent", parent);
        using var answer = await platform.Http.SendAsync(request, Ct);
        Assert.Equal(201, (int)answer.StatusCode);
        await platform.EndsAsync(await Platform.VideoIdAsync(answer), "READY", _within);

        await CompleteAsync(
            trace,
            caller,
            ": POST /upload",
            ": processing.work relay",
            ": publish processing.work:task.runnable",
            ": process task.runnable",
            ": task plan",
            ": task audio",
            ": task chunk",
            ": task finalize",
            ": video.events relay",
            ": publish video.events:video.ready",
            "upload-api-1: process video.ready",
            "upload-api-2: process video.ready"
        );
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task One_trace_runs_from_the_order_of_a_broadcast_to_the_READY_of_its_recording()
    {
        var (trace, caller, parent) = NewTrace();
        using var owner = await Account.NewAsync(platform);
        owner.Http.DefaultRequestHeaders.Add("traceparent", parent);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        owner.Http.DefaultRequestHeaders.Remove("traceparent");
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        await stream.StatusAsync("READY", _within);
        await broadcaster.SentAsync(BroadcastSeconds);
        Assert.Equal((0, ""), await broadcaster.FinishAsync());
        await stream.RecordedAsync();

        await CompleteAsync(
            trace,
            caller,
            "live-api: POST /streams",
            "live-api: publish stream.events:stream.StreamProvisionRequested",
            ": publish video.events:live.wake",
            ": publish stream.events:stream.StreamLifecycleProgressed",
            ": publish video.events:video.uploaded",
            ": task plan",
            ": task finalize",
            "streaming-api-1: process video.ready"
        );
    }

    private static (string Trace, string Caller, string Header) NewTrace()
    {
        var trace = Convert.ToHexStringLower(Guid.NewGuid().ToByteArray());
        return (trace, trace[..16], $"00-{trace}-{trace[..16]}-01");
    }

    /// <summary>Waits until the trace has every station and the parent of every span.</summary>
    private async Task CompleteAsync(string trace, string caller, params string[] stations)
    {
        await Poll.UntilAsync(
            () =>
                string.Join(
                    "; ",
                    stations.Where(wanted =>
                        !Of(trace).Any(span => $"{span.Service}: {span.Name}".Contains(wanted, StringComparison.Ordinal))
                    )
                ),
            missing => missing == "",
            _within,
            "every station in the trace; missing are"
        );

        // A parent span arrives after its children, in its service's next batch.
        await Poll.UntilAsync(
            () => string.Join("; ", Orphans(Of(trace), caller)),
            orphans => orphans == "",
            _within,
            "the parent of every span; without it are"
        );
    }

    private static IEnumerable<Span> Orphans(List<Span> spans, string caller)
    {
        var ids = spans.Select(span => span.Id).Append(caller).ToHashSet(StringComparer.Ordinal);
        return spans.Where(span => !ids.Contains(span.Parent));
    }

    private List<Span> Of(string trace) => [.. platform.Traces.Spans.Where(span => span.Trace == trace)];
}
