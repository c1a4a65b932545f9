using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace AppHost.Tests.Kubernetes;

/// <summary>The objects that helm renders for the release "video". All scalars are strings.</summary>
internal sealed class RenderedChart(IReadOnlyList<JsonNode> objects)
{
    public const string Folder = "deploy/helm/videoplatform";
    public const string AllOptions = "--values tests/AppHost.Tests/Kubernetes/all-options.yaml";

    public IReadOnlyList<JsonNode> Objects => objects;

    /// <summary>The pod templates, by component.</summary>
    public IReadOnlyDictionary<string, JsonNode> Pods { get; } =
        objects
            .Select(each => (each["spec"]?["jobTemplate"] ?? each)["spec"]?["template"])
            .OfType<JsonNode>()
            .ToDictionary(pod => $"{pod["metadata"]!["labels"]!["app.kubernetes.io/component"]}", StringComparer.Ordinal);

    public static Task<string> ShellAsync(string command) => Scripts.RunAsync(Repository.Root, "bash", ["-c", command]);

    public static async Task<RenderedChart> RenderAsync(string options = "") =>
        new([.. (await ShellAsync($"helm template video {Folder} {options}")).Split("\n---\n").Select(Parse).OfType<JsonNode>()]);

    public static JsonNode? Parse(string yaml) =>
        JsonSerializer.SerializeToNode(new DeserializerBuilder().WithDuplicateKeyChecking().Build().Deserialize(yaml));

    public JsonNode Find(string kind, string name) =>
        objects.Single(each => $"{each["kind"]}" == kind && $"{each["metadata"]!["name"]}" == name);

    public JsonNode ContainerOf(string component) => Pods[component]["spec"]!["containers"]![0]!;

    /// <summary>Expands variables as Kubernetes does, from earlier ones only. Keys of the Secret become <c>&lt;KEY&gt;</c>.</summary>
    public Dictionary<string, string> EnvironmentOf(string component)
    {
        Dictionary<string, string> variables = new(StringComparer.Ordinal);
        foreach (var entry in ContainerOf(component)["env"]!.AsArray())
        {
            var value = entry!["valueFrom"] is { } source ? $"<{source["secretKeyRef"]?["key"] ?? entry["name"]}>" : $"{entry["value"]}";
            variables.Add(
                $"{entry["name"]}",
                variables.Aggregate(value, (text, known) => text.Replace($"$({known.Key})", known.Value, StringComparison.Ordinal))
            );
        }

        return variables;
    }
}
