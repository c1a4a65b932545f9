namespace Storage.Protocol.Consensus;

/// <summary>An acceptor's durable state for one chunk. Zero means none yet.</summary>
/// <param name="Promised">Lower ballots are refused.</param>
/// <param name="AcceptedBallot">The highest ballot in which a value was accepted.</param>
public sealed record AcceptorState(long Promised, long AcceptedBallot, string? AcceptedValue)
{
    public static readonly AcceptorState None = new(0, 0, null);
}

/// <summary>Stores an acceptor's state: in a node's log, or on a simulated disk.</summary>
public interface IAcceptorLog
{
    /// <summary>Returns the last state that was written successfully or found at startup, never one that a crash could undo.</summary>
    ValueTask<AcceptorState> ReadAsync(string chunkId, CancellationToken ct);

    /// <summary>
    /// Completes when the state is durable. A failed write has no effect until a restart, but can reappear then. Later writes for the chunk
    /// must override it.
    /// </summary>
    Task WriteAsync(string chunkId, AcceptorState state, CancellationToken ct);
}

/// <summary>
/// A remote acceptor: a node over HTTP, or one in a simulated network. A missing or invalid answer throws <see cref="IOException"/>,
/// <see cref="HttpRequestException"/>, <see cref="TimeoutException"/> or <see cref="System.Text.Json.JsonException"/>.
/// </summary>
public interface IAcceptorPeer
{
    Task<AcceptorAnswer> PrepareAsync(string chunkId, long ballot, CancellationToken ct);

    Task<AcceptorAnswer> AcceptAsync(string chunkId, long ballot, string value, CancellationToken ct);
}
