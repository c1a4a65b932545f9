using System.Text.Json;

namespace Streaming.Api;

/// <summary>Generates docs/openapi/streaming-api.json.</summary>
public sealed class StreamingDocument() : ApiDocument("Playback", "1.0.0", JsonNamingPolicy.CamelCase)
{
    private static readonly Dictionary<string, string> _inPaths = new()
    {
        ["id"] = "The id of a video, a live stream or a channel.",
        ["videoId"] = "The video's id.",
        ["track"] = "As in the multivariant playlist.",
        ["segmentId"] = "As in a playlist.",
        ["slideId"] = "As in the public video's slides.",
    };

    internal static ParameterDoc Token { get; } = new("token", "query", "A playback token, for a private video or live stream.");

    protected override string Description => "For developers of players. docs/integrating/playback.md has more details.";

    protected override ParameterDoc PathParameter(string name) => new(name, "path", _inPaths[name]);

    protected override void Derive(OperationDoc operation, RouteEndpoint route) =>
        operation
            .Fails(Problems.UnknownVideo)
            .Returns<ProblemBody>(409, "Not READY yet. See `state`, and try again after `Retry-After`", null, "application/problem+json");
}
