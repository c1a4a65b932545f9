using System.Collections.Concurrent;

namespace Storage.Protocol.Consensus;

/// <summary>
/// A node's acceptor, for all chunks. Handles calls for one chunk one at a time, and answers only when its state is durable. A node that
/// has lost its disk is a new acceptor, so messages name the acceptor they are for (<see cref="AcceptorRequest.Acceptor"/>).
/// </summary>
public sealed class Acceptor(IAcceptorLog log)
{
    /// <summary>The running call of each chunk. Chunks share no locks, because they could then not share an fsync.</summary>
    private readonly ConcurrentDictionary<string, Task> _running = new(StringComparer.Ordinal);

    /// <summary>
    /// Grants only a ballot above every promise. The same ballot is not granted twice, so two proposers that drew it cannot both get a
    /// majority.
    /// </summary>
    public Task<AcceptorAnswer> PrepareAsync(string chunkId, long ballot, CancellationToken ct) =>
        LockedAsync(
            chunkId,
            async state =>
            {
                if (ballot <= state.Promised)
                {
                    return new(false, state.Promised);
                }

                await WriteAsync(chunkId, state with { Promised = ballot });
                return new(true, ballot, state.AcceptedBallot, state.AcceptedValue);
            },
            ct
        );

    /// <summary>
    /// Grants a ballot that is not below the promise. Grants a repeated accept again, but never another value in the same ballot.
    /// </summary>
    public Task<AcceptorAnswer> AcceptAsync(string chunkId, long ballot, string value, CancellationToken ct) =>
        LockedAsync(
            chunkId,
            async state =>
            {
                if (
                    ballot < Proposer.FirstBallot
                    || ballot < state.Promised
                    || (ballot == state.AcceptedBallot && value != state.AcceptedValue)
                )
                {
                    return new(false, state.Promised);
                }

                if (ballot > state.AcceptedBallot)
                {
                    await WriteAsync(chunkId, new(ballot, ballot, value));
                }

                return new(true, ballot);
            },
            ct
        );

    public async Task<AcceptorAnswer> StateAsync(string chunkId, CancellationToken ct)
    {
        var state = await log.ReadAsync(chunkId, ct);
        return new(true, state.Promised, state.AcceptedBallot, state.AcceptedValue);
    }

    /// <summary>Ignores the caller's cancellation: the next call must not start while it is unknown what the log will contain.</summary>
    private Task WriteAsync(string chunkId, AcceptorState state) => log.WriteAsync(chunkId, state, CancellationToken.None);

    private async Task<AcceptorAnswer> LockedAsync(string chunkId, Func<AcceptorState, Task<AcceptorAnswer>> answer, CancellationToken ct)
    {
        TaskCompletionSource ended = new();
        while (_running.GetOrAdd(chunkId, ended.Task) is var running && running != ended.Task)
        {
            await running.WaitAsync(ct);
        }

        try
        {
            return await answer(await log.ReadAsync(chunkId, ct));
        }
        finally
        {
            _running.TryRemove(chunkId, out _);
            ended.SetResult();
        }
    }
}
