using System.Net;
using System.Text.RegularExpressions;
using VideoPlatform.Management.Monitoring;

namespace Lifecycle.Tests.Monitoring;

public sealed partial class PrometheusTests(Servers servers)
{
    private static readonly string _folder = Repository.PathOf("deploy/alerts");
    private static readonly string _rules = File.ReadAllText(Path.Combine(_folder, "rules.yaml"));

    [Fact]
    [Trait("Category", "Thorough")] // only distributions package promtool, and installing from them needs root
    public async Task Each_alert_passes_its_test_in_promtool_and_has_an_entry_in_the_runbook()
    {
        var alerts = AlertName().Matches(_rules).Select(match => match.Value).ToList();
        var check = await Scripts.RunAsync(_folder, "promtool", ["check", "config", "prometheus.yaml"]);
        Assert.Contains($" {alerts.Count} rules found", check, StringComparison.Ordinal);
        await Scripts.RunAsync(_folder, "promtool", ["test", "rules", "rules.test.yaml"]);

        var tests = await File.ReadAllTextAsync(Path.Combine(_folder, "rules.test.yaml"), Ct);
        var runbook = await File.ReadAllLinesAsync(Repository.PathOf("docs/administering/runbook.md"), Ct);
        foreach (var alert in alerts)
        {
            Assert.Contains($"runbook: docs/administering/runbook.md#{alert.ToLowerInvariant()}\n", tests, StringComparison.Ordinal);
            Assert.Contains($"### {alert}", runbook);
        }
    }

    /// <summary>In a process of its own, because an exporter reads the meters of all hosts in its process.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Every_metric_of_the_rules_is_exported_at_the_metrics_port_alone()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var (port, metricsPort) = (FreePorts.Tcp(), FreePorts.Tcp());
        await using ProductProcess service = new(
            Repository.ProgramOf("Upload.Api"),
            [
                .. store.SettingsOf("upload_api").Select(setting => $"--{setting.Name}={setting.Value}"),
                $"--urls=http://127.0.0.1:{port}",
                $"--Accounts:Secret={ApiHost.Secret}",
                $"--Metrics:Port={metricsPort}",
                "--Metrics:Address=127.0.0.1",
                "--Metrics:Folders:0=/no/such/folder",
                "--monitoring:metricsInterval=1",
            ]
        );
        await Poll.UntilAsync(
            () => service.Output,
            text => text.Contains("Now listening", StringComparison.Ordinal),
            Timely.Within(60),
            "the start"
        );
        using var client = LocalClient.Create(new($"http://127.0.0.1:{metricsPort}"));
        var used = MetricName().Matches(_rules).Select(match => match.Value).ToList();
        used.RemoveAll(name => name.Contains("_spool_", StringComparison.Ordinal)); // SpoolTests finds them at the ingest
        Assert.NotEmpty(used);

        await Poll.UntilAsync(MissingAsync, missing => missing.Length == 0, Timely.Within(30), "all metrics");

        client.DefaultRequestHeaders.Host = $"127.0.0.1:{metricsPort}";
        using var atService = await client.GetAsync($"http://127.0.0.1:{port}/metrics", Ct);
        using var atListener = await client.GetAsync("/api/v1/public/videos", Ct);
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NotFound), (atService.StatusCode, atListener.StatusCode));

        await store.ExecuteAsync("drop table backup_status");
        await Poll.UntilAsync(
            MissingAsync,
            missing => missing.Contains("queue_age", StringComparison.Ordinal),
            Timely.Within(30),
            "no old values"
        );

        async Task<string> MissingAsync() =>
            string.Join(
                ' ',
                used.Except((await client.GetStringAsync("/metrics", Ct)).Split('\n').Select(line => line.Split('{', ' ')[0]))
            );
    }

    [Fact]
    public async Task The_backlog_has_what_is_overdue_and_not_what_is_paused_or_progressing()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        BacklogReader reader = new(store.Database);
        Assert.Equal((0, 0, 0, 0), await AfterAsync("select"));
        await store.UploadedAsync();

        Assert.Equal((0, 0, 0, 0), await AfterAsync("update tasks set run_after = now() + interval '2 hours'"));
        Assert.Equal((2, 0, 0, 0), await AfterAsync("update tasks set run_after = now() - interval '2 hours'"));
        Assert.Equal((2, 1, 0, 0), await AfterAsync("update videos set updated_at = now() - interval '2 hours'"));
        Assert.Equal((0, 0, 0, 0), await AfterAsync("update jobs set state = 'paused'"));
        Assert.Equal((2, 1, 0, 0), await AfterAsync("update jobs set state = 'queued'"));
        Assert.Equal((0, 0, 0, 0), await AfterAsync("update tasks set state = 'done', finished_at = now()"));
        Assert.Equal((0, 0, 3, 0), await AfterAsync("update outbox set created_at = now() - interval '3 hours'"));
        Assert.Equal((0, 0, 3, 5), await AfterAsync("update backup_status set created_at = now() - interval '5 hours'"));
        Assert.Equal((0, 0, 3, 4), await AfterAsync("update backup_status set succeeded_at = now() - interval '4 hours'"));

        async Task<(int Queue, int Stuck, int Outbox, int Backup)> AfterAsync(string change)
        {
            await store.ExecuteAsync(change);
            var backlog = (await reader.ReadAsync(Ct))!;
            return (backlog.QueueAge.Hours, (int)backlog.StuckVideos, backlog.OutboxAge.Hours, backlog.BackupAge.Hours);
        }
    }

    [GeneratedRegex(@"(?<=- alert: )\w+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex AlertName();

    [GeneratedRegex(@"(?<=expr: .*)\b[a-z]+_\w+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex MetricName();
}
