using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FaultRun.Clients;

internal static class WebhookListener
{
    private const string Events = "video_uploaded video_ready video_updated video_deleted stream_ready stream_completed stream_failed";

    /// <summary>Subscribes to the account's events, and records their deliveries until the result is disposed.</summary>
    public static async Task<IAsyncDisposable> StartAsync(Api api, History history, string host)
    {
        var secret = RandomNumberGenerator.GetHexString(32);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls($"http://{host}:0");
        builder.Services.AddSingleton<IHostLifetime>(new PassiveLifetime());
        var app = builder.Build();
        app.Run(async context =>
        {
            using MemoryStream body = new();
            await context.Request.Body.CopyToAsync(body, context.RequestAborted);
            var signature = Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), body.ToArray()));
            var isSigned = context.Request.Headers["X-Webhook-Signature"] == $"sha256={signature}";
            var json = JsonNode.Parse(body.ToArray())!;
            history.Add(new WebhookArrived($"{json["data"]!["id"]}", $"{json["event"]}", isSigned));
        });
        await app.StartAsync();
        var events = Events.Split(' ').ToDictionary(name => name, _ => true);
        (
            await api.SendAsync(
                HttpMethod.Post,
                "/api/v1/webhooks",
                new
                {
                    url = app.Urls.Single(),
                    events,
                    secret,
                }
            )
        ).Expect(201);
        return app;
    }

    /// <summary>The default lifetime would catch Ctrl+C and SIGTERM, and the faults would continue.</summary>
    private sealed class PassiveLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
