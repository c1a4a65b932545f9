using AppHost.Tests.Kubernetes;
using FaultRun;
using FaultRun.Histories;

namespace AppHost.Tests.FaultRuns;

/// <summary>The run of docs/developing/faults.md.</summary>
[Trait("Category", "Faults")]
public sealed class FaultRunTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Clients_see_no_violation_while_pods_nodes_and_stores_fail()
    {
        var folder = Directory.CreateDirectory(Repository.PathOf("artifacts/faults")).FullName;
        await Cluster.RunAsync("cluster uninstall");
        await Cluster.InstallAsync("--values tests/FaultRun/values.yaml");
        foreach (var seed in (Environment.GetEnvironmentVariable("FAULT_SEEDS") ?? "1,2,3,4,5").Split(',').Select(int.Parse))
        {
            var path = Path.Combine(folder, $"{seed}.jsonl");
            await SeededRun.RecordAsync(seed, Repository.PathOf("scripts/cluster/cluster"), path);
            var history = History.Read(path);
            output.WriteLine($"Seed {seed}\n{Coverage.Describe(history)}");
            var violations = Checker.Check(history);
            Assert.True(violations.Count == 0, $"{path}\n{string.Join('\n', violations)}");
        }
    }
}
