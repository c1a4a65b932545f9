using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.ServiceDefaults;

namespace AppHost.Tests.Proxies;

public sealed class HostRoutingTests
{
    /// <summary>A page calls the API as the web client does. The first middleware treats headers as Azure's proxy would.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Each_service_is_asked_by_its_own_name_and_still_knows_the_client()
    {
        var port = FreePorts.Tcp();
        await using var service = LocalServer.Create(builder =>
        {
            builder.Configuration["Gateway:RoutesByHost"] = "true";
            builder.Configuration["services:upload-api:http:0"] = $"http://127.0.0.10:{port}";
            builder.AddServiceDefaults(_ => false);
        });
        service.Use(
            (context, next) =>
            {
                context.Items["name"] = context.Request.Host.Host;
                (context.Request.Headers["X-Forwarded-For"], context.Request.Headers["X-Forwarded-Proto"]) = ("192.0.2.99", "http");
                return next(context);
            }
        );
        service.UseServiceDefaults();
        service.Run(RespondAsync);
        foreach (var (i, _) in LoneGateway.Upstreams.Index())
        {
            service.Urls.Add($"http://127.0.0.1{i}:{port}");
        }

        await service.StartAsync(Ct);
        await using var run = await LoneGateway.CreateAsync(
            i => $"server 127.0.0.1{i}:{port} max_fails=0; ",
            "--Gateway:RoutesByHost=true",
            "--Gateway:TrustedProxies=127.0.0.2"
        );
        await run.StartAsync(Ct);
        using var client = GatewayLimitTests.Client(run.Application.GetEndpoint("gateway", "http"), "127.0.0.2");
        client.DefaultRequestHeaders.Host = "video.example.com";
        client.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.1");
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        client.DefaultRequestHeaders.Add("X-Client-Address", "203.0.113.9"); // forged

        const string Client = "192.0.2.1 https://video.example.com";
        foreach (var (i, path) in ((string[])["/api/v1/videos", "/workers", "/stream/a/poster", "/streams", "/stats", "/upload"]).Index())
        {
            Assert.Equal($"127.0.0.1{i} {Client}", await client.GetStringAsync(path, Ct));
        }

        Assert.Equal($"127.0.0.12 {Client}", await client.GetStringAsync("/stream/a/manifest", Ct));
        Assert.Equal($"127.0.0.10 {Client}", await client.GetStringAsync("/library", Ct));
    }

    private static async Task RespondAsync(HttpContext context)
    {
        var seen = $"{context.Items["name"]} {context.Connection.RemoteIpAddress} {context.Request.Scheme}://{context.Request.Host}";
        if (context.Request.Path == "/library")
        {
            using var api = context.RequestServices.GetRequiredService<IHttpClientFactory>().CreateClient();
            using HttpRequestMessage request = new(HttpMethod.Get, "http://upload-api/api/v1/videos");
            request.ForwardClient(context);
            using var response = await api.SendAsync(request, context.RequestAborted);
            seen = await response.Content.ReadAsStringAsync(context.RequestAborted);
        }

        await context.Response.WriteAsync(seen, context.RequestAborted);
    }
}
