using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>
/// Records decisions that a crash left unrecorded. If any acceptor holds a value, proposes it again, so that it is certainly chosen, and
/// records the result. If none does, no commit was confirmed.
/// </summary>
internal sealed partial class Reconciliation(
    DecisionStore decisions,
    ChunkCommits commits,
    AcceptorPeers peers,
    ILogger<Reconciliation> logger
)
{
    private const int MaxPerPass = 64;

    private static readonly TimeSpan _stateWithin = TimeSpan.FromSeconds(3);

    public async Task PassAsync(CancellationToken ct)
    {
        foreach (var (chunkId, acceptors) in await decisions.ClaimUnrecordedAsync(MaxPerPass, ct))
        {
            var highest = (await StatesAsync(chunkId, acceptors, ct)).MaxBy(state => state.AcceptedBallot);
            if (
                ChunkDecision.TryParse(highest?.AcceptedValue, out var accepted)
                && await commits.DecideAsync(accepted, acceptors, isFirst: false, ct) is var (chosen, ballot)
            )
            {
                await decisions.RecordAsync(chosen, ballot, ct);
                Log.Recorded(logger, chunkId, ballot);
            }
        }
    }

    /// <summary>Omits acceptors that do not answer.</summary>
    public async Task<IReadOnlyList<AcceptorState>> StatesAsync(string chunkId, IReadOnlyList<string> acceptors, CancellationToken ct)
    {
        using var limited = ct.Within(_stateWithin);
        var states = await Task.WhenAll(
            acceptors.Select(async acceptor =>
            {
                try
                {
                    return await peers.Of(acceptor).StateAsync(chunkId, limited.Token);
                }
                catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
                {
                    return null;
                }
            })
        );
        return [.. states.OfType<AcceptorState>()];
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Recovered the decision on chunk {ChunkId} from its acceptors (ballot {Ballot})")]
        public static partial void Recorded(ILogger logger, string chunkId, long ballot);
    }
}
