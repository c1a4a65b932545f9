using AppHost.Tests.Proxies;
using static AppHost.Tests.Kubernetes.RenderedChart;

namespace AppHost.Tests.Kubernetes;

/// <summary>Lints and renders the chart, without a cluster.</summary>
[Trait("Category", "Helm")]
public sealed class ChartTests
{
    [Theory]
    [InlineData("")]
    [InlineData("--values scripts/cluster/values.yaml")]
    [InlineData("--values scripts/cluster/values.yaml --values tests/FaultRun/values.yaml")]
    [InlineData(AllOptions)]
    public async Task It_passes_lint(string options) =>
        Assert.Contains("0 chart(s) failed", await ShellAsync($"helm lint --strict {Folder} {options}"), StringComparison.Ordinal);

    [Theory]
    [InlineData("video --set services.web.replica=3", "'replica' not allowed")]
    [InlineData("video --set publicUrl=video.example.com", "/publicUrl")]
    [InlineData("video --set ingress.enabled=true", "Set publicUrl")]
    [InlineData("video --set httpRoute.enabled=true,publicUrl=https://video.example.com", "Set httpRoute.parentRefs")]
    [InlineData("video --set secrets.POSTGRES_SERVER=Host=db", "Set secrets.POSTGRES_ACCOUNT")]
    [InlineData("video --set secrets.POSTGRES_ACCOUNT=a,secrets.POSTGRES_SERVER='Host=db;Password=a'", "Every service receives")]
    [InlineData("video --set existingSecret=ours,secrets.WEB_SECRET=a", "Both secrets and existingSecret")]
    [InlineData("video.example", "part of host names")]
    public async Task Wrong_values_are_explained(string options, string reason) =>
        Assert.Contains(reason, await ShellAsync($"! helm template {options} {Folder} 2>&1"), StringComparison.Ordinal);

    [Fact]
    public async Task A_route_of_the_Gateway_API_leads_to_the_gateway_without_a_timeout()
    {
        var chart = await RenderAsync(
            "--set 'httpRoute.enabled=true,httpRoute.parentRefs[0].name=public,publicUrl=https://video.example.com'"
        );
        var rule = chart.Find("HTTPRoute", "video")["spec"]!["rules"]![0]!;
        var service = chart.Find("Service", $"{rule["backendRefs"]![0]!["name"]}");
        Assert.Equal($"{service["spec"]!["ports"]![0]!["port"]} 0s", $"{rule["backendRefs"]![0]!["port"]} {rule["timeouts"]!["request"]}");
        Assert.Contains("Gateway__TrustedProxies", chart.EnvironmentOf("gateway"));
    }

    [Fact]
    public async Task Every_pod_is_restricted_and_bounded_and_every_server_has_probes()
    {
        var chart = await RenderAsync(AllOptions);
        Assert.Contains("backup", chart.Pods);
        Assert.All(chart.Pods.Keys, component =>
        {
            var (pod, container) = (chart.Pods[component]["spec"]!, chart.ContainerOf(component));
            Assert.Equal("true", $"{pod["securityContext"]!["runAsNonRoot"]}");
            Assert.Equal("RuntimeDefault", $"{pod["securityContext"]!["seccompProfile"]!["type"]}");
            Assert.Equal(
                """{"allowPrivilegeEscalation":"false","readOnlyRootFilesystem":"true","capabilities":{"drop":["ALL"]}}""",
                container["securityContext"]!.ToJsonString()
            );
            Assert.NotNull(container["resources"]!["requests"]!["cpu"]);
            Assert.NotNull(container["resources"]!["limits"]!["memory"]);
            var probes = container.AsObject().Count(field => field.Key.EndsWith("Probe", StringComparison.Ordinal));
            Assert.Equal(container["ports"] is null ? 0 : 3, probes);
        });
    }

