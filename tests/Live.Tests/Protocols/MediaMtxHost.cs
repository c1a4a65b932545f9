using System.Diagnostics;
using System.Net.NetworkInformation;
using System.Text.Json.Nodes;
using Live.Tests.Rtmp;
using Testing.Media;

namespace Live.Tests.Protocols;

/// <summary>MediaMTX, started by the AppHost's script with the settings of its manifest, in front of an ingest.</summary>
internal sealed class MediaMtxHost : IAsyncDisposable
{
    private OwnProcess _process = null!;

    public Dictionary<string, int> Ports { get; } =
        new(StringComparer.Ordinal)
        {
            ["HTTP"] = FreePorts.Tcp(),
            ["READ"] = FreePorts.Tcp(),
            ["CONTROL"] = FreePorts.Tcp(),
            ["SRT"] = FreePorts.Udp(),
            ["ICE"] = FreePorts.Udp(),
            ["INGEST"] = FreePorts.Tcp(),
        };

    public string[] IngestSettings =>
        [
            $"Secret={LiveHost.PlaySecret}",
            $"--urls=http://127.0.0.1:{Ports["INGEST"]}",
            "--MediaMtx:Host=127.0.0.1",
            $"--MediaMtx:RtmpPort={Ports["READ"]}",
            $"--MediaMtx:ApiPort={Ports["CONTROL"]}",
            "--MediaMtx:CheckSeconds=3600",
        ];

    public static async Task<MediaMtxHost> StartAsync()
    {
        MediaMtxHost host = new();
        ProcessStartInfo start = new(Repository.PathOf("VideoPlatform.AppHost/Servers/mediamtx"));
        var manifest = JsonNode.Parse(await File.ReadAllTextAsync(Repository.PathOf("tests/AppHost.Tests/aspire-manifest.json"), Ct))!;
        foreach (var (name, value) in manifest["resources"]!["mediamtx"]!["env"]!.AsObject())
        {
            start.Environment[name] = $"{value}"
                .Replace("{ingest.bindings.http.url}", $"http://127.0.0.1:{host.Ports["INGEST"]}", StringComparison.Ordinal)
                .Replace("{mediamtx-host.value}", "127.0.0.1", StringComparison.Ordinal);
        }

        foreach (var (name, port) in host.Ports)
        {
            start.Environment[$"{name}_PORT"] = $"{port}";
        }

        start.Environment["DATA"] = Sources.NewFolder("mediamtx");
        host._process = new(start);
        await ListensAsync(host.Ports["CONTROL"]); // it is opened last
        return host;
    }

    public static Task ListensAsync(int port) =>
        Poll.UntilAsync(
            () => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(each => each.Port == port),
            IngestHost.Within,
            $"a server on port {port}"
        );

    public async Task<OwnProcess> PushWhipAsync(string name, string key) =>
        Pushes.Loop(
            await Pushes.ClipAsync($"{Pushes.Avc} -c:a libopus"),
            $"-f whip -handshake_timeout 30000 -authorization {key} http://127.0.0.1:{Ports["HTTP"]}/live/{name}/whip"
        );

    public async Task<OwnProcess> PushSrtAsync(string clip, string name, string key) =>
        Pushes.Loop(clip, $"-f mpegts srt://127.0.0.1:{Ports["SRT"]}?streamid=publish:live/{name}:key:{key}", await Tool.WithSrtAsync());

    public async Task<(int Status, string Text)> GetAsync(string port, string path, string password)
    {
        using HttpClient http = new(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Authorization = new("Bearer", password);
        using var response = await http.GetAsync($"http://127.0.0.1:{Ports[port]}{path}", Ct);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(Ct));
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        Assert.DoesNotContain(IngestHost.Key, await _process.ExitedAsync(), StringComparison.Ordinal);
    }
}
