using System.Diagnostics;
using Aspire.Hosting.ApplicationModel;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Testing;
using VideoPlatform.Data;

namespace Bench;

/// <summary>
/// Compares a platform with a million videos, three million tasks and ten million rows of history to one with a hundred videos, which is
/// just enough to fill a page. Both run all the time, and each operation alternates between them.
/// </summary>
internal static class LargeBench
{
    private const string Replica = "upload-api-1";

    /// <summary>Printed, but not part of the ratio: it has 40 times as many matches on the large platform.</summary>
    private const string RareWord = "videos?q=zebra";

    private static readonly string[] _lists =
    [
        "videos",
        "videos?sort=title",
        "videos?q=holiday",
        RareWord,
        "videos?status=failed",
        "jobs",
        "jobs?status=failed",
        "dlq",
    ];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var large = await PrepareAsync(session, session.Quick ? 20_000 : 1_000_000, ct);
        var small = await PrepareAsync(session, 100, ct);
        List<double> ratios = [];
        Session.Print("median                            small ms   large ms    ratio");
        foreach (var list in _lists)
        {
            await CompareAsync(list, 100, side => side.GetAsync($"/api/v1/{list}", ct));
        }

        await CompareAsync("claim without a task", 100, side => side.ClaimAsync(ct));
        await CompareAsync("task recovery", 100, side => side.Get<StalledWorkRecovery>().PassAsync(ct));
        await CompareAsync("object cleanup", 100, side => side.Get<ObjectCleanup>().PassAsync(ct));
        await CompareAsync("check of edge copies", 10, side => side.Get<EdgeCopies>().ReconcileAsync(100, 50, ct));
        await CompareAsync("check for private chunks", 10, side => side.Get<ChunkUploads>().WithdrawPrivateAsync(50, ct));
        await CompareAsync("check for removable chunks", 10, side => side.Get<ChunkUploads>().ListRemovableAsync(50, ct));
        await CompareAsync("upload, claim, cancel", 40, side => side.WorkAsync(ct));
        await CompareAsync("migrations, none pending", 3, side =>
            side.Platform.RestartAsync("migrations", KnownResourceStates.Finished, ct)
        );
        await CompareAsync("restart of Upload.Api", 3, side => side.RestartAsync(ct));
        return ratios.Max();

        async Task CompareAsync(string name, int pairs, Func<Side, Task> operation)
        {
            Dictionary<Side, List<double>> times = new() { [small] = [], [large] = [] };
            for (var pair = 0; pair < pairs; pair++)
            {
                foreach (var side in Session.InTurn(pair, times.Keys))
                {
                    var started = Stopwatch.GetTimestamp();
                    await operation(side);
                    times[side].Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
                }
            }

            var (few, many) = (new Figures(times[small]).Median, new Figures(times[large]).Median);
            Session.Print($"  {name, -30} {few, 9:0.0} {many, 10:0.0} {many / few, 8:0.00}");
            ratios.Add(name == RareWord ? 0 : many / few);
        }
    }

    private static async Task<Side> PrepareAsync(Session session, int videos, CancellationToken ct)
    {
        var platform = await session.StartAsync(new(UploadSettings: PlatformOptions.Unlimited, ApiReplicas: 1), ct);
        await platform.StopWorkersAsync(ct);
        var account = await platform.AccountAsync(ct);
        await platform.AccountAsync(ct);
        var started = Stopwatch.GetTimestamp();
        NpgsqlConnectionStringBuilder patient = new(await platform.ConnectionStringAsync("videodb", ct)) { CommandTimeout = 0 };
        await using var database = NpgsqlDataSource.Create(patient);
        await database.ExecuteAsync(FinishedVideos.Sql(videos, historyRows: 10), [], ct);
        await database.ExecuteAsync("vacuum analyze", [], ct);
        await database.ExecuteAsync("checkpoint", [], ct);
        Session.Print($"{videos} videos added in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");
        return new(platform, await platform.JoinAsync(ct), account);
    }

    private sealed record Side(Platform Platform, IServiceProvider Services, Account Account)
    {
        public T Get<T>()
            where T : notnull => Services.GetRequiredService<T>();

        public async Task GetAsync(string path, CancellationToken ct)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, new Uri(Platform.Endpoint(Replica), path));
            request.Headers.Authorization = new("Bearer", Account.Token);
            using var answer = await Platform.Http.SendAsync(request, ct);
            answer.EnsureSuccessStatusCode();
        }

        public Task<ClaimResult> ClaimAsync(CancellationToken ct) => Get<TaskQueue>().ClaimAsync("bench", new(1, 1, MaxJobs: 1000), ct);

        public async Task WorkAsync(CancellationToken ct)
        {
            await StatusBench.UploadedAsync(Services, ct);
            await Get<JobStore>().MoveAsync((await ClaimAsync(ct)).Task!.JobId, JobTrigger.Cancelled, ct);
        }

        public async Task RestartAsync(CancellationToken ct)
        {
            await Platform.RestartAsync(Replica, KnownResourceStates.Running, ct);
            while (true)
            {
                try
                {
                    await GetAsync("/ready", ct);
                    return;
                }
                catch (HttpRequestException)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ct);
                }
            }
        }
    }
}
