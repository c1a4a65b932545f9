using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using VideoPlatform.Management.Webhooks;

namespace Lifecycle.Tests.Webhooks;

/// <summary>Deliveries that a receiver does not accept, with settings per test.</summary>
public sealed class WebhookDeliveryTests(Servers servers) : IAsyncLifetime
{
    private const string Path = "/api/v1/webhooks";

    private readonly LogLines _logs = new();
    private TestStore _store = null!;

    public async ValueTask InitializeAsync() => _store = await servers.CreateStoreAsync(Ct);

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_receiver_that_fails_three_times_gets_the_same_bytes_under_the_same_id_after_growing_delays()
    {
        const string Waited = """
            select extract(epoch from d.due - a.at)::float8 - a.latency_ms / 1000.0::float8 from webhook_deliveries d
            join webhook_attempts a on a.delivery_id = d.id
            where a.latency_ms is not null order by a.at desc limit 1
            """;
        double[] delays = [0.5, 2, 4];
        List<double> waits = [];
        await using var host = await StartAsync([
            .. delays.Select((delay, i) => ($"webhooks:retryDelaysSeconds:{i}", delay.ToString(CultureInfo.InvariantCulture))),
        ]);
        await using var receiver = await WebhookReceiver.StartAsync(
            async (context, count) =>
            {
                context.Response.StatusCode = count <= 3 ? 500 : 200;
                if (count > 1)
                {
                    waits.Add(await _store.ScalarAsync<double>(Waited));
                }
            },
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);

        var delivery = await account.EndedAsync(webhook, "delivered", Ct);
        var requests = receiver.All;
        Assert.Equal(4, requests.Count);
        Assert.Single(requests.Select(request => request.Id).Distinct());
        Assert.Single(requests.Select(request => request.Text).Distinct());
        Assert.Single(requests.Select(request => request.Headers["X-Webhook-Signature"]).Distinct());
        var gaps = requests.Zip(requests.Skip(1), (one, next) => Stopwatch.GetElapsedTime(one.At, next.At).TotalSeconds).ToList();
        Assert.All(gaps.Zip(delays), pair => Assert.True(pair.First >= pair.Second * 0.9, $"{pair}")); // less the jitter
        // The upper bound allows for a busy machine, which records a response seconds later.
        Assert.All(waits.Zip(delays), pair => Assert.InRange(pair.First, pair.Second * 0.9, (pair.Second * 1.1) + 10));
        Assert.Equal(3, waits.Count);

        Assert.Equal((delivery.GetProperty("id").GetGuid(), 4), (requests[0].Id, delivery.GetProperty("attempt_count").GetInt32()));
        Assert.Equal(requests[0].Text, delivery.GetProperty("payload").GetRawText());
        var attempts = delivery.GetProperty("attempts").EnumerateArray().ToList();
        Assert.Equal([500, 500, 500, 200], attempts.Select(attempt => attempt.GetProperty("response_status").GetInt32()));
        Assert.Equal([true, true, true, false], attempts.Select(attempt => attempt.TryGetProperty("error", out _)));
        Assert.All(attempts, attempt => Assert.InRange(attempt.GetProperty("latency_ms").GetInt32(), 0, 5000));
    }

