using Lifecycle.Contracts.Live;

namespace Live.Ingest.Spooling;

/// <summary>Keeps each push in a folder until its recording has it (ADR 66), and continues with those of an earlier process.</summary>
internal sealed class Spool(SpoolSpace space, PushSender sender, IOptions<SpoolOptions> options, TimeProvider time, ILogger<Spool> logger)
    : IHostedService,
        IDisposable
{
    /// <summary>Time to send the last pieces, because a pod's disk can end with it.</summary>
    private static readonly TimeSpan _drainWithin = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly List<Task> _sending = [];
    private readonly CancellationTokenSource _stop = new();

    public SpooledPush Begin(PushTicket ticket)
    {
        var push = Open(ticket);
        Send(push);
        return push;
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        var folders = Directory.Exists(options.Value.Path) ? Directory.GetDirectories(options.Value.Path) : [];
        foreach (var push in folders.Select(folder => PushTicket.Parse(Path.GetFileName(folder))).OfType<PushTicket>().Select(Open))
        {
            push.Recover();
            Send(push);
        }

        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        Task all;
        lock (_gate)
        {
            all = Task.WhenAll(_sending);
        }

        _stop.CancelAfter(_drainWithin);
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => _stop.Dispose();

    private SpooledPush Open(PushTicket ticket) => new(ticket, Path.Combine(options.Value.Path, ticket.ToString()), space, time, logger);

    private void Send(SpooledPush push)
    {
        lock (_gate)
        {
            _sending.RemoveAll(each => each.IsCompleted);
            _sending.Add(sender.RunAsync(push, _stop.Token));
        }
    }
}
