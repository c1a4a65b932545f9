namespace VideoPlatform.Client;

/// <summary>A live stream of the Stream orchestration API.</summary>
public sealed record LiveStreamInfo(
    string StreamId,
    string Title,
    string Status,
    string? Reason,
    DateTimeOffset StartTime,
    DateTimeOffset AcceptedAt,
    DateTimeOffset? ReadyAt,
    DateTimeOffset? LiveAt,
    DateTimeOffset? EndedAt,
    LiveIngest? Ingest,
    string? PlaybackUrl,
    Guid? VideoId,
    string? RecordingError,
    LiveWorkflow? Workflow
)
{
    public TakedownInfo? Takedown { get; init; }

    public OwnerInfo? Owner { get; init; }

    public string? ChannelId { get; init; }

    public bool Rehearsal { get; init; }

    /// <summary>Whether the broadcast is over, and its recording is no video yet.</summary>
    public bool RecordingPending { get; init; }

    public IReadOnlyDictionary<string, string>? Metadata { get; init; }

    [JsonIgnore]
    public bool IsPrivate => Metadata?.GetValueOrDefault("visibility") == "private";

    /// <summary>The entitlement that viewers may need: empty, or <c>?entitlement=...</c>.</summary>
    [JsonIgnore]
    public string Entitlement => PlaybackUrl?.IndexOf('?') is >= 0 and var at ? PlaybackUrl[at..] : "";

    /// <summary>On this origin.</summary>
    [JsonIgnore]
    public string Manifest => $"/stream/{Uri.EscapeDataString(StreamId)}/manifest{Entitlement}";

    [JsonIgnore]
    public bool IsLive => Status == "LIVE";

    [JsonIgnore]
    public bool IsOver => Status is "COMPLETE" or "FAILED";

    /// <summary>Seconds on air.</summary>
    [JsonIgnore]
    public double? Length => LiveAt is { } from && EndedAt is { } to ? (to - from).TotalSeconds : null;
}

/// <param name="PushUrl">Where to push, with the stream's key. Null if the platform fetches the picture.</param>
/// <param name="LastSegmentAt">Until when viewers can watch.</param>
public sealed record LiveIngest(
    IReadOnlyList<LiveEndpoint>? Endpoints,
    string? PushUrl,
    string? Error,
    LiveHealth? Health,
    DateTimeOffset? LastSegmentAt
)
{
    public PushUrls? PushUrls { get; init; }

    /// <summary>Encoders want the server and the key apart.</summary>
    [JsonIgnore]
    public (string Server, string Key)? Push => PushUrl?.LastIndexOf('/') is > 0 and var at ? (PushUrl[..at], PushUrl[(at + 1)..]) : null;
}

public sealed record LiveEndpoint(string Url, string Protocol = "rtmp", string? BackupUrl = null);

/// <param name="ClockDriftSeconds">How far the encoder's clock has moved ahead since it connected.</param>
/// <param name="Passthrough">Whether viewers can get the source's video without encoding.</param>
public sealed record LiveHealth(
    LivePicture? Picture,
    LiveSound? Sound,
    double? ClockDriftSeconds,
    IReadOnlyList<LiveProblem>? Problems,
    IReadOnlyList<string>? Renditions = null,
    bool Passthrough = false
);

public sealed record LivePicture(string? Codec, int? Width, int? Height, double? FrameRate, int? Kbps, double? KeyFrameSeconds);

public sealed record LiveSound(string? Codec, int? SampleRate, int? Channels, int? Kbps);

public sealed record LiveProblem(string Message, DateTimeOffset? Since);

/// <param name="Error">Why it failed.</param>
public sealed record LiveWorkflow(string State, string? Error, IReadOnlyList<LiveStep>? Steps);

/// <param name="LeftAt">Null for the current step, and for the last one.</param>
public sealed record LiveStep(
    string State,
    DateTimeOffset? EnteredAt,
    DateTimeOffset? LeftAt,
    double? Seconds,
    int? Attempts,
    string? Outcome,
    string? Reason
);

public sealed record LiveStreamPage(IReadOnlyList<LiveStreamInfo> Streams, string? Next);