    [Fact]
    public async Task A_slow_receiver_is_a_timeout_and_is_tried_again()
    {
        await using var host = await StartAsync(("webhooks:timeout", "0.5"));
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, count) =>
                count == 1 ? Task.Delay(TimeSpan.FromSeconds(20), TimeProvider.System, context.RequestAborted) : Task.CompletedTask,
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);
        var first = (await account.EndedAsync(webhook, "delivered", Ct)).GetProperty("attempts")[0];
        Assert.Equal("No answer within 0.5 s.", first.GetProperty("error").GetString());
        Assert.False(first.TryGetProperty("response_status", out _));
        Assert.InRange(first.GetProperty("latency_ms").GetInt32(), 450, 5000);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_slow_receiver_does_not_keep_the_others_waiting()
    {
        await using var host = await StartAsync(("webhooks:maxConcurrent", "3"));
        TaskCompletionSource hold = new();
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, _) => context.Request.Path == "/slow" ? hold.Task.WaitAsync(context.RequestAborted) : Task.CompletedTask,
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        await account.HookAsync(receiver.Url("/slow"), Ct, "video_uploaded");
        for (var i = 0; i < 20; i++)
        {
            await _store.UploadedAsync(account.Id);
        }

        await receiver.WaitAsync("/slow", 2);
        await account.HookAsync(receiver.Url("/fast"), Ct, "video_uploaded");
        for (var i = 0; i < 20; i++)
        {
            await _store.UploadedAsync(account.Id);
        }

        await receiver.WaitAsync("/fast", 20);
        Assert.Equal(2, receiver.All.Count(request => request.Path == "/slow")); // at most two at a time for one webhook
        hold.SetResult();
        await receiver.WaitAsync("/slow", 40);
    }

    /// <summary>One account can use at most half of the places, however many webhooks it has.</summary>
    [Fact]
    public async Task Slow_receivers_of_one_account_do_not_keep_another_s_waiting()
    {
        await using var host = await StartAsync(("webhooks:maxConcurrent", "8"));
        TaskCompletionSource hold = new();
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, _) => context.Request.Path == "/slow" ? hold.Task.WaitAsync(context.RequestAborted) : Task.CompletedTask,
            Ct
        );
        var (greedy, other) = (await TestAccount.RegisterAsync(host, Ct), await TestAccount.RegisterAsync(host, Ct));
        for (var i = 0; i < 10; i++)
        {
            await greedy.HookAsync(receiver.Url("/slow"), Ct, "video_uploaded");
        }

        await _store.UploadedAsync(greedy.Id);
        await receiver.WaitAsync("/slow", 4);
        await other.HookAsync(receiver.Url("/fast"), Ct, "video_uploaded");
        await _store.UploadedAsync(other.Id);
        await receiver.WaitAsync("/fast", 1);
        Assert.Equal(4, receiver.All.Count(request => request.Path == "/slow"));
        hold.SetResult();
        await receiver.WaitAsync("/slow", 10);
    }

    [Fact]
    public async Task A_redirect_is_a_failure_that_says_so_and_is_not_followed()
    {
        await using var host = await StartAsync(("webhooks:maxRetries", "1"));
        await using var target = await WebhookReceiver.StartAsync(Ct);
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, _) =>
            {
                context.Response.Redirect(target.Url(), permanent: false);
                context.Response.StatusCode = 307;
                return Task.CompletedTask;
            },
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);
        var delivery = await account.EndedAsync(webhook, "failed", Ct);
        Assert.Equal(
            [307, 307],
            delivery.GetProperty("attempts").EnumerateArray().Select(attempt => attempt.GetProperty("response_status").GetInt32())
        );
        Assert.Contains("redirects are not followed", delivery.GetProperty("error").GetString(), StringComparison.Ordinal);
        Assert.Empty(target.All);
    }

    [Fact]
    public async Task Lasting_failure_switches_a_webhook_off_with_an_event_and_switching_on_forgets_it()
    {
        await using var host = await StartAsync(("webhooks:maxRetries", "1"), ("webhooks:disableAfterFailures", "3"));
        var broken = true;
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, _) => Task.FromResult(context.Response.StatusCode = broken && context.Request.Path == "/broken" ? 503 : 204),
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url("/broken"), Ct, "video_uploaded");
        await account.HookAsync(receiver.Url("/other"), Ct, "webhook_disabled");
        for (var i = 0; i < 3; i++)
        {
            await _store.UploadedAsync(account.Id);
        }

        var told = (await receiver.WaitAsync("/other", 1))[0];
        Assert.Equal(webhook, JsonElement.Parse(told.Body).GetProperty("data").GetProperty("id").GetGuid());
        Assert.Equal(6, receiver.All.Count(request => request.Path == "/broken"));
        Assert.False((await account.GetAsync($"{Path}/{webhook}", Ct)).GetProperty("is_active").GetBoolean());
        Assert.Contains(_logs.All, line => line.Contains($"{webhook} was disabled", StringComparison.Ordinal));

        broken = false;
        var on = await account.SendAsync(HttpMethod.Patch, $"{Path}/{webhook}", new { is_active = true }, 200, Ct);
        Assert.False(on.TryGetProperty("disabled_reason", out _));
        Assert.Equal(0, await _store.ScalarAsync<int>("select failures from webhooks where id = $1", webhook));
        await _store.UploadedAsync(account.Id);
        await receiver.WaitAsync("/broken", 7);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task One_success_between_failures_keeps_a_webhook_on()
    {
        await using var host = await StartAsync(("webhooks:maxRetries", "0"), ("webhooks:disableAfterFailures", "2"));
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, count) => Task.FromResult(context.Response.StatusCode = count % 2 == 1 ? 500 : 204),
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        for (var i = 1; i <= 6; i++)
        {
            await _store.UploadedAsync(account.Id);
            await Poll.UntilAsync(
                () => _store.ScalarAsync<long>("select count(*) from webhook_deliveries where state <> 'pending'"),
                ended => ended == i,
                TimeSpan.FromSeconds(20),
                "the end of the delivery"
            );
        }

        Assert.True((await account.GetAsync($"{Path}/{webhook}", Ct)).GetProperty("is_active").GetBoolean());
    }

    [Fact]
    public async Task What_waits_for_a_webhook_that_is_switched_off_is_sent_when_it_is_switched_on()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using var host = await StartAsync(("webhooks:retryDelaysSeconds:0", "0.5"));
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync("http://127.0.0.1:1/", Ct, "video_uploaded"); // nothing listens there
        await _store.UploadedAsync(account.Id);
        await account.DeliveryAsync(
            webhook,
            delivery =>
                delivery.TryGetProperty("error", out var error)
                && error.GetString()!.Contains("ConnectionRefused", StringComparison.Ordinal),
            Ct
        );
        await account.SendAsync(HttpMethod.Patch, $"{Path}/{webhook}", new { is_active = false }, 200, Ct);
        var waiting = await account.DeliveryAsync(
            webhook,
            delivery =>
                delivery.TryGetProperty("next_attempt_at", out var next) && next.GetDateTimeOffset() < TimeProvider.System.GetUtcNow(),
            Ct
        );
        await account.SendAsync(HttpMethod.Patch, $"{Path}/{webhook}", new { is_active = true, url = receiver.Url() }, 200, Ct);
        Assert.Equal(waiting.GetProperty("id").GetGuid(), (await receiver.WaitAsync(1))[0].Id);
    }

    [Fact]
    public async Task A_replay_sends_the_same_bytes_under_the_same_id()
    {
        await using var host = await StartAsync(("webhooks:maxRetries", "0"));
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, count) => Task.FromResult(context.Response.StatusCode = count == 1 ? 500 : 204),
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);
        foreach (var state in (string[])["failed", "delivered"])
        {
            var ended = await account.EndedAsync(webhook, state, Ct);
            var replayed = await account.SendAsync(
                HttpMethod.Post,
                $"{Path}/{webhook}/deliveries/{ended.GetProperty("id").GetGuid()}/replay",
                null,
                202,
                Ct
            );
            Assert.Equal(ended.GetProperty("id").GetGuid(), replayed.GetProperty("id").GetGuid());
        }

        var requests = await receiver.WaitAsync(3);
        Assert.Single(requests.Select(request => (request.Id, request.Text)).Distinct());
        var delivery = await account.EndedAsync(webhook, "delivered", Ct);
        Assert.Equal(
            [500, 204, 204],
            delivery.GetProperty("attempts").EnumerateArray().Select(attempt => attempt.GetProperty("response_status").GetInt32())
        );
    }

    [Fact]
    public async Task Neither_the_secret_nor_the_url_s_query_stands_in_a_log_or_a_trace()
    {
        List<string> traced = [];
        using ActivityListener listener = new()
        {
            ShouldListenTo = _ => true,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = activity =>
            {
                lock (traced)
                {
                    traced.Add(
                        $"{activity.Source.Name} {activity.DisplayName} "
                            + $"{string.Join(' ', activity.TagObjects.Select(tag => $"{tag.Key}={tag.Value}"))} "
                            + $"{activity.StatusDescription}"
                    );
                }
            },
        };
        ActivitySource.AddActivityListener(listener);
        await using var host = await StartAsync(("webhooks:maxRetries", "1"));
        await using var receiver = await WebhookReceiver.StartAsync((context, _) => Task.FromResult(context.Response.StatusCode = 500), Ct);
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url("/hook?token=sesame"), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);
        await account.EndedAsync(webhook, "failed", Ct);
        lock (traced)
        {
            Assert.Contains(traced, line => line.StartsWith($"{WebhookMetrics.Name} deliver video.uploaded", StringComparison.Ordinal));
            Assert.DoesNotContain(traced, line =>
                line.Contains("the secret", StringComparison.Ordinal)
                || (line.Contains("sesame", StringComparison.Ordinal) && !line.Contains("AspNetCore", StringComparison.Ordinal))
            );
        }

        Assert.Contains(_logs.All, line => line.Contains($"{webhook}", StringComparison.Ordinal));
        Assert.DoesNotContain(_logs.All, line =>
            line.Contains("the secret", StringComparison.Ordinal) || line.Contains("sesame", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Two_replicas_send_two_hundred_deliveries_once_each()
    {
        TestAccount account;
        await using var receiver = await WebhookReceiver.StartAsync(
            (_, _) => Task.Delay(TimeSpan.FromMilliseconds(5), TimeProvider.System),
            Ct
        );
        await using (var first = await StartAsync())
        {
            account = await TestAccount.RegisterAsync(first, Ct);
            for (var i = 0; i < 10; i++)
            {
                await account.HookAsync(receiver.Url($"/{i}"), Ct, "video_uploaded");
            }
        }

        for (var i = 0; i < 20; i++)
        {
            await _store.UploadedAsync(account.Id);
        }

        await using var one = await StartAsync();
        await using var two = await StartAsync();
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from webhook_deliveries where state = 'delivered'"),
            delivered => delivered == 200,
            TimeSpan.FromSeconds(60),
            "200 delivered"
        );
        Assert.Equal(200, receiver.All.Count);
        Assert.Equal(200, receiver.All.Select(request => request.Id).Distinct().Count());
        Assert.Equal(200, await _store.ScalarAsync<long>("select count(*) from webhook_attempts"));
    }

    [Fact]
    public async Task A_lease_that_ran_out_is_another_s_and_what_the_first_one_writes_counts_for_nothing()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        TestAccount account;
        Guid webhook;
        await using (var host = await StartAsync())
        {
            account = await TestAccount.RegisterAsync(host, Ct);
            webhook = await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        }

        await _store.UploadedAsync(account.Id);
        var queue = _store.Get<DeliveryQueue>();
        var dead = Assert.Single(await queue.ClaimAsync(new Dictionary<Guid, int>(), 2, 100, 10, TimeSpan.FromMinutes(1), Ct));
        Assert.Empty(await queue.ClaimAsync(new Dictionary<Guid, int>(), 2, 100, 10, TimeSpan.FromMinutes(1), Ct));
        await _store.ExecuteAsync("update webhook_deliveries set lease_until = now() - interval '1 second'");

        await using var other = await StartAsync();
        Assert.Equal(dead.Id, (await receiver.WaitAsync(1))[0].Id);
        await Poll.UntilAsync(
            () => _store.ScalarAsync<string>("select state from webhook_deliveries"),
            state => state == "delivered",
            TimeSpan.FromSeconds(20),
            "the delivery's end"
        );
        Assert.Empty(
            await queue.RecordAsync(
                [new(dead, Contracts.Webhooks.DeliveryTrigger.ReceiverGone, TimeSpan.Zero, 410, 1, "gone")],
                new(5, TimeSpan.FromDays(3)),
                Ct
            )
        );
        Assert.Equal("delivered", await _store.ScalarAsync<string>("select state from webhook_deliveries"));
        Assert.True(await _store.ScalarAsync<bool>("select is_active from webhooks where id = $1", webhook));
        var attempts = await other.Get<DeliveryLog>().DetailsAsync(dead.Id, Ct);
        Assert.Equal(2, attempts!.Attempts.Count);
    }

    private Task<ApiHost> StartAsync(params (string Name, string Value)[] settings) =>
        ApiHost.StartAsync(
            _store,
            builder => builder.Logging.AddProvider(_logs).SetMinimumLevel(LogLevel.Trace),
            [.. TestAccount.Nearby, .. settings]
        );
}
