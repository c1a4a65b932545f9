using FaultRun.Clients;
using FaultRun.Faults;

namespace FaultRun;

/// <summary>Runs the clients of a new account during one seed's faults, lets the platform recover, and deletes everything.</summary>
public sealed class SeededRun : IDisposable
{
    /// <summary>Object cleanup looks at a deleted video for the last time after 10 minutes.</summary>
    private const double CleanupSeconds = 660;

    private const double WebhookSeconds = 120;

    /// <summary>An uploader deletes every fifth video while it is being processed.</summary>
    private const int WithdrawEvery = 5;

    private readonly string _folder = Directory.CreateTempSubdirectory("fault-run-").FullName;
    private readonly CancellationTokenSource _faultsOver = new();
    private readonly CancellationTokenSource _runOver = new();
    private readonly List<string> _unseenRecordings = [];
    private readonly TestCluster _cluster;
    private readonly History _history;
    private readonly Api _account;
    private readonly Api _anonymous;
    private readonly Player _player;
    private readonly Owner _owner;

    private SeededRun(string clusterScript, string historyPath)
    {
        _cluster = new(clusterScript);
        _history = new(historyPath);
        _account = new(TestCluster.Gateway, _history, timeoutSeconds: 15);
        _anonymous = new(TestCluster.Gateway, _history, timeoutSeconds: 12);
        _player = new(_anonymous, _history, _folder);
        _owner = new(_account, _player, _history);
    }

    /// <summary>Writes the history of a run. The platform must be installed with this project's values.yaml.</summary>
    public static async Task RecordAsync(int seed, string clusterScript, string historyPath)
    {
        await TestCluster.RequireAsync();
        using SeededRun run = new(clusterScript, historyPath);
        await run.RunAsync(seed);
    }

    public void Dispose()
    {
        Array.ForEach<IDisposable>([_account, _anonymous, _history, _faultsOver, _runOver], owned => owned.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    private async Task RunAsync(int seed)
    {
        using PodWatch pods = new();
        var clips = await Task.WhenAll(new[] { 7, 9, 13 }.Select(seconds => Clip.CreateAsync(_folder, seconds, 52_000 / seconds)));
        var show = await Clip.CreateAsync(_folder, 8, 100);
        await pods.ReadyAsync();
        var before = await _cluster.ListBucketAsync();
        await _account.RegisterAsync();
        await using var webhooks = await WebhookListener.StartAsync(_account, _history, TestCluster.OwnAddress);

        Random random = new(seed);
        Protocol[] protocols = [Protocol.Form, Protocol.Parts, Protocol.Tus];
        var writers = Task.WhenAll([
            .. protocols.Select(protocol => UploadAsync(protocol, clips, new(random.Next()))),
            BroadcastAsync(show),
        ]);
        var viewers = Task.WhenAll(ViewAsync(new(random.Next())), ViewAsync(new(random.Next())));
        await Wait.SecondsAsync(2);
        var only = Environment.GetEnvironmentVariable("FAULT_KIND");
        await new Injector(_cluster, pods, _history).RunAsync(Schedule.Of(seed).Where(fault => only is null || $"{fault.Kind}" == only));
        await _faultsOver.CancelAsync();

        await writers;
        await _history.AttemptAsync("recovery", pods.ReadyAsync);
        await _history.AttemptAsync("replay", _owner.ReplayAsync);
        await _history.AttemptAsync("cleanup", () => CleanUpAsync(before));
        await Wait.AtMostAsync(WebhookSeconds, () => Task.FromResult(!Checker.MissingWebhooks(_history.Snapshot()).Any()));
        await _runOver.CancelAsync();
        await viewers;
    }

    private async Task RepeatAsync(string actor, Func<Task> step, double pauseSeconds, CancellationToken over)
    {
        for (; !over.IsCancellationRequested; await Wait.SecondsAsync(pauseSeconds))
        {
            await _history.AttemptAsync(actor, step);
        }
    }

    private Task ViewAsync(Random random) => RepeatAsync("viewer", () => _player.RevisitAsync(random), 0.5, _runOver.Token);

    private Task UploadAsync(Protocol protocol, Clip[] clips, Random random)
    {
        var count = (int)protocol;
        return RepeatAsync(
            $"{protocol} uploader",
            () => _owner.UploadAsync(protocol, clips[random.Next(clips.Length)], withdraws: ++count % WithdrawEvery == 0),
            pauseSeconds: 10,
            _faultsOver.Token
        );
    }

    private async Task BroadcastAsync(Clip show)
    {
        Broadcaster broadcaster = new(_account, _player, _history, TestCluster.Ingest, show);
        List<Task> recordings = [];
        await RepeatAsync("broadcaster", OnceAsync, 1, _faultsOver.Token);
        await Task.WhenAll(recordings);

        async Task OnceAsync()
        {
            var (video, wasSeen) = await broadcaster.BroadcastAsync(_faultsOver.Token);
            if (wasSeen)
            {
                recordings.Add(_history.AttemptAsync("recording", () => _owner.FollowRecordingAsync(video)));
            }
            else
            {
                _unseenRecordings.Add(video);
            }
        }
    }

    private async Task CleanUpAsync(IReadOnlyList<string> before)
    {
        var keys = await ListAsync();
        _history.Add(new BucketListed(IsFinal: false, keys));
        await _owner.DeleteAllAsync();
        await Wait.AtMostAsync(CleanupSeconds, async () =>
        {
            await Task.WhenAll(_unseenRecordings.Select(video => _account.SendAsync(HttpMethod.Delete, $"/api/v1/videos/{video}")));
            return (keys = await ListAsync()).Count == 0;
        });
        _history.Add(new BucketListed(IsFinal: true, keys));

        async Task<List<string>> ListAsync() => [.. (await _cluster.ListBucketAsync()).Except(before)];
    }
}
