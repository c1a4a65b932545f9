using System.Text.Json.Serialization;

namespace Storage.Protocol.Consensus;

/// <summary>A message from Storage.Metadata to a node's acceptor. Many share one <c>POST /consensus</c> and one fsync.</summary>
/// <param name="Kind">
/// <c>prepare</c>, <c>accept</c>, <c>state</c> (changes nothing) or <c>holds</c> (no consensus: whether the node has the chunk intact).
/// </param>
/// <param name="Value">Only for <c>accept</c>.</param>
/// <param name="Checksum">Only for <c>holds</c>: 64 lower-case hex digits.</param>
/// <param name="Acceptor">
/// The intended acceptor's id, or <see langword="null"/> for any. A node that has lost its folder has another id and abstains.
/// </param>
public sealed record AcceptorRequest(
    string Kind,
    string ChunkId,
    long Ballot = 0,
    string? Value = null,
    string? Checksum = null,
    string? Acceptor = null
)
{
    public const string Prepare = "prepare";
    public const string Accept = "accept";
    public const string State = "state";
    public const string Holds = "holds";
}

/// <param name="Granted">
/// For <c>state</c>, <see langword="false"/> if the acceptor abstains. For <c>holds</c>, whether the node has the chunk with that checksum.
/// </param>
public sealed record AcceptorAnswer(bool Granted, long Promised = 0, long AcceptedBallot = 0, string? AcceptedValue = null);

public sealed record AcceptorBatch(IReadOnlyList<AcceptorRequest> Requests)
{
    /// <summary>Maximum number of requests in one POST.</summary>
    public const int MaxRequests = 256;
}

/// <summary>In the order of the requests.</summary>
public sealed record AcceptorAnswers(IReadOnlyList<AcceptorAnswer> Answers);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AcceptorBatch))]
[JsonSerializable(typeof(AcceptorAnswers))]
public sealed partial class ConsensusJson : JsonSerializerContext;
