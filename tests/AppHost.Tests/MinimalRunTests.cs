using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using AppHost.Tests.Deployments;
using Aspire.Hosting.ApplicationModel;

namespace AppHost.Tests;

public sealed class MinimalRunTests
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task It_plays_an_upload_with_one_replica_each_and_prints_a_dashboard_link_that_signs_in()
    {
        await using AppHostProcess run = new("--minimal", "--ephemeral");
        var addresses = await run.HealthyAsync();

        var lists = JsonNode.Parse(await File.ReadAllTextAsync(run.EndpointsFile, Ct))!;
        Assert.All(["upload-api", "streaming-api", "processing-worker"], name =>
            Assert.Equal(addresses[$"{name}-1"], (string?)Assert.Single(lists[name]!.AsArray()))
        );
        Assert.Empty(lists["storage-node"]!.AsArray());
        Assert.DoesNotContain("storage-metadata", addresses);

        using var account = await PlatformAccount.RegisterAsync(new(addresses["gateway"]));
        var video = await account.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync()));
        Assert.NotEmpty((await account.PlayAsync(video, Smoke.Within)).Video);
        using var nodes = await account.Http.GetAsync("/videos", Ct);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, nodes.StatusCode);
        var page = await account.Http.GetStringAsync("/", Ct);
        var script = page.Split('"').First(value => value.StartsWith("/assets/app.", StringComparison.Ordinal));
        foreach (var encoding in (string[])["gzip", "identity"])
        {
            using var cached = await Poll.UntilAsync(
                () => account.Http.SendAsync(HttpMethod.Get, script, ("Accept-Encoding", encoding)),
                response => response.Headers.GetValues("X-Cache-Status").Single() == "HIT",
                Timely.Within(5),
                "the gateway's copy"
            );
            Assert.Equal(encoding, cached.Content.Headers.ContentEncoding.SingleOrDefault("identity"));
        }

        var link = run.Output.Split().Last(word => word.Contains("/login?t=", StringComparison.Ordinal));
        Assert.StartsWith($"{addresses["dashboard"]}/", link, StringComparison.Ordinal);
        using HttpClient browser = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var login = await browser.GetAsync(link, Ct);
        Assert.Equal("/", login.Headers.Location?.OriginalString);

        var dashboard = Process
            .GetProcessesByName("Aspire.Dashboard")
            .Select(process => File.ReadAllText($"/proc/{process.Id}/environ").Split('\0'))
            .Single(variables => variables.Any(variable => variable.EndsWith($"={link.Split("?t=")[1]}", StringComparison.Ordinal)));
        Assert.Contains("ASPIRE_DASHBOARD_TELEMETRY_OPTOUT=true", dashboard);
    }

    /// <summary>The dashboard names a span's peer after a resource with the same address.</summary>
    [Fact]
    public async Task Only_Postgres_and_its_databases_have_its_address()
    {
        List<string> names = [];
        await using var run = await AppHostRun.CreateAsync(
            [],
            builder =>
            {
                names.AddRange(
                    builder
                        .Resources.OfType<IResourceWithConnectionString>()
                        .Where(resource =>
                            resource.ConnectionStringExpression.ValueExpression.Contains("{postgres.", StringComparison.Ordinal)
                        )
                        .Select(resource => resource.Name)
                );
                builder.KeepOnly();
            },
            Ct
        );
        await run.StartAsync(Ct); // stopping an AppHost that is still starting can take 30 s

        Assert.Equal(["postgres", "storagedb", "videodb"], names.Order(StringComparer.Ordinal));
    }
}