    [Fact]
    public async Task Options_reach_the_components_that_they_name()
    {
        var chart = await RenderAsync(AllOptions);
        Assert.Equal("10737418240", chart.EnvironmentOf("upload-api")["Uploads__MaxBytes"]);
        Assert.Equal(["upload-api"], chart.Pods.Keys.Where(each => chart.EnvironmentOf(each).ContainsValue("<MAIL_PASSWORD>")));
        Assert.Equal(
            ["processing-worker"],
            chart.Pods.Keys.Where(each => $"{chart.Pods[each]["spec"]!["nodeSelector"]!["pool"]}" != "general")
        );
        Assert.Equal("0", $"{chart.Find("Deployment", "video-smart-client")["spec"]!["replicas"]}");
        Assert.Null(chart.Find("Deployment", "video-processing-worker")["spec"]!["replicas"]); // the autoscaler's
        Assert.Equal("video.example.com", $"{chart.Find("Ingress", "video")["spec"]!["rules"]![0]!["host"]}");
        Assert.Contains("Gateway__TrustedProxies", chart.EnvironmentOf("gateway"));
        Assert.Equal(
            ["1935", "1936", "8189", "8890"],
            chart
                .Objects.Where(each => $"{each["spec"]?["type"]}" == "LoadBalancer")
                .SelectMany(service => service["spec"]!["ports"]!.AsArray().Select(port => $"{port!["port"]}"))
                .Order(StringComparer.Ordinal)
        );
        Assert.Equal(["ingest"], chart.Pods.Keys.Where(each => $"{chart.Pods[each]}".Contains("secretName", StringComparison.Ordinal)));
        Assert.DoesNotContain("Uploads__MaxBytes", chart.EnvironmentOf("mediamtx"));
        var rules = Parse(await File.ReadAllTextAsync(Repository.PathOf("deploy/alerts/rules.yaml"), Ct));
        Assert.True($"{rules}" == $"{chart.Find("PrometheusRule", "video")["spec"]}", $"Run: cp deploy/alerts/rules.yaml {Folder}/files");
    }

    [Fact]
    public async Task A_terminating_gateway_closes_its_connections_while_it_lingers()
    {
        var hook = (await RenderAsync()).ContainerOf("gateway")["lifecycle"]!["preStop"]!;
        Assert.Equal($"touch /tmp/{ImageGateway.StoppingFile}; sleep 10", $"{hook["exec"]!["command"]![2]}");
    }

    [Fact]
    public async Task A_changed_secret_replaces_only_the_pods_that_use_it()
    {
        var (before, after) = (await RenderAsync(), await RenderAsync("--set secrets.WEB_SECRET=another"));
        Assert.Equal(["web"], before.Pods.Keys.Where(each => $"{before.Pods[each]}" != $"{after.Pods[each]}"));
    }

    [Theory]
    [InlineData("--set=secrets.{POSTGRES_SERVER,POSTGRES_ACCOUNT,MESSAGING_CONNECTION,STORAGE_CONNECTION}=ours", 1)]
    [InlineData("--set=stores.{postgres,messaging,minio}.external=true --set existingSecret=ours", 0)]
    public async Task Connection_strings_replace_the_bundled_stores(string options, int secrets)
    {
        var chart = await RenderAsync(options);
        Assert.DoesNotMatch("StatefulSet|video-(postgres|messaging|minio|storage|mediamtx)", string.Concat(chart.Objects));
        Assert.Equal(secrets, chart.Objects.Count(each => $"{each["kind"]}" == "Secret"));
        var service = chart.EnvironmentOf("live-api");
        Assert.StartsWith("<POSTGRES_SERVER>;Username=live_api;", service["ConnectionStrings__videodb"], StringComparison.Ordinal);
        Assert.Equal("<MESSAGING_CONNECTION>", service["ConnectionStrings__messaging"]);
        Assert.Equal("<STORAGE_CONNECTION>", service["ConnectionStrings__storage"]);
        Assert.Equal(["migrations", "preflight"], chart.Pods.Keys.Where(each => chart.EnvironmentOf(each).ContainsKey("POSTGRES_ACCOUNT")));
    }
}
