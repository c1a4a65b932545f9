using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace AppHost.Tests;

/// <summary>Checks the manifest against the rules in azd's source: cli/azd/pkg/apphost, aca_ingress.go and generate.go.</summary>
public sealed partial class AzureManifestTests
{
    [Fact]
    public async Task The_manifest_that_azd_asks_for_obeys_its_rules_and_has_no_volume()
    {
        var resources = await PublishAsync();
        var apps = resources.Where(each => $"{each.Value!["type"]}" == "container.v1").ToDictionary(each => each.Key, each => each.Value!);

        Assert.Empty(RefusalsOf(resources));
        Assert.Equal(
            ["gateway", "live-api", "migrations", "processing-worker", "streaming-api", "upload-api", "web"],
            apps.Keys.Order(StringComparer.Ordinal)
        );
        Assert.All(resources.Where(each => !apps.ContainsKey(each.Key)), each =>
            Assert.Contains($"{each.Value!["type"]}", (string[])["parameter.v0", "value.v0"])
        );
        Assert.All(apps.Values, app => Assert.Null(app["volumes"] ?? app["bindMounts"]));
        Assert.All(apps.Values, app => Assert.Equal("true", (string?)app["env"]!["Gateway__RoutesByHost"]));
        Assert.Equal(["gateway"], apps.Where(app => BindingsOf(app.Value).Exists(IsExternal)).Select(app => app.Key));
        Assert.Equal("https://{gateway.bindings.http.host}", (string?)apps["upload-api"]["env"]!["Accounts__PublicUrl"]);

        var asked = resources.Where(each => each.Value!["inputs"]?["value"] is { } input && input["default"] is null);
        Assert.Equal(
            ["messaging", "postgres-account", "postgres-server", "storage"],
            asked.Select(each => each.Key).Order(StringComparer.Ordinal)
        );
        Assert.All(Reference().Matches(resources.ToJsonString()), reference =>
            Assert.NotNull(reference.Value.Split('.').Take(3).Aggregate((JsonNode?)resources, (node, name) => node?[name]))
        );
    }

    [Fact]
    public async Task The_full_manifest_would_be_refused()
    {
        var manifest = JsonNode.Parse(await File.ReadAllTextAsync(Repository.PathOf("tests/AppHost.Tests/aspire-manifest.json"), Ct))!;

        Assert.Superset(
            new HashSet<string>(StringComparer.Ordinal)
            {
                "gateway: several external ports",
                "ingest: an unknown scheme",
                "ingest: an external port without HTTP",
                "storage-metadata: HTTP on a port of its own",
            },
            RefusalsOf(manifest["resources"]!.AsObject()).ToHashSet(StringComparer.Ordinal)
        );
    }

    /// <summary>The last rule is stricter than azd's, which applies only to an app's main port.</summary>
    private static IEnumerable<string> RefusalsOf(JsonObject resources) =>
        from resource in resources
        let bindings = BindingsOf(resource.Value!)
        let external = bindings.GroupBy(binding => (int?)binding["targetPort"]).Where(port => port.Any(IsExternal)).ToList()
        from rule in new (string Name, bool IsBroken)[]
        {
            ("an unknown scheme", bindings.Exists(binding => $"{binding["scheme"]}" is not ("http" or "https" or "tcp"))),
            ("no target port", bindings.Exists(binding => binding["targetPort"] is null)),
            ("several external ports", external.Count > 1),
            (
                "an external port without HTTP",
                external.Exists(port => port.Any(binding => $"{binding["scheme"]}" is not ("http" or "https")))
            ),
            ("HTTP on a port of its own", bindings.Exists(HasOwnHttpPort)),
        }
        where rule.IsBroken
        select $"{resource.Key}: {rule.Name}";

    private static bool HasOwnHttpPort(JsonNode binding) =>
        ($"{binding["scheme"]}", (int?)binding["port"]) is ("http", not (null or 80)) or ("https", not (null or 443));

    private static List<JsonNode> BindingsOf(JsonNode resource) =>
        [.. (resource["bindings"]?.AsObject() ?? []).Select(each => each.Value!)];

    private static bool IsExternal(JsonNode binding) => (bool?)binding["external"] == true;

    /// <summary>With the arguments that azd passes.</summary>
    private static async Task<JsonObject> PublishAsync()
    {
        var folder = Directory.CreateTempSubdirectory("azd-provision");
        try
        {
            var file = Path.Combine(folder.FullName, "apphost-manifest.json");
            await Scripts.RunAsync(
                Repository.Root,
                "dotnet",
                ["exec", AppHostProcess.Program, "--publisher", "manifest", "--output-path", file]
            );
            return JsonNode.Parse(await File.ReadAllTextAsync(file, Ct))!["resources"]!.AsObject();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [GeneratedRegex(@"(?<=\{)[a-z0-9-]+(?:\.[A-Za-z0-9-]+)+(?=\})", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Reference();
}
