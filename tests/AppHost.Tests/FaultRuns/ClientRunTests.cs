using AppHost.Tests.Kubernetes;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using FaultRun;
using FaultRun.Histories;
using Lifecycle.Store.Objects;

namespace AppHost.Tests.FaultRuns;

/// <summary>Shows without a cluster that the fault run's clients and settings still fit the platform.</summary>
[Trait("Category", "Long")]
public sealed class ClientRunTests
{
    private static readonly string[] _values = ["scripts/cluster/values.yaml", "tests/FaultRun/values.yaml"];

    [Fact]
    public async Task Without_faults_a_round_of_each_client_breaks_no_rule()
    {
        await using var run = await AppHostRun.CreateAsync(["--Minimal=true", "--Replicas:streaming-api=2"], ApplySettings, Ct);
        await run.StartAsync(Ct);
        await using var store = await TestStore.CreateAsync(
            await run.ConnectionStringAsync("videodb", Ct),
            await run.ConnectionStringAsync("messaging", Ct),
            await run.ConnectionStringAsync("storage", Ct),
            Ct
        );
        Target target = new(
            run.Application.GetEndpoint("gateway", "http"),
            $"{new Uri(run.Application.GetEndpoint("ingest", "rtmp"), "/live")}",
            "127.0.0.1",
            async () => await store.Get<ObjectStore>().ListAsync("", Ct).Select(each => each.Key).ToListAsync(Ct)
        );
        var path = Path.Combine(Directory.CreateDirectory(Repository.PathOf("artifacts/faults")).FullName, "none.jsonl");
        using History history = new(path);
        using ClientRun clients = new(target, history);

        await clients.RunAsync(1, () => Poll.UntilAsync(IsOnAir, Timely.Within(120), "a broadcast"));

        var entries = history.Snapshot();
        var violations = Checker.Check(entries).Where(violation => violation.Rule != "coverage").ToList();
        Assert.True(violations.Count == 0, $"{path}\n{string.Join('\n', violations)}");
        Assert.Equal(Enum.GetValues<Protocol>(), entries.OfType<Acknowledged>().Select(each => each.Protocol).Distinct().Order());
        Assert.Equal(Enum.GetValues<EditKind>(), entries.OfType<Edited>().Select(each => each.Kind).Distinct().Order());
        Assert.Equal(Enum.GetValues<ShareKind>(), entries.OfType<AccessGiven>().Select(each => each.Kind).Distinct().Order());

        bool IsOnAir() => history.Snapshot().OfType<LiveSegmentSeen>().Any();
    }

    private static void ApplySettings(IDistributedApplicationTestingBuilder builder)
    {
        var settings = _values.SelectMany(file => RenderedChart.Parse(File.ReadAllText(Repository.PathOf(file)))!["settings"]!.AsObject());
        foreach (
            var (name, value) in settings.Concat([
                new("Accounts__AdminEmail", Target.Admin.Email),
                new("Accounts__AdminPassword", Target.Admin.Password),
            ])
        )
        {
            foreach (var service in builder.Resources.OfType<ProjectResource>())
            {
                builder.CreateResourceBuilder(service).WithEnvironment(name, value!.ToString());
            }
        }
    }
}
