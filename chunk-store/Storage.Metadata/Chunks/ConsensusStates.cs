namespace Storage.Metadata.Chunks;

/// <summary>Reports the progress of a chunk's consensus, from the record or, if there is none yet, from the acceptors.</summary>
internal sealed class ConsensusStates(DecisionStore decisions, Reconciliation reconciliation)
{
    public async Task<ConsensusBody?> OfAsync(string chunkId, CancellationToken ct)
    {
        var known = await decisions.KnownAsync(chunkId, videoId: null, acceptors: null, ct);
        if (known.Acceptors is null)
        {
            return null;
        }

        if (known.Decision is { } decision)
        {
            return new(chunkId, known.Ballot, known.Ballot, UrlsOf(decision), "committed");
        }

        var states = await reconciliation.StatesAsync(chunkId, known.Acceptors, ct);
        var promised = states.Select(state => state.Promised).DefaultIfEmpty().Max();
        var accepted = states.MaxBy(state => state.AcceptedBallot) ?? AcceptorState.None;
        return new(
            chunkId,
            promised,
            accepted.AcceptedBallot,
            ChunkDecision.TryParse(accepted.AcceptedValue, out var proposed) ? UrlsOf(proposed) : null,
            accepted.AcceptedBallot > 0 ? "accept"
                : promised > 0 ? "prepare"
                : "none"
        );
    }

    private static string UrlsOf(ChunkDecision decision) =>
        JsonSerializer.Serialize(decision.Urls, DecisionJson.Default.IReadOnlyListString);
}
