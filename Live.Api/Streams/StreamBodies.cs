using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Lifecycle.Store.Moderation;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Videos;
using Live.Api.Ingest;
using static Lifecycle.Store.Live.StreamTransitions;

namespace Live.Api.Streams;

/// <summary>The body of POST /streams.</summary>
/// <param name="StreamId">Must not have the form of a UUID, which is reserved for videos.</param>
public sealed record CreateStreamWorkflow(
    [property: RegularExpression(StreamIds.Pattern)] string StreamId,
    [property: Length(1, StreamRequestReader.MaxTitle)] string Title,
    string StartTime,
    [property: Length(1, StreamRequestReader.MaxEndpoints)] IReadOnlyList<IngestEndpoint> IngestEndpoints,
    IReadOnlyDictionary<string, string>? Metadata
);

/// <summary>The body of PUT /streams.</summary>
/// <param name="StreamId">Must not have the form of a UUID, which is reserved for videos.</param>
public sealed record UpdateStreamStatus(
    [property: RegularExpression(StreamIds.Pattern)] string StreamId,
    string Status,
    [property: MaxLength(StreamUpdateReader.MaxReason)] string? Reason
);

/// <summary>The answer to POST /streams; further fields are not allowed.</summary>
public sealed record AcceptedBody(string StreamId, string DetailType, string StateMachineArn, string AcceptedAt);

/// <summary>The answer to PUT /streams.</summary>
/// <param name="Reason">As in the request; absent if there was none, or an empty one.</param>
public sealed record UpdatedBody(string StreamId, string Status, string DetailType, string UpdatedAt, string? Reason);

/// <param name="PushUrl">The address to push to, with the key. Only the owner sees it; absent if the input comes from elsewhere.</param>
/// <param name="Error">Why the last input was refused; absent if it was accepted, or if there was none.</param>
/// <param name="Health">The condition of the current or last input; absent if none was shown.</param>
/// <param name="LastSegmentAt">When the newest segment that viewers can load ended.</param>
public sealed record IngestBody(
    IReadOnlyList<IngestEndpoint> Endpoints,
    string? PushUrl,
    string? Error,
    InputReport? Health,
    string? LastSegmentAt,
    PushAddresses? PushUrls
);

/// <param name="LeftAt">Absent for the current step.</param>
/// <param name="Seconds">The step's duration, up to now for the current step.</param>
/// <param name="Outcome">Started, Success, Failure, Ready, Failed or Timeout; absent for the current step.</param>
public sealed record StepBody(
    string State,
    string EnteredAt,
    string? LeftAt,
    double Seconds,
    int Attempts,
    string? Outcome,
    string? Reason
);

/// <param name="Attempt">The current step's attempt.</param>
/// <param name="Error">Why the workflow failed.</param>
/// <param name="Steps">Absent in lists.</param>
public sealed record WorkflowBody(string Name, string State, string EnteredAt, int Attempt, string? Error, IReadOnlyList<StepBody>? Steps);

/// <param name="PlaybackUrl">Absent until ConfigurePlaybackEndpoints. Includes the entitlement if the stream has one.</param>
/// <param name="VideoId">The video that the recording becomes after the broadcast.</param>
/// <param name="RecordingError">Why there is no such video.</param>
public sealed record StreamBody(
    string StreamId,
    string Title,
    string Status,
    string? Reason,
    string StartTime,
    string AcceptedAt,
    string UpdatedAt,
    string? ReadyAt,
    string? LiveAt,
    string? EndedAt,
    IReadOnlyDictionary<string, string>? Metadata,
    IngestBody Ingest,
    string? PlaybackUrl,
    Guid VideoId,
    string? RecordingError,
    WorkflowBody Workflow,
    Takedown? Takedown
)
{
    /// <summary>Only in an admin's list.</summary>
    public AccountName? Owner { get; init; }

    /// <summary>The channel whose broadcast this is.</summary>
    public string? ChannelId { get; init; }

    /// <summary>Present if it is a channel's rehearsal.</summary>
    public bool? Rehearsal { get; init; }

    /// <summary>Present while the broadcast is over, and its recording is no video yet.</summary>
    public bool? RecordingPending { get; init; }
}

