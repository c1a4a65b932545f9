using FaultRun.Clients;

namespace FaultRun;

/// <param name="OwnAddress">Where the platform reaches this process.</param>
public sealed record Target(Uri Gateway, string Ingest, string OwnAddress, Func<Task<IReadOnlyList<string>>> ListBucketAsync)
{
    /// <summary>As in scripts/cluster/values.yaml.</summary>
    public static Credentials Admin { get; } = new("admin@example.com", "correct horse battery staple");
}

public sealed record Credentials(string Email, string Password);

/// <summary>Runs the clients of a new account, lets them finish, and deletes everything.</summary>
public sealed class ClientRun : IDisposable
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
    private readonly Target _target;
    private readonly History _history;
    private readonly Api _account;
    private readonly Api _guest;
    private readonly Api _anonymous;
    private readonly Player _player;
    private readonly Owner _owner;

    public ClientRun(Target target, History history)
    {
        (_target, _history) = (target, history);
        _account = new(target.Gateway, _history, timeoutSeconds: 15);
        _guest = new(target.Gateway, _history, timeoutSeconds: 12);
        _anonymous = new(target.Gateway, _history, timeoutSeconds: 12);
        _player = new(_anonymous, _history, _folder);
        _owner = new(_account, _player, _history);
    }

    public void Dispose()
    {
        Array.ForEach<IDisposable>([_account, _guest, _anonymous, _faultsOver, _runOver], owned => owned.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    /// <param name="faults">Clients begin new work until this has ended.</param>
    public async Task RunAsync(int seed, Func<Task> faults)
    {
        var clips = await Task.WhenAll(new[] { 7, 9, 13 }.Select(seconds => Clip.CreateAsync(_folder, seconds, 52_000 / seconds)));
        var show = await Clip.CreateAsync(_folder, 8, 100);
        var before = await _target.ListBucketAsync();
        var large = await Clip.CreateAsync(_folder, 3, 1500, lines: 360);
        using Api admin = new(_target.Gateway, _history, timeoutSeconds: 15);
        using Api leaver = new(_target.Gateway, _history, timeoutSeconds: 15);
        await admin.SignInAsync(Target.Admin);
        var heir = await _account.RegisterAsync();
        Handover handover = new(admin, leaver, (await leaver.RegisterAsync()).Id, new(leaver, _player, _history), heir.Email);
        await using var leaversWebhooks = await WebhookListener.StartAsync(leaver, _history, _target.OwnAddress);
        await using var webhooks = await WebhookListener.StartAsync(_account, _history, _target.OwnAddress);

        Random random = new(seed);
        Editor editor = new(_account, _owner, _history, new(random.Next()));
        Editor recorder = new(_account, _owner, _history, new(random.Next()));
        Keeper keeper = new(_account, _owner, _history);
        Sharer sharer = new(_account, _guest, (await _guest.RegisterAsync()).Id, _anonymous, _history);
        Protocol[] protocols = [Protocol.Form, Protocol.Parts, Protocol.Tus];
        var writers = Task.WhenAll([
            .. protocols.Select(protocol => UploadAsync(protocol, clips, new(random.Next()))),
            BroadcastAsync(show),
            RepeatAsync("editor", () => editor.EditAsync(clips), pauseSeconds: 10, _faultsOver.Token),
            RepeatAsync("sharer", () => ShareAsync(sharer, show), pauseSeconds: 20, _faultsOver.Token),
            RepeatAsync("recorder", () => recorder.RecordAndCutAsync(clips[0]), pauseSeconds: 20, _faultsOver.Token),
            RepeatAsync("archivist", () => keeper.ArchiveAsync(large), pauseSeconds: 20, _faultsOver.Token),
            RepeatAsync("trash", () => keeper.TrashAndRestoreAsync(show), pauseSeconds: 20, _faultsOver.Token),
            RepeatAsync("handover", () => keeper.TakeOverAsync(show, handover, sharer), pauseSeconds: 20, _faultsOver.Token),
        ]);
        var viewers = Task.WhenAll(
            ViewAsync(new(random.Next())),
            ViewAsync(new(random.Next())),
            RepeatAsync("guest", () => sharer.RevisitAsync(random), 0.5, _runOver.Token)
        );
        await _history.AttemptAsync("faults", faults);
        await _faultsOver.CancelAsync();

        await writers;
        await _history.AttemptAsync("replay", _owner.ReplayAsync);
        await _history.AttemptAsync("cleanup", () => CleanUpAsync(before, sharer));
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

    private async Task ShareAsync(Sharer sharer, Clip clip)
    {
        var video = await _owner.UploadPrivateAsync(clip);
        await sharer.LinkAsync(video);
        await sharer.GrantAsync(video);
    }

    private async Task BroadcastAsync(Clip show)
    {
        Broadcaster broadcaster = new(_account, _player, _history, _target.Ingest, show);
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

    private async Task CleanUpAsync(IReadOnlyList<string> before, Sharer sharer)
    {
        var keys = await ListAsync();
        _history.Add(new BucketListed(IsFinal: false, keys));
        await _owner.DeleteKeptAsync(fate: null);

        // Private videos stay until these requests have been made: their deletion would conceal access that has not ended.
        await Wait.SecondsAsync(Checker.HiddenWithinSeconds + 1);
        await Task.WhenAll(_player.RevisitAllAsync(), sharer.RevisitAllAsync());
        await _owner.DeleteKeptAsync(Hiding.Private);
        await Wait.AtMostAsync(CleanupSeconds, async () =>
        {
            await Task.WhenAll(_unseenRecordings.Select(_owner.EraseAsync));
            return (keys = await ListAsync()).Count == 0;
        });
        _history.Add(new BucketListed(IsFinal: true, keys));

        async Task<List<string>> ListAsync() => [.. (await _target.ListBucketAsync()).Except(before)];
    }
}
