namespace VideoPlatform.Client;

/// <param name="Refusal">Why the last push started no broadcast.</param>
/// <param name="Broadcast">The running broadcast, or else the last one.</param>
public sealed record ChannelInfo(
    string Id,
    string Title,
    string Visibility,
    string Latency,
    int ReconnectSeconds,
    int Slots,
    bool Passthrough,
    bool Rehearsal,
    Guid? PlaylistId,
    DateTimeOffset? NextStartAt,
    string? PushUrl,
    PushUrls? PushUrls,
    string? Refusal,
    LiveStreamInfo? Broadcast
);

public sealed record ChannelList(IReadOnlyList<ChannelInfo> Channels);

/// <summary>A stream or a channel as its viewers see it.</summary>
/// <param name="State">scheduled, live, interrupted, ended, recorded, cancelled or offline.</param>
/// <param name="Manifest">What to play, if anything.</param>
public sealed record LiveStatus(string Title, string State, DateTimeOffset? StartTime, int Viewers, string? StreamId, string? Manifest)
{
    [JsonIgnore]
    public bool IsOnAir => State is "live" or "interrupted";
}

/// <param name="Id">A channel's or a stream's.</param>
public sealed record BroadcastInfo(string Id, string Title, DateTimeOffset LiveAt, int Viewers);

public sealed record BroadcastList(IReadOnlyList<BroadcastInfo> Broadcasts);

/// <summary>Fields that are null stay as they are.</summary>
public sealed record ChannelEdit(
    string? Title = null,
    string? Visibility = null,
    string? Latency = null,
    int? ReconnectSeconds = null,
    int? Slots = null,
    bool? Passthrough = null,
    bool? Rehearsal = null,
    Guid? PlaylistId = null,
    DateTimeOffset? NextStartAt = null
);
