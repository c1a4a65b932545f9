using System.Net;

namespace AppHost.Tests.Proxies;

public sealed class KeptConnectionTests
{
    private const string Segment = "/stream/01947210-5d20-7a8f-a1c4-6e9b30d2f584/segment/v1-720p-00001.m4s?token=a";

    private static readonly (string Path, int Bytes, int Status)[] _requests =
    [
        (Segment, 0, 200),
        ("/stream/show/manifest?_HLS_msn=3", 0, 200),
        ("/api/v1/a%3Fb%20%23%C3%A4+$1?q=%26+%3F", 10, 200),
        ("/api/v1/site/logo", 2 << 20, 200),
        ("/api/v1/videos", 2 << 20, 413),
        ("/api/v1/a%2Fb", 0, 400),
        ("/verdict", 0, 404),
        ("/closing", 0, 404),
    ];

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Busy_clients_lose_no_request_when_the_address_of_a_service_changes()
    {
        await using ImageGateway gateway = new();
        await gateway.StartAsync();
        var changes = ChangeAsync();
        await Task.WhenAll([changes, .. Enumerable.Range(0, 16).Select(_ => PlayAsync())]);

        await Poll.UntilAsync(async () => !await ClosesAsync(gateway.Http), Timely.Within(10), "a kept connection");

        async Task ChangeAsync()
        {
            await gateway.ChangeAddressAsync("second");
            await gateway.ChangeAddressAsync("third");
        }

        async Task PlayAsync()
        {
            while (!changes.IsCompleted)
            {
                Assert.NotEmpty(await gateway.Http.GetByteArrayAsync(Segment, Ct));
            }
        }
    }

    [Fact]
    public async Task A_stopping_gateway_responds_as_before_but_keeps_no_connection()
    {
        await using ImageGateway gateway = new();
        await gateway.StartAsync();
        var before = await SendAllAsync(gateway.Http);
        Assert.False(await ClosesAsync(gateway.Http));

        await gateway.AnnounceStopAsync();

        Assert.True(await ClosesAsync(gateway.Http));
        Assert.Equal(before, await SendAllAsync(gateway.Http));
    }

    private static async Task<bool> ClosesAsync(HttpClient client)
    {
        using var response = await client.GetAsync(Segment, Ct);
        return response.EnsureSuccessStatusCode().Headers.ConnectionClose == true;
    }

    private static Task<string[]> SendAllAsync(HttpClient client) =>
        Task.WhenAll(
            _requests.Select(async request =>
            {
                using ByteArrayContent body = new(new byte[request.Bytes]);
                using var response = await (
                    request.Bytes > 0 ? client.PutAsync(request.Path, body, Ct) : client.GetAsync(request.Path, Ct)
                );
                Assert.Equal((HttpStatusCode)request.Status, response.StatusCode);
                return await response.Content.ReadAsStringAsync(Ct);
            })
        );
}
