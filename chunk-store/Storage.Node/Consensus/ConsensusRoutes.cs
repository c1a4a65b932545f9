using System.Text.Json;
using Storage.Protocol.Consensus;

namespace Storage.Node.Consensus;

/// <summary><c>POST /consensus</c>: a batch of the metadata service's requests to this node's acceptor.</summary>
public sealed partial class ConsensusRoutes(NodeStore store, ILogger<ConsensusRoutes> logger)
{
    /// <summary>Maximum characters of an accepted value, which holds a checksum, a size and a few addresses.</summary>
    private const int MaxValue = 64 << 10;

    private const int RetryAfterSeconds = 1;

    public static void Map(IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/consensus", static (HttpContext context, ConsensusRoutes consensus) =>
                consensus.AnswerAsync(context, context.RequestAborted)
            )
            .RequireRole(StoreRole.Node);

    private async Task<IResult> AnswerAsync(HttpContext context, CancellationToken ct)
    {
        AcceptorBatch? batch;
        try
        {
            batch = await JsonSerializer.DeserializeAsync(context.Request.Body, ConsensusJson.Default.AcceptorBatch, ct);
        }
        catch (JsonException)
        {
            return Malformed("The body is not a valid batch of acceptor requests.");
        }

        if (batch is not { Requests: { } requests })
        {
            return Malformed("requests is missing.");
        }

        if (requests.Count > AcceptorBatch.MaxRequests)
        {
            return new DetailResult(Status413PayloadTooLarge, $"A batch can have at most {AcceptorBatch.MaxRequests} requests.");
        }

        for (var index = 0; index < requests.Count; index++)
        {
            if (!IsValid(requests[index]))
            {
                return Malformed($"requests[{index}] is not a valid prepare, accept, state or holds request.");
            }
        }

        try
        {
            // The requests run together, so that their writes share one batch of the log. None is cancelled with the HTTP request, because
            // its outcome must be known.
            return PlainJson.Answer(
                new AcceptorAnswers(await Task.WhenAll(requests.Select(AnswerAsync))),
                ConsensusJson.Default.AcceptorAnswers
            );
        }
        catch (IOException exception)
        {
            Log.NotDurable(logger, requests.Count, exception.Message);
            return new DetailResult(Status503ServiceUnavailable, "The acceptor's log cannot be written.", RetryAfterSeconds);
        }
    }

    private async Task<AcceptorAnswer> AnswerAsync(AcceptorRequest request)
    {
        if (request.Kind == AcceptorRequest.Holds)
        {
            return new(
                store.Log.Find(request.ChunkId) is { IsCorrupt: false } entry
                    && Checksum.TryParse(request.Checksum, out var hex)
                    && hex == entry.ChecksumHex
            );
        }

        if (request.Acceptor is { } meant && meant != store.Identity.AcceptorId)
        {
            Log.Abstains(logger, request.ChunkId, "the request is for the acceptor of another data folder");
            return new(false);
        }

        try
        {
            var (id, ballot) = (request.ChunkId, request.Ballot);
            return request.Kind switch
            {
                AcceptorRequest.Prepare => await store.Acceptor.PrepareAsync(id, ballot, CancellationToken.None),
                AcceptorRequest.Accept => await store.Acceptor.AcceptAsync(id, ballot, request.Value!, CancellationToken.None),
                _ => await store.Acceptor.StateAsync(id, CancellationToken.None),
            };
        }
        catch (InvalidDataException exception)
        {
            // An acceptor that has lost its state must not guess. It abstains for this chunk, and the others decide.
            Log.Abstains(logger, request.ChunkId, exception.Message);
            return new(false);
        }
    }

    private static bool IsValid(AcceptorRequest? request) =>
        request is { ChunkId: { } id }
        && ChunkNames.IsValid(id)
        && request.Kind switch
        {
            AcceptorRequest.Prepare => request.Ballot > 0,
            AcceptorRequest.Accept => request is { Ballot: > 0, Value.Length: > 0 and <= MaxValue },
            AcceptorRequest.State => true,
            AcceptorRequest.Holds => Checksum.TryParse(request.Checksum, out _),
            _ => false,
        };

    private static DetailResult Malformed(string detail) => new(Status400BadRequest, detail);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "A batch of {Requests} consensus messages could not be made durable: {Reason}")]
        public static partial void NotDurable(ILogger logger, int requests, string reason);

        [LoggerMessage(LogLevel.Warning, "Abstains from consensus on {ChunkId}: {Reason}")]
        public static partial void Abstains(ILogger logger, string chunkId, string reason);
    }
}