/// <param name="Next">The value of <c>after</c> for the next page; absent on the last page.</param>
public sealed record StreamsBody(IReadOnlyList<StreamBody> Streams, string? Next);

/// <summary>Shows streams to their owners.</summary>
internal sealed class StreamBodies(
    StreamKeys keys,
    IngestUrls urls,
    IOptions<CdnOptions> cdn,
    IOptions<PushOptions> push,
    TimeProvider time
)
{
    /// <param name="steps"><see langword="null"/> in lists.</param>
    public StreamBody Of(StreamDetails stream, IReadOnlyList<StreamStep>? steps) =>
        new(
            stream.Id,
            stream.Title,
            StreamLifecycle.Table.NameOf(stream.Status),
            stream.Reason,
            Timestamp(stream.StartTime),
            Timestamp(stream.AcceptedAt),
            Timestamp(stream.StatusAt),
            Optional(stream.ReadyAt),
            Optional(stream.LiveAt),
            Optional(stream.EndedAt),
            stream.Metadata.Count == 0 ? null : stream.Metadata,
            new(
                stream.IngestEndpoints,
                PushUrlOf(stream),
                stream.InputError,
                stream.Input,
                Optional(stream.PlayableUntil),
                push.Value.AlternativesTo(PushUrlOf(stream))
            ),
            PlaybackUrlOf(stream),
            stream.VideoId,
            stream.RecordingError,
            new(
                ProvisionWorkflow.Name,
                ProvisionWorkflow.Table.NameOf(stream.Workflow),
                Timestamp(stream.WorkflowEnteredAt),
                stream.WorkflowAttempt,
                stream.WorkflowError,
                steps is null ? null : [.. steps.Select(StepOf)]
            ),
            stream.Takedown
        )
        {
            ChannelId = stream.ChannelId,
            Rehearsal = stream.IsRehearsal ? true : null,
            RecordingPending = stream.IsRecordingPending ? true : null,
        };

    private StepBody StepOf(StreamStep step) =>
        new(
            ProvisionWorkflow.Table.NameOf(step.State),
            Timestamp(step.EnteredAt),
            Optional(step.LeftAt),
            SecondsOf(step),
            step.Attempts,
            step.Outcome,
            step.Reason
        );

    /// <summary>A final state has no duration. The clocks of database and service differ a little, hence the minimum of 0.</summary>
    private double SecondsOf(StreamStep step) =>
        ProvisionWorkflow.IsOver(step.State)
            ? 0
            : Math.Round(Math.Max(0, ((step.LeftAt ?? time.GetUtcNow().UtcDateTime) - step.EnteredAt).TotalSeconds), 3);

    /// <summary>Only owners can read a stream here, so they get its key. A stream that is over accepts no broadcaster.</summary>
    private string? PushUrlOf(StreamDetails stream) =>
        !StreamLifecycle.IsOver(stream.Status)
        && stream.ChannelId is null
        && stream.IngestEndpoints.Any(endpoint => urls.IsOwn(endpoint.Url))
            ? keys.PushUrlOf(stream.Id, stream.KeySalt)
            : null;

    private string? PlaybackUrlOf(StreamDetails stream)
    {
        var query = stream.Entitlement is { } entitlement ? $"?entitlement={Uri.EscapeDataString(entitlement)}" : "";
        return stream.PlaybackAt is null ? null : $"{cdn.Value.BaseUrl?.TrimEnd('/')}/stream/{stream.Id}/manifest{query}";
    }

    private static string? Optional(DateTime? at) => at is { } known ? Timestamp(known) : null;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AcceptedBody))]
[JsonSerializable(typeof(UpdatedBody))]
[JsonSerializable(typeof(StreamBody))]
[JsonSerializable(typeof(StreamsBody))]
internal sealed partial class StreamBodyJson : JsonSerializerContext;
