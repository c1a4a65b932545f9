using System.Text.Json;
using Lifecycle.Store.Workers;

namespace Lifecycle.Tests.Monitoring;

public sealed class WorkerFaultTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Reason = "A worker accepts no work: it cannot run ffmpeg.";

    [Theory]
    [InlineData(0, 60, "degraded", "degraded", Reason)]
    [InlineData(1, 60, "ok", "degraded", Reason)]
    [InlineData(1, -1, "ok", "ok", null)]
    public async Task The_platform_s_health_says_why_a_worker_accepts_no_work(
        int healthy,
        int seenInMinutes,
        string status,
        string state,
        string? reason
    )
    {
        var store = shared.Store;
        await store.Get<WorkerRegistry>().RecordFaultAsync("it cannot run ffmpeg", Ct);
        await store.ExecuteAsync("update worker_faults set last_seen = now() + $1", TimeSpan.FromMinutes(seenInMinutes));
        await store.ExecuteAsync("delete from workers");
        await store.ExecuteAsync(
            """
            insert into workers (id, instance, slots, last_seen)
            select 'worker-' || n, gen_random_uuid(), 1, now() + interval '1 hour' from generate_series(1, $1) n
            """,
            healthy
        );
        await using var host = await ApiHost.StartAsync(store);

        using var response = await Poll.UntilAsync(
            () => host.Http.GetAsync("/health", Ct),
            response => response.IsSuccessStatusCode,
            TimeSpan.FromSeconds(30),
            "the first check"
        );

        var body = JsonElement.Parse(await response.Content.ReadAsStringAsync(Ct));
        var workers = body.GetProperty("services")
            .EnumerateArray()
            .Single(part => part.GetProperty("name").ValueEquals("processing-worker"));
        Assert.Equal((status, state), (body.GetProperty("status").GetString(), workers.GetProperty("state").GetString()));
        Assert.Equal(reason, workers.TryGetProperty("reason", out var found) ? found.GetString() : null);
    }
}
