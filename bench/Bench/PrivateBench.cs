using System.Net.Http.Json;
using System.Text.Json;

namespace Bench;

/// <summary>
/// Measures requests of 16 clients for a cached segment of a private video with a playback token, through the gateway and directly to a
/// replica. The peer is the same segment of a video that needs no token.
/// </summary>
internal static class PrivateBench
{
    private const int Clients = 16;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var source = await Sources.VideoAsync(session, "1280x720", session.Quick ? 10 : 40, noise: 40, ct);
        var platform = await session.StartAsync(new(), ct);
        platform.Http.DefaultRequestHeaders.Authorization = new("Bearer", (await platform.AccountAsync(ct)).Token);
        var open = await platform.UploadAsync(source, ct);
        var secret = await platform.UploadAsync(source, ct);
        foreach (var video in (Guid[])[open, secret])
        {
            await StatusClient.ReadyAsync(platform.Gateway, video, ct);
        }

        var path = (await SegmentsBench.ColdAsync(platform, open, ct)).MaxBy(segment => segment.Bytes).Path;
        var token = await HideAsync(platform, secret, ct);
        var withToken = $"{path.Replace($"{open}", $"{secret}", StringComparison.Ordinal)}?token={token}";
        foreach (var (address, what) in ((string, string)[])[(path, "without"), (withToken, "with")])
        {
            Session.Print($"{(await platform.Http.GetByteArrayAsync(address, ct)).Length / 1e6:0.000} MB {what} a token");
        }

        Dictionary<string, Uri> targets = new(StringComparer.Ordinal)
        {
            ["gateway"] = new(platform.Gateway, path),
            ["gateway, token"] = new(platform.Gateway, withToken),
            ["replica"] = new(platform.Endpoint("streaming-api-1"), path),
            ["replica, token"] = new(platform.Endpoint("streaming-api-1"), withToken),
        };
        var comparison = await Comparison.RunAsync(session, targets, most: 10, seconds: 2, (target, seconds) =>
            Load.RunAsync(session, target, Clients, seconds, ct)
        );
        comparison.Print();
        var gateway = comparison.Ratio("gateway, token", "gateway");
        Session.Print($"replica, with a token over without: {comparison.Ratio("replica, token", "replica").Text()} (aim 0.9)");
        Session.Print($"gateway, with a token over without: {gateway.Text()} (aim 0.9)");
        return gateway.Median;
    }

    /// <summary>Makes a video private.</summary>
    /// <returns>The token of an account with a grant, which is the kind that costs most to check.</returns>
    private static async Task<string> HideAsync(Platform platform, Guid video, CancellationToken ct)
    {
        using var hidden = await platform.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "private" }, ct);
        hidden.EnsureSuccessStatusCode();
        var viewer = await platform.AccountAsync(ct);
        using var granted = await platform.Http.PutAsJsonAsync($"/api/v1/videos/{video}/access/{viewer.Id}", new { role = "viewer" }, ct);
        granted.EnsureSuccessStatusCode();
        using HttpRequestMessage request = new(HttpMethod.Get, $"/api/v1/public/videos/{video}");
        request.Headers.Authorization = new("Bearer", viewer.Token);
        using var opened = await platform.Http.SendAsync(request, ct);
        opened.EnsureSuccessStatusCode();
        return (await opened.Content.ReadFromJsonAsync<JsonElement>(ct)).GetProperty("poster").GetString()!.Split("token=")[1];
    }
}
