using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

internal enum CommitOutcome
{
    Committed,

    /// <summary>Too few of the request's nodes hold the chunk.</summary>
    NotHeld,

    /// <summary>The chunk is already committed with other content.</summary>
    Lost,

    /// <summary>Too few acceptors answered. The result is unknown, and the commit can be retried.</summary>
    Undecided,

    VideoDeleted,
}

/// <param name="Nodes">URLs of the nodes that hold the chunk.</param>
internal sealed record CommitResult(CommitOutcome Outcome, params IReadOnlyList<string> Nodes);

/// <summary>
/// Commits a chunk: finds the nodes that hold it, lets its acceptors choose, and records the decision. After a crash before the acceptors
/// have chosen, nothing is decided. After a later one, the same commit or <see cref="Reconciliation"/> finds the chosen value and records
/// it.
/// </summary>
internal sealed partial class ChunkCommits(
    DecisionStore decisions,
    PlacementStore placements,
    ChunkHolders holders,
    AcceptorGroups groups,
    AcceptorPeers peers,
    NodeDirectory directory,
    FaultPoints faults,
    TimeProvider time,
    ILogger<ChunkCommits> logger
)
{
    private static readonly TimeSpan _replyWithin = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _decidedWithin = TimeSpan.FromSeconds(8);

    private readonly Proposer _proposer = new(time, Random.Shared, _replyWithin);

    public async Task<CommitResult> CommitAsync(CommitRequest request, CancellationToken ct)
    {
        var found = await holders.FindAsync(request, ct);
        var isHeld = found.Count >= request.Quorum;
        // The same query fixes the acceptors, but only if enough nodes hold the chunk: a refused commit changes nothing.
        var known = await decisions.KnownAsync(
            request.ChunkId,
            request.VideoId,
            isHeld ? await groups.ChooseAsync(request.VideoId, ct) : null,
            ct
        );
        if (known.IsVideoDeleted)
        {
            return new(CommitOutcome.VideoDeleted);
        }

        if (known.Decision is { } decided && !decided.IsSameContent(ChunkHolders.Decision(request, [])))
        {
            return new(CommitOutcome.Lost);
        }

        if (known is { Decision: not null, IsPlaced: true })
        {
            // Already committed. This stays true when copies have moved or a node is unavailable.
            return new(CommitOutcome.Committed, found.Count > 0 ? UrlsOf(found) : await PlacedAsync(request.ChunkId, ct));
        }

        if (!isHeld)
        {
            return new(CommitOutcome.NotHeld);
        }

        var proposed = ChunkHolders.Decision(request, found);
        await faults.PassAsync(FaultPoint.ChunkGroupFixed, ct);
        return await DecideAsync(proposed, known.Acceptors!, known.IsMine, ct) is not ({ } chosen, var ballot)
            ? new(CommitOutcome.Undecided)
            : await RecordAsync(proposed, chosen, ballot, found, ct);
    }

    /// <summary>Lets the acceptors choose <paramref name="proposed"/>, or finds the value that they chose before.</summary>
    /// <returns><see langword="null"/> if too few of them answered.</returns>
    public async Task<(ChunkDecision Chosen, long Ballot)?> DecideAsync(
        ChunkDecision proposed,
        IReadOnlyList<string> acceptors,
        bool isFirst,
        CancellationToken ct
    )
    {
        if (acceptors.Count == 0)
        {
            return (proposed, Proposer.FirstBallot); // the first inserted record decides
        }

        using var limited = ct.Within(_decidedWithin);
        try
        {
            var value = proposed.ToValue();
            var proposal = await _proposer.ProposeAsync(proposed.ChunkId, value, [.. acceptors.Select(peers.Of)], isFirst, limited.Token);
            if (proposal.Value == value)
            {
                return (proposed, proposal.Ballot);
            }

            if (ChunkDecision.TryParse(proposal.Value, out var chosen))
            {
                return (chosen, proposal.Ballot);
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            // Acceptors that are too slow count as unavailable.
        }

        Log.Undecided(logger, proposed.ChunkId, string.Join(", ", acceptors));
        return null;
    }

    private async Task<CommitResult> RecordAsync(
        ChunkDecision proposed,
        ChunkDecision chosen,
        long ballot,
        IReadOnlyList<ChunkHolder> found,
        CancellationToken ct
    )
    {
        await faults.PassAsync(FaultPoint.ChunkChosen, ct);
        var (recorded, isVideoDeleted) = await decisions.RecordAsync(chosen, ballot, ct);
        await faults.PassAsync(FaultPoint.ChunkRecorded, ct);
        return isVideoDeleted ? new(CommitOutcome.VideoDeleted)
            : recorded.IsSameContent(proposed) ? new(CommitOutcome.Committed, UrlsOf(found))
            : new(CommitOutcome.Lost);
    }

    private static string[] UrlsOf(IReadOnlyList<ChunkHolder> found) => [.. found.Select(holder => holder.Url)];

    private async Task<IReadOnlyList<string>> PlacedAsync(string chunkId, CancellationToken ct) =>
        await placements.FindAsync(chunkId, ct) is { } placement ? (await directory.CurrentAsync(ct)).UrlsOf(placement.Nodes) : [];

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Chunk {ChunkId} is undecided: no quorum among its acceptors ({Acceptors})")]
        public static partial void Undecided(ILogger logger, string chunkId, string acceptors);
    }
}
