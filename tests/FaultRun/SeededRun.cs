using FaultRun.Faults;

namespace FaultRun;

/// <summary>Runs the clients on the test cluster during one seed's faults.</summary>
public static class SeededRun
{
    /// <summary>Writes the history of a run. The platform must be installed with this project's values.yaml.</summary>
    public static async Task RecordAsync(int seed, string clusterScript, string historyPath)
    {
        await TestCluster.RequireAsync();
        TestCluster cluster = new(clusterScript);
        using History history = new(historyPath);
        using PodWatch pods = new();
        await pods.ReadyAsync();
        using ClientRun clients = new(
            new(TestCluster.Gateway, TestCluster.Ingest, TestCluster.OwnAddress, cluster.ListBucketAsync),
            history
        );
        await clients.RunAsync(seed, async () =>
        {
            await Wait.SecondsAsync(2);
            var only = Environment.GetEnvironmentVariable("FAULT_KIND");
            await new Injector(cluster, pods, history).RunAsync(Schedule.Of(seed).Where(fault => only is null || $"{fault.Kind}" == only));
            await history.AttemptAsync("recovery", pods.ReadyAsync);
        });
    }
}
