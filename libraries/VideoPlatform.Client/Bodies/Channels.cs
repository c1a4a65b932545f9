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
)
{
    public string? TimeZone { get; init; }

    public bool PrivateRecordings { get; init; }

    public string? PosterUrl { get; init; }

    /// <summary><c>editor</c> for an editor, who gets no key. Otherwise null.</summary>
    public string? Role { get; init; }
}

public sealed record ChannelList(IReadOnlyList<ChannelInfo> Channels);

/// <summary>A stream or a channel as its viewers see it.</summary>
/// <param name="State">scheduled, live, interrupted, ended, recorded, cancelled or offline.</param>
/// <param name="Manifest">What to play, if anything.</param>
public sealed record LiveStatus(string Title, string State, DateTimeOffset? StartTime, int Viewers, string? StreamId, string? Manifest)
{
    public string? Poster { get; init; }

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
)
{
    /// <summary>An IANA name such as Europe/Berlin, for the date and time in titles.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Whether only the owner sees a new recording, until its visibility is changed.</summary>
    public bool? PrivateRecordings { get; init; }
}

/// <param name="Token">A playback token for the channel's status and manifest.</param>
public sealed record SharedChannel(string Id, string Title, string Token, IReadOnlyList<Video> Recordings)
{
    /// <summary><c>viewer</c> or <c>editor</c>. Null for a share link.</summary>
    public string? Role { get; init; }
}
