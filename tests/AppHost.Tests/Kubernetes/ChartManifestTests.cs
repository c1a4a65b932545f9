using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace AppHost.Tests.Kubernetes;

/// <summary>Compares the chart with the AppHost's manifest, which <see cref="ManifestTests"/> keeps current.</summary>
[Trait("Category", "Helm")]
public sealed class ChartManifestTests
{
    /// <summary>Aspire repeats the parts of each reference in variables that no service reads.</summary>
    private const string Unread = "^((VIDEODB|STORAGEDB|MESSAGING)_[A-Z]+|STORAGE_METADATA_HTTP)$";

    private static readonly string[] _onlyInPods = ["HOME", "Metrics__Port", "Ingest__AdvertisedHost"];

    /// <summary>The parameters that are values of the chart, with their defaults. All others are keys of its Secret.</summary>
    private static readonly Dictionary<string, string> _values = new(StringComparer.Ordinal)
    {
        ["admin-email"] = "admin@localhost",
        ["gateway-networks"] = "10.0.0.0/8,100.64.0.0/10,172.16.0.0/12,192.168.0.0/16,fc00::/7",
        ["ingest-url"] = "rtmp://localhost:1935/live",
        ["mediamtx-host"] = "push.example.com",
        ["public-url"] = "http://localhost:8080",
        ["registration"] = "invite",
    };

    private readonly JsonNode _manifest = JsonNode.Parse(File.ReadAllText(Repository.PathOf("tests/AppHost.Tests/aspire-manifest.json")))!;

    [Fact]
    public async Task The_chart_runs_the_containers_of_the_manifest_with_their_images_variables_ports_and_volumes()
    {
        var chart = await RenderedChart.RenderAsync(
            "--set chunkStore.enabled=true,mediamtx.host=push.example.com,services.ingest.volume.size=20Gi"
        );
        var compose = RenderedChart.Parse(new ComposeFile(_manifest).Render())!["services"]!.AsObject(); // it names the built images
        var components = compose.ToLookup(service => Replace(service.Key, @"-\d$", ""), service => service.Key, StringComparer.Ordinal);
        Assert.Equivalent(components.Select(names => names.Key).Append("preflight"), chart.Pods.Keys, strict: true);
        Assert.Equal($"{components["storage-node"].Count()}", $"{chart.Find("StatefulSet", "video-storage-node")["spec"]!["replicas"]}");
        Assert.All(components, names =>
        {
            var (resource, container) = (_manifest["resources"]![names.First()]!, chart.ContainerOf(names.Key));
            Assert.Equal(Replace($"{compose[names.First()]!["image"]}", @"\$\{\w+:-|\}", ""), $"{container["image"]}");
            Assert.Equal($"{resource["args"]}", $"{container["args"]}");
            AssertSameVariables(resource["env"]!.AsObject(), chart.EnvironmentOf(names.Key));
            foreach (var (_, binding) in (resource["bindings"]?.AsObject() ?? []).Where(binding => binding.Key != "management"))
            {
                Assert.Contains($"{binding!["targetPort"]}", container["ports"]!.AsArray().Select(port => $"{port!["containerPort"]}"));
            }

            foreach (var volume in resource["volumes"]?.AsArray() ?? [])
            {
                var data = Assert.Single(container["volumeMounts"]!.AsArray(), mount => $"{mount!["name"]}" == "data")!;
                Assert.Equal($"{volume!["target"]}", Replace($"{data["mountPath"]}", "/mnesia$", ""));
            }
        });
    }

    private static string Replace(string text, string pattern, string by) =>
        Regex.Replace(text, pattern, by, RegexOptions.None, TimeSpan.FromSeconds(5));

    /// <summary>Writes a value of a component's first pod with the manifest's host names, and a repeated upstream once.</summary>
    private static string InManifestTerms(string value)
    {
        value = Replace(Replace(value, "<POD_INDEX>", "1"), @"\.video-storage-node", "");
        value = Replace(value, "ingest-http", "ingest");
        return Replace(Replace(value, "streaming-pods", "streaming-api"), @"^(server .*?; )\1+$", "$1");
    }

    private void AssertSameVariables(JsonObject manifest, Dictionary<string, string> pod)
    {
        string[] expected =
        [
            .. manifest
                .Where(each => !Regex.IsMatch(each.Key, Unread, RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture))
                .Select(each => $"{each.Key}={Resolve($"{each.Value}")}"),
        ];
        string[] actual = [.. pod.Select(each => $"{each.Key}={InManifestTerms(each.Value)}")];
        var lacking = expected.Except(actual).Select(each => $"lacks {each}");
        var surplus = pod.Where(each => !manifest.ContainsKey(each.Key) && each.Value != $"<{each.Key}>" && !_onlyInPods.Contains(each.Key))
            .Select(each => $"adds {each.Key}");
        var differences = string.Join(", ", lacking.Concat(surplus));
        Assert.True(differences.Length == 0, $"{RenderedChart.Folder}/files/environment.yaml {differences}");
    }

    private string Resolve(string text) =>
        Regex.Replace(text, @"\{[\w.-]+\}", match => Resolve(match.Value[1..^1].Split('.')), RegexOptions.NonBacktracking);

    private string Resolve(string[] path)
    {
        var resource = _manifest["resources"]![path[0]]!;
        return path switch
        {
            [var name, "value"] when resource["inputs"] is not null => _values.GetValueOrDefault(name)
                ?? $"<{name.Replace('-', '_').ToUpperInvariant()}>",
            [_, var property] => Resolve($"{resource[property]}"),
            [var name, "bindings", _, "host"] => $"video-{name}",
            [_, "bindings", var binding, "port" or "targetPort"] => $"{resource["bindings"]![binding]!["targetPort"]}",
            [var name, "bindings", var binding, "url"] =>
                $"{resource["bindings"]![binding]!["scheme"]}://video-{name}:{resource["bindings"]![binding]!["targetPort"]}",
            _ => throw new InvalidOperationException($"{string.Join('.', path)} is not understood."),
        };
    }
}
