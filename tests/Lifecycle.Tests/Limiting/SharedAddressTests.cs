using System.Net.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;

namespace Lifecycle.Tests.Limiting;

/// <summary>Many people behind one address.</summary>
public sealed class SharedAddressTests(Servers servers)
{
    private const string Public = "/api/v1/public/videos";

    [Fact]
    public async Task With_the_default_limits_a_class_joins_and_a_hall_reads_together()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var host = await ApiHost.StartAsync(store, builder =>
            builder.Services.RemoveAll<IConfigureOptions<RateLimitOptions>>()
        );

        var pupils = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => host.RegisterAsync(Ct)));
        Assert.All(pupils, pupil => Assert.NotEmpty(pupil.Token));
        Assert.Equal(["200 public"], await ReadAsync(host.Http, Public, 300));

        using var pupil = host.Client(pupils[0].Token);
        Assert.Equal(["200 default"], await ReadAsync(pupil, Public, 1));
        using var logout = await pupil.PostAsync("/api/v1/auth/logout", null, Ct);
        Assert.Equal(["401 public"], await ReadAsync(pupil, "/api/v1/auth/me", 40));
    }

    [Fact]
    public async Task One_password_cannot_be_tried_with_many_names_and_right_ones_do_not_count()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var host = await ApiHost.StartAsync(
            store,
            ("ratelimit:usersPerAddress", "2"),
            ("ratelimit:loginBurst", "3"),
            ("ratelimit:loginsPerMinute", "0.01")
        );
        var token = "";
        for (var i = 0; i < 6; i++)
        {
            (_, token) = await host.RegisterAsync(Ct);
            Assert.NotEmpty(token);
        }

        using var member = host.Client(token); // an account brings no further attempts
        var statuses = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => GuessAsync(i % 2 == 0 ? host.Http : member)));

        Assert.Equal((5, 15), (statuses.Count(status => status == 401), statuses.Count(status => status == 429)));
        Assert.Equal(["200 default"], await ReadAsync(member, "/api/v1/auth/me", 1));
        foreach (var (client, policy) in ((HttpClient, string)[])[(member, "default"), (host.Http, "address")])
        {
            using var report = await client.PostAsJsonAsync($"/api/v1/videos/{Guid.NewGuid()}/reports", new { reason = "Spam." }, Ct);
            Assert.Equal((404, policy), ((int)report.StatusCode, report.Header("RateLimit")?.Split('"')[1]));
        }

        using var elsewhere = host.Client(forwardedFor: "192.0.2.1");
        Assert.Equal(401, await GuessAsync(elsewhere));
    }

    private static async Task<int> GuessAsync(HttpClient client)
    {
        var guess = new { email = $"{Guid.NewGuid():N}@example.com", password = "wrong password" };
        using var response = await client.PostAsJsonAsync("/api/v1/auth/login", guess, Ct);
        return (int)response.StatusCode;
    }

    /// <returns>Each pair of status and policy that occurred.</returns>
    private static async Task<List<string>> ReadAsync(HttpClient client, string path, int count)
    {
        var responses = await Task.WhenAll(Enumerable.Range(0, count).Select(_ => client.GetAsync(path, Ct)));
        return [.. responses.Select(response => $"{(int)response.StatusCode} {response.Header("RateLimit")?.Split('"')[1]}").Distinct()];
    }
}
