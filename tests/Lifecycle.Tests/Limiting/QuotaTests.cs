using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Uploads;

namespace Lifecycle.Tests.Limiting;

/// <summary>Videos per day, counted from the database.</summary>
public sealed class QuotaTests(Servers servers) : IAsyncLifetime
{
    private TestStore _store = null!;

    public async ValueTask InitializeAsync() => _store = await servers.CreateStoreAsync(Ct);

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Of_parallel_uploads_over_two_replicas_a_quota_admits_exactly_its_number_and_tells_it_once()
    {
        var quota = Amount.Of(usual: 10, full: 100);
        (string, string)[] settings = [("Uploads:MaxConcurrent", "400"), ("quota:defaultDailyLimit", $"{quota}")];
        await using var one = await ApiHost.StartAsync(_store, settings);
        await using var two = await ApiHost.StartAsync(_store, settings);
        await using var events = await EventTap.OpenAsync(servers.RabbitMQ, Topology.VideoEvents, "#");
        await using var ofVideos = await EventTap.OpenAsync(servers.RabbitMQ, Topology.VideoEvents, Topology.AllVideoEvents);
        using Readings first = new(one.Get<IMeterFactory>()),
            second = new(two.Get<IMeterFactory>());
        var (id, token) = await one.RegisterAsync(Ct);
        HttpClient[] clients = [one.Client(token), two.Client(token)];

        // Retries a 503 from a busy machine, as a client does.
        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 2 * quota)
                .Select(i =>
                    Poll.UntilAsync(
                        () => UploadAsync(clients[i % 2], "text, and no video"),
                        answer => answer.StatusCode != HttpStatusCode.ServiceUnavailable,
                        TimeSpan.FromSeconds(60),
                        "an answer"
                    )
                )
        );
        Assert.Equal(
            (quota, quota),
            (
                answers.Count(answer => answer.StatusCode == HttpStatusCode.Created),
                answers.Count(answer => answer.StatusCode == HttpStatusCode.TooManyRequests)
            )
        );
        foreach (var refused in answers.Where(answer => answer.StatusCode != HttpStatusCode.Created))
        {
            await refused.ProblemAsync(429, "quota-exceeded");
            Assert.InRange(refused.Headers.RetryAfter!.Delta!.Value, TimeSpan.FromSeconds(1), TimeSpan.FromDays(1));
            Assert.Matches(
                $"The quota is {quota} videos per day. It resets at [0-9-]+T00:00:00Z",
                (await refused.JsonAsync()).GetProperty("detail").GetString()
            );
        }

        Assert.Equal((quota, (long)quota), await UseAsync(clients[0]));
        Assert.Equal((quota, 1), (Sum("videoplatform.quota.refused"), Sum("videoplatform.quota.exceeded")));
        Assert.Equal(quota, await _store.ScalarAsync<long>("select count(*) from videos where owner_id = $1", id));

        await Poll.UntilAsync(() => Told().Count, told => told > 0, TimeSpan.FromSeconds(30), "the event");
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from outbox"),
            rows => rows == 0,
            TimeSpan.FromSeconds(30),
            "an empty outbox"
        );
        var body = Assert.Single(Told()).Body;
        Assert.Equal(QuotaExceeded.Type, body.GetProperty("type").GetString());
        Assert.Equal(
            (id, quota),
            (body.GetProperty("data").GetProperty("userId").GetGuid(), body.GetProperty("data").GetProperty("limit").GetInt32())
        );
        Assert.DoesNotContain(ofVideos.All, message => message.RoutingKey == Topology.QuotaExceededRoutingKey);
        Assert.NotEmpty(ofVideos.All);

        // The broker also delivers events of other test classes.
        List<HeardEvent> Told() =>
            [
                .. events.All.Where(message =>
                    message.RoutingKey == Topology.QuotaExceededRoutingKey && message.Body.GetProperty("subject").GetString() == $"{id}"
                ),
            ];

        double Sum(string name) => first.Of(name) + second.Of(name);
    }

    [Fact]
    public async Task A_failed_upload_gives_its_place_back_and_a_deleted_video_does_not()
    {
        await using var host = await ApiHost.StartAsync(_store, ("quota:defaultDailyLimit", "1"));
        var (_, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using var empty = await UploadAsync(client, "");
        await empty.ProblemAsync(400, "empty-file");
        Assert.Equal((1, 0L), await UseAsync(client));

        using var first = await UploadAsync(client, "a", key: "k");
        Assert.Equal(HttpStatusCode.Created, first.StatusCode);
        using var repeated = await UploadAsync(client, "a", key: "k");
        Assert.Equal(HttpStatusCode.Created, repeated.StatusCode); // the first answer again, and no second video
        var video = (await first.JsonAsync()).GetProperty("id").GetGuid();
        Assert.Equal(video, (await repeated.JsonAsync()).GetProperty("id").GetGuid());

        using var deleted = await client.DeleteAsync($"/api/v1/videos/{video}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        using var second = await UploadAsync(client, "b", key: "k2");
        await second.ProblemAsync(429, "quota-exceeded");
        using var again = await UploadAsync(client, "b", key: "k2");
        await again.ProblemAsync(429, "quota-exceeded"); // a refusal releases its key
        Assert.Equal((1, 1L), await UseAsync(client));
    }

    [Fact]
    public async Task The_old_route_counts_with_an_account_and_not_without()
    {
        await using var host = await ApiHost.StartAsync(_store, ("quota:defaultDailyLimit", "1"));
        var (_, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using var first = await UploadAsync(client, "a", "/upload", "file");
        Assert.Equal(HttpStatusCode.Created, first.StatusCode);
        using var second = await UploadAsync(client, "a", "/upload", "file");
        await second.ProblemAsync(429, "quota-exceeded");
        for (var i = 0; i < 3; i++)
        {
            using var open = await UploadAsync(host.Http, "a", "/upload", "file");
            Assert.Equal(HttpStatusCode.Created, open.StatusCode);
        }
    }

    [Fact]
    public async Task Without_an_account_an_address_has_a_quota_of_its_own()
    {
        await using var host = await ApiHost.StartAsync(_store, ("quota:anonymousDailyLimit", "1"));
        using var first = await UploadAsync(host.Http, "a", "/upload", "file");
        Assert.Equal(HttpStatusCode.Created, first.StatusCode);
        using var second = await UploadAsync(host.Http, "a", "/upload", "file");
        await second.ProblemAsync(429, "quota-exceeded");
        using var elsewhere = host.Client(forwardedFor: "192.0.2.7");
        using var other = await UploadAsync(elsewhere, "a", "/upload", "file");
        Assert.Equal(HttpStatusCode.Created, other.StatusCode);
    }

    [Fact]
    public async Task An_account_s_own_quota_goes_before_the_default_and_0_is_none()
    {
        await using var host = await ApiHost.StartAsync(_store, ("quota:defaultDailyLimit", "1"));
        var (id, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using var admin = host.Client((await host.AdminAsync(Ct)).Token);
        foreach (var (quota, shown, taken) in ((object?, int, int)[])[(2, 2, 2), (0, 0, 3), (null, 1, 0)])
        {
            using var change = await admin.PatchAsJsonAsync($"/api/v1/users/{id}", new { daily_quota = quota }, Ct);
            Assert.Equal(shown, (await change.JsonAsync()).GetProperty("quota").GetInt32());
            for (var i = 0; i < taken; i++)
            {
                using var answer = await UploadAsync(client, "a");
                Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
            }

            if (quota is not 0)
            {
                using var refused = await UploadAsync(client, "a");
                await refused.ProblemAsync(429, "quota-exceeded");
            }
        }
    }

    [Fact]
    public async Task The_next_day_has_its_places_again_and_its_own_alert()
    {
        await using var host = await ApiHost.StartAsync(_store, ("quota:defaultDailyLimit", "1"));
        var (id, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        for (var day = 0; day < 2; day++)
        {
            using var taken = await UploadAsync(client, "a");
            Assert.Equal(HttpStatusCode.Created, taken.StatusCode);
            foreach (var first in (bool[])[true, false])
            {
                var refusal = await Assert.ThrowsAsync<QuotaExceededException>(() =>
                    host.Get<UploadStore>().BeginAsync(Guid.CreateVersion7(), id, null, null, isPartial: false, use: null, Ct)
                );
                Assert.Equal(first, refusal.IsFirst);
            }

            // Simulates the next day by making everything a day older.
            await _store.ExecuteAsync("update videos set created_at = created_at - interval '24 hours'");
            await _store.ExecuteAsync("update users set quota_alerted_for = quota_alerted_for - interval '24 hours'");
            Assert.Equal((1, 0L), await UseAsync(client));
        }
    }

    [Fact]
    public async Task A_day_begins_at_the_configured_hour_UTC_whatever_the_server_s_time_zone()
    {
        var (id, _) = await AccountAsync();
        await _store.ExecuteAsync("select set_config('timezone', 'Asia/Kolkata', false)");
        for (var hour = 0; hour < 24; hour++)
        {
            Quotas quotas = new(_store.Database, new(5, hour));
            var before = await NowAsync();
            var resets = (await quotas.UseAsync(id, Ct))!.ResetsAt;
            var today = new DateTimeOffset(before.UtcDateTime.Date.AddHours(hour), TimeSpan.Zero);
            Assert.Contains(resets, (DateTimeOffset[])[today, today.AddDays(1)]);
            Assert.InRange(resets, before, before.AddHours(24).AddSeconds(1));

            // A video from the last microsecond of the previous day does not count. One from the first moment of the day does.
            await _store.ExecuteAsync("update videos set created_at = $1", resets.AddDays(-1).AddMicroseconds(-1).UtcDateTime);
            Assert.Equal(0, (await quotas.UseAsync(id, Ct))!.Used);
            await _store.ExecuteAsync("update videos set created_at = $1", resets.AddDays(-1).UtcDateTime);
            Assert.Equal(1, (await quotas.UseAsync(id, Ct))!.Used);
        }
    }

    private async Task<DateTimeOffset> NowAsync() => await _store.ScalarAsync<DateTimeOffset>("select now()");

    private async Task<(Guid Id, Guid Video)> AccountAsync()
    {
        var (id, video) = (Guid.CreateVersion7(), Guid.CreateVersion7());
        await _store.ExecuteAsync(
            "insert into users (id, email, password_hash, role) values ($1, $2, '', 'user')",
            id,
            $"{id}@example.com"
        );
        await _store.Get<UploadStore>().BeginAsync(video, id, null, null, isPartial: false, use: null, Ct);
        return (id, video);
    }

    /// <summary>Reads the quota from login and /auth/me, which must agree.</summary>
    private static async Task<(int Quota, long Used)> UseAsync(HttpClient client)
    {
        using var answer = await client.GetAsync("/api/v1/auth/me", Ct);
        var me = await answer.JsonAsync();
        using var login = await client.PostAsJsonAsync(
            "/api/v1/auth/login",
            new { email = me.GetProperty("email").GetString(), password = ApiHost.Password },
            Ct
        );
        var body = await login.JsonAsync();
        Assert.Equal(
            (me.GetProperty("quota").GetInt32(), me.GetProperty("used_quota").GetInt64()),
            (body.GetProperty("quota").GetInt32(), body.GetProperty("used_quota").GetInt64())
        );
        return (body.GetProperty("quota").GetInt32(), body.GetProperty("used_quota").GetInt64());
    }

    private static async Task<HttpResponseMessage> UploadAsync(
        HttpClient client,
        string content,
        string path = "/api/v1/videos/upload",
        string field = "video",
        string? key = null
    )
    {
        using MultipartFormDataContent form = new()
        {
            { new ByteArrayContent(content.Length == 0 ? [] : Encoding.UTF8.GetBytes("\0" + content[1..])), field, "a.mp4" },
        };
        using HttpRequestMessage request = new(HttpMethod.Post, path) { Content = form };
        if (key is not null)
        {
            request.Headers.Add("Idempotency-Key", key);
        }

        return await client.SendAsync(request, Ct);
    }
}
