using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using VideoPlatform.ServiceDefaults;

namespace Lifecycle.Tests.Webhooks;

/// <summary>What a receiver gets with the usual settings, and what its responses cause.</summary>
public sealed class WebhookReceiverTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Path = "/api/v1/webhooks";

    private readonly TestStore _store = shared.Store;

    [Theory]
    [InlineData("the owner's own secret ä")]
    [InlineData(null)]
    public async Task The_signatures_hold_by_the_specification_s_Python_and_by_Standard_Webhooks(string? given)
    {
        var host = await shared.HostAsync(TestAccount.Nearby);
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        var account = await TestAccount.RegisterAsync(host, Ct);
        var created = await account.SendAsync(
            HttpMethod.Post,
            Path,
            given is null
                ? new { url = receiver.Url(), events = new { video_uploaded = true } }
                : new
                {
                    url = receiver.Url(),
                    events = new { video_uploaded = true },
                    secret = given,
                },
            201,
            Ct
        );
        var secret = given ?? created.GetProperty("secret").GetString()!;
        await _store.UploadedAsync(account.Id);
        var request = (await receiver.WaitAsync(1))[0];

        Assert.Equal("True", await VerifyAsync(request.Body, request.Headers["X-Webhook-Signature"], secret));
        Assert.Equal("False", await VerifyAsync([.. request.Body, (byte)' '], request.Headers["X-Webhook-Signature"], secret));
        Assert.Equal("False", await VerifyAsync(request.Body, request.Headers["X-Webhook-Signature"], $"{secret}x"));

        // https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md
        var key = given is null ? Convert.FromBase64String(secret["whsec_".Length..]) : Encoding.UTF8.GetBytes(secret);
        byte[] signed =
        [
            .. Encoding.ASCII.GetBytes($"{request.Headers["webhook-id"]}.{request.Headers["webhook-timestamp"]}."),
            .. request.Body,
        ];
        Assert.Equal($"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, signed))}", request.Headers["webhook-signature"]);
        var sent = DateTimeOffset.FromUnixTimeSeconds(long.Parse(request.Headers["webhook-timestamp"], CultureInfo.InvariantCulture));
        Assert.InRange(TimeProvider.System.GetUtcNow() - sent, TimeSpan.Zero, TimeSpan.FromMinutes(1));

        Assert.Equal(("application/json", "video.uploaded"), (request.Headers["Content-Type"], request.Event));
        Assert.StartsWith("VideoPlatform", request.Headers["User-Agent"], StringComparison.Ordinal);
        Assert.False(request.Headers.ContainsKey("traceparent"));
    }

    [Fact]
    public async Task A_receiver_that_is_gone_gets_nothing_more_and_its_owner_hears_of_it_elsewhere()
    {
        var host = await shared.HostAsync(TestAccount.Nearby);
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, _) => Task.FromResult(context.Response.StatusCode = context.Request.Path == "/gone" ? 410 : 204),
            Ct
        );
        var (account, stranger) = (await TestAccount.RegisterAsync(host, Ct), await TestAccount.RegisterAsync(host, Ct));
        var gone = await account.HookAsync(receiver.Url("/gone"), Ct, "video_uploaded", "webhook_disabled");
        await account.HookAsync(receiver.Url("/other"), Ct, "webhook_disabled");
        await stranger.HookAsync(receiver.Url("/stranger"), Ct, "webhook_disabled");
        await _store.UploadedAsync(account.Id);

        var told = (await receiver.WaitAsync("/other", 1))[0];
        var data = JsonElement.Parse(told.Body).GetProperty("data");
        Assert.Equal(("webhook.disabled", gone), (told.Event, data.GetProperty("id").GetGuid()));
        Assert.Contains("410", data.GetProperty("reason").GetString(), StringComparison.Ordinal);
        var webhook = await account.GetAsync($"{Path}/{gone}", Ct);
        Assert.False(webhook.GetProperty("is_active").GetBoolean());
        Assert.Contains("410", webhook.GetProperty("disabled_reason").GetString(), StringComparison.Ordinal);
        var delivery = await account.EndedAsync(gone, "failed", Ct);
        Assert.Equal(1, delivery.GetProperty("attempt_count").GetInt32());

        await _store.UploadedAsync(account.Id);
        Assert.Equal(["video.uploaded"], await _store.EventsAsync(gone));
        var refused = await account.SendAsync(
            HttpMethod.Post,
            $"{Path}/{gone}/deliveries/{delivery.GetProperty("id").GetGuid()}/replay",
            null,
            409,
            Ct
        );
        Assert.Equal(Problems.StateConflict.Type, refused.GetProperty("type").GetString());
        await account.SendAsync(HttpMethod.Post, $"{Path}/{gone}/test", null, 202, Ct); // a disabled webhook can still be tested
        await receiver.WaitAsync("/gone", 2);
        Assert.DoesNotContain(receiver.All, request => request.Path == "/stranger");
    }

    [Fact]
    public async Task A_receiver_s_Retry_After_is_kept()
    {
        var host = await shared.HostAsync(TestAccount.Nearby);
        await using var receiver = await WebhookReceiver.StartAsync(
            (context, count) =>
            {
                context.Response.StatusCode = count == 1 ? 429 : 204;
                context.Response.Headers.RetryAfter = "3";
                return Task.CompletedTask;
            },
            Ct
        );
        var account = await TestAccount.RegisterAsync(host, Ct);
        await account.HookAsync(receiver.Url(), Ct, "video_uploaded");
        await _store.UploadedAsync(account.Id);
        var requests = await receiver.WaitAsync(2);
        Assert.InRange(Stopwatch.GetElapsedTime(requests[0].At, requests[1].At).TotalSeconds, 2.9, 10);
    }

    [Fact]
    public async Task A_ping_is_sent_like_an_event()
    {
        var host = await shared.HostAsync(TestAccount.Nearby);
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        var account = await TestAccount.RegisterAsync(host, Ct);
        var webhook = await account.HookAsync(receiver.Url(), Ct);
        var ping = await account.SendAsync(HttpMethod.Post, $"{Path}/{webhook}/test", null, 202, Ct);
        var request = (await receiver.WaitAsync(1))[0];
        Assert.Equal((ping.GetProperty("id").GetGuid(), "webhook.test"), (request.Id, request.Event));
        Assert.Equal(webhook, JsonElement.Parse(request.Body).GetProperty("data").GetProperty("webhook_id").GetGuid());
        Assert.Equal("True", await VerifyAsync(request.Body, request.Headers["X-Webhook-Signature"], "the secret"));
    }

    /// <summary>The specification's example, verbatim.</summary>
    private static async Task<string> VerifyAsync(byte[] payload, string signature, string secret)
    {
        const string Snippet = """
            import hmac
            import hashlib

            def verify_webhook(payload, signature, secret):
                expected = 'sha256=' + hmac.new(
                    secret.encode(),
                    payload.encode(),
                    hashlib.sha256
                ).hexdigest()
                return hmac.compare_digest(expected, signature)
            """;
        const string Call =
            "\n\nimport sys\nsys.stdin.reconfigure(encoding='utf-8', newline='')\nprint(verify_webhook(sys.stdin.read(), "
            + "sys.argv[1], sys.argv[2]))\n";
        using var python = Process.Start(
            new ProcessStartInfo(TestPrograms.Python, ["-X", "utf8", "-c", Snippet + Call, signature, secret])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await python.StandardInput.BaseStream.WriteAsync(payload, Ct);
        python.StandardInput.Close();
        var answer = await python.StandardOutput.ReadToEndAsync(Ct);
        await python.WaitForExitAsync(Ct);
        Assert.Equal(0, python.ExitCode);
        return answer.Trim();
    }
}
