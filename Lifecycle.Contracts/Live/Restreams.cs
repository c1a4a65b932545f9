using System.Text.Json;
using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Live;

public static class RestreamStatuses
{
    /// <summary>Nothing is broadcast, or only a rehearsal.</summary>
    public const string Idle = "idle";

    /// <summary>The first attempt runs, or the connection waits for a key frame.</summary>
    public const string Connecting = "connecting";

    public const string Live = "live";

    /// <summary>The last attempt failed. The ingest tries again until the broadcast ends.</summary>
    public const string Retrying = "retrying";
}

/// <summary>What an ingest reports about a broadcast's targets. Live.Api responds with the targets that it should have.</summary>
public sealed record RestreamCall(string StreamId, IReadOnlyList<RestreamReport> Reports);

public sealed record RestreamReport(Guid Id, string Status, string? Error);

public sealed record RestreamOrder(Guid Id, string Url, string Key)
{
    public override string ToString() => Id.ToString(); // without the key
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RestreamCall))]
[JsonSerializable(typeof(RestreamOrder[]))]
public sealed partial class RestreamCallJson : JsonSerializerContext;
