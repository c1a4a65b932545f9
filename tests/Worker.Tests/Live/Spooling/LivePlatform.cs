using System.Net.NetworkInformation;
using Live.Ingest;
using Live.Tests;

namespace Worker.Tests.Live.Spooling;

/// <summary>Live.Api, an ingest that can be killed, and an object store that can be cut off from Live.Api.</summary>
internal sealed class LivePlatform(TestStore store) : IAsyncDisposable
{
    private readonly int _port = FreePorts.Tcp();
    private readonly int _metricsPort = FreePorts.Tcp();
    private readonly List<IAsyncDisposable> _processes = [];

    public static TimeSpan Patience { get; } = Timely.Within(120);

    public TestStore Store => store;

    public TcpProxy Storage { get; } = new("127.0.0.1", store.Storage.Port);

    public string Spool { get; } = Sources.NewFolder("spool");

    public LiveHost Api { get; private set; } = null!;

    public ProductProcess Ingest { get; private set; } = null!;

    private (string, string) IngestUrl => ("Streams:IngestUrl", $"rtmp://127.0.0.1:{_port}/live");

    public static async Task<LivePlatform> StartAsync(Servers servers, params (string, string)[] settings)
    {
        LivePlatform live = new(await servers.CreateStoreAsync(Ct));
        live.Api = await LiveHost.StartAsync(live.Store, [live.IngestUrl, live.Store.StorageAt(live.Storage.Port), .. settings]);
        return live;
    }

    /// <param name="diskBytes">Gives the spool a file system of this size, which only the ingest sees.</param>
    public async Task StartIngestAsync(string setting = "", int? diskBytes = null)
    {
        Ingest = new(
            diskBytes is null ? [] : ["unshare", "-rm", "sh", "-c", $"mount -t tmpfs -o size={diskBytes} spool $0 && exec \"$@\"", Spool],
            typeof(IngestServer).Assembly.Location,
            [
                "--urls=http://127.0.0.1:0",
                "--Ingest:Address=127.0.0.1",
                $"--Ingest:Port={_port}",
                $"--Ingest:LiveApi={Api.Http.BaseAddress!.Authority}",
                $"--Ingest:Secret={LiveHost.PlaySecret}",
                $"--Spool:Path={Spool}",
                $"--Metrics:Port={_metricsPort}",
                "--Metrics:Address=127.0.0.1",
                setting,
            ],
            []
        );
        _processes.Add(Ingest);
        await Poll.UntilAsync(
            () => Ingest.HasExited || IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(each => each.Port == _port),
            Patience,
            "the ingest"
        );
        Assert.False(Ingest.HasExited, Ingest.Output);
    }

    public WorkerProcess StartWorker(params (string, string)[] settings)
    {
        var worker = WorkerProcess.Start(
            store,
            [IngestUrl, ("Streams:PlaySecret", LiveHost.PlaySecret), ("Worker:Slots", "2"), .. settings]
        );
        _processes.Add(worker);
        return worker;
    }

    /// <param name="settings">Members of a JSON object.</param>
    public async Task<OwnChannel> ChannelAsync(string settings = "\"reconnectSeconds\":1")
    {
        var (_, token) = await Api.AccountAsync();
        var created = (await Api.SendAsync("POST", "/api/v1/channels", $$"""{"title":"Sunday",{{settings}}}""", token)).Json;
        return new(this, $"{created.GetProperty("id")}", token, $"{created.GetProperty("pushUrl")}");
    }

    /// <summary>Waits for a stream's recording, and returns the numbers of its frames.</summary>
    public async Task<List<int>> FramesAsync(string streamId) =>
        await NumberedFrames.InAsync(await store.RecordingAsync(streamId, Patience));

    public Task<List<string>> LossesAsync() => store.QueryAsync("select unnest(recording_losses) from videos", row => row.GetString(0));

    public Task<string> MetricsAsync() => Api.Http.GetStringAsync($"http://127.0.0.1:{_metricsPort}/metrics");

    public Task UntilSpoolIsEmptyAsync() => Poll.UntilAsync(() => Directory.GetDirectories(Spool).Length == 0, Patience, "an empty spool");

    public async ValueTask DisposeAsync()
    {
        foreach (var each in (IAsyncDisposable[])[.. _processes, Api, Storage, store])
        {
            await each.DisposeAsync();
        }
    }
}

internal sealed record OwnChannel(LivePlatform Live, string Id, string Token, string PushUrl)
{
    public Task<bool> PushAsync(NumberedFrames frames, bool isRealTime = true) => Ingest.PushToAsync(PushUrl, frames.Tags(isRealTime));

    public async Task<string> CallAsync(string method, string below = "", string? body = null) =>
        (await Live.Api.SendAsync(method, $"/api/v1/channels/{Id}{below}", body, Token)).Text;

    /// <summary>Waits until the owner reads the text.</summary>
    public Task UntilAsync(string text) =>
        Poll.UntilAsync(() => CallAsync("GET"), body => body.Contains(text, StringComparison.Ordinal), LivePlatform.Patience, text);

    /// <summary>Returns the id of the latest broadcast.</summary>
    public Task<string> BroadcastAsync() =>
        Live.Store.ScalarAsync<string>("select id from streams where channel_id = $1 order by accepted_at desc limit 1", Id);
}
