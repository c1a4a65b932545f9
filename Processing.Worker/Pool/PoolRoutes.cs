using System.Text.Json.Serialization;
using Lifecycle.Store.Workers;
using VideoPlatform.ServiceDefaults;

namespace Processing.Worker.Pool;

/// <param name="Queued">Tasks that can be claimed now or later.</param>
public sealed record PoolBody(long Queued, IReadOnlyList<WorkerView> Workers);

/// <param name="Status">ok, or degraded with a reason. Both are a 200, because a restart would not help.</param>
/// <param name="Draining">Present until a drained worker has finished its work. A terminating pod waits for that.</param>
public sealed record LivenessBody(
    string Status,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Draining = false
);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(PoolBody))]
[JsonSerializable(typeof(LivenessBody))]
internal sealed partial class PoolJson : JsonSerializerContext;

/// <summary>
/// Maps <c>GET /workers</c>, with which any worker shows the whole pool, and <c>GET /health</c>, which checks only this process (the
/// External API contract).
/// </summary>
public static class PoolRoutes
{
    public static void MapPool(this IEndpointRouteBuilder routes)
    {
        string[] reads = [HttpMethods.Get, HttpMethods.Head];
        routes.MapMethods("/health", reads, (WorkerFitness fitness, DrainSignal drain) =>
            PlainJson.Answer(
                fitness.Fault is { IsDefect: true } fault
                    ? new("degraded", $"This worker accepts no work: {fault.Reason}.")
                    : new LivenessBody("ok", Draining: drain.IsDraining),
                PoolJson.Default.LivenessBody
            )
        );
        routes.MapMethods(
            "/workers",
            reads,
            async (TaskQueue queue, WorkerRegistry registry, HttpResponse response, CancellationToken ct) =>
            {
                response.Headers.CacheControl = "no-store";
                return PlainJson.Answer(new PoolBody(await queue.DepthAsync(ct), await registry.ListAsync(ct)), PoolJson.Default.PoolBody);
            }
        );
    }
}
