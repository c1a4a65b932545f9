using System.Text.Json.Nodes;

namespace VideoPlatform.Client;

/// <summary>A video as its owner sees it; for others only what is public.</summary>
public sealed record Video
{
    public Guid Id { get; init; }
    public string? Title { get; init; }
    public string? Description { get; init; }
    public IReadOnlyList<string> Tags { get; init; } = [];
    public string? Language { get; init; }
    public JsonObject? Metadata { get; init; }
    public string? Visibility { get; init; }
    public bool AllowDownload { get; init; }
    public string? Filename { get; init; }
    public long? Size { get; init; }
    public double? Duration { get; init; }
    public int? Width { get; init; }
    public int? Height { get; init; }
    public string? Codec { get; init; }
    public long? Bitrate { get; init; }
    public string Status { get; init; } = "";
    public string? Reason { get; init; }
    public DateTimeOffset CreatedAt { get; init; }
    public DateTimeOffset? UpdatedAt { get; init; }
    public DateTimeOffset? OriginalDate { get; init; }
    public DateTimeOffset? ReadyAt { get; init; }
    public int? Version { get; init; }
    public bool CustomPoster { get; init; }
    public IReadOnlyList<Rendition> Renditions { get; init; } = [];
    public IReadOnlyList<VideoWarning> Warnings { get; init; } = [];
    public Playback? Playback { get; init; }
    public string? Playable { get; init; }
    public string? Seekable { get; init; }
    public string? Poster { get; init; }
    public string? Storyboard { get; init; }
    public IReadOnlyList<DownloadInfo> Downloads { get; init; } = [];
    public string? Highlight { get; init; }

    /// <summary>Of the last two years. Only in a list with <see cref="VideoCriteria.Views"/>, for owners, editors and admins.</summary>
    public long? Views { get; init; }

    /// <summary>True if a grant or a share link opens it. In the same lists, for owners and admins.</summary>
    public bool? IsShared { get; init; }

    /// <summary>True if the caller is the owner of a video that was read as a viewer reads it.</summary>
    public bool? Owned { get; init; }

    public IReadOnlyList<CaptionAddress> Captions { get; init; } = [];

    /// <summary>Timed texts that say what the video shows, for a player to speak.</summary>
    public IReadOnlyList<CaptionAddress> Descriptions { get; init; } = [];

    /// <summary>Those that were approved. Only in a video that was read as a viewer reads it.</summary>
    public IReadOnlyList<SlideAddress> Slides { get; init; } = [];

    public IReadOnlyList<MomentInfo> Moments { get; init; } = [];
    public DateTimeOffset? DeletedAt { get; init; }

    /// <summary><c>viewer</c> or <c>editor</c> if a grant gives the caller access. Null for the owner and for admins.</summary>
    public string? Role { get; init; }

    public TakedownInfo? Takedown { get; init; }

    /// <summary>Whether it is a recording that the members of its channel and playlists cannot watch yet.</summary>
    public bool? IsUnpublished { get; init; }

    /// <summary>Whether it has only its smallest rendition, until it is played.</summary>
    public bool? IsArchived { get; init; }

    /// <summary>Whether it is exempt from the retention rules.</summary>
    public bool? IsKept { get; init; }

    public OwnerInfo? Owner { get; init; }
    public AuthorInfo? Author { get; init; }
    public IReadOnlyList<ChapterInfo> Chapters { get; init; } = [];
    public double DescriptionShift { get; init; }

    /// <summary>How far cuts have moved them. <see cref="DescriptionShift"/> holds before the first entry.</summary>
    public IReadOnlyList<TimestampShiftInfo>? DescriptionShifts { get; init; }

    [JsonIgnore]
    public bool NeedsToken => Visibility is "private" or "internal";

    /// <summary>The playback token that the addresses of a private video contain, in its owner's lists.</summary>
    [JsonIgnore]
    public string? Token => Playback?.Hls.Split("token=") is [_, var token] ? token : null;

    /// <summary>The playlist, if the video can be played: also while it is being processed.</summary>
    [JsonIgnore]
    public string? Source => Seekable ?? Playable ?? (IsReady ? Playback?.Hls ?? $"/stream/{Id}/manifest" : null);

    [JsonIgnore]
    public string Name => Title is { Length: > 0 } ? Title : Filename ?? "Untitled";

    [JsonIgnore]
    public bool IsReady => Status == "ready";

    [JsonIgnore]
    public bool IsChanging => Status is "pending" or "processing";
}

public sealed record Rendition(string Name, int? Width, int? Height, long? Bitrate);

public sealed record VideoWarning(string Code, string Message)
{
    /// <summary>Whether <see cref="VideoPlatformClient.CorrectAudioAsync"/> corrects its cause.</summary>
    [JsonIgnore]
    public bool IsCorrectable => Code is "default_audio_silent" or "audio_channels_cancel";
}

public sealed record Playback(string Hls, string? Watch, string? Embed, string? Dash = null, string? Mp4 = null);

public sealed record DownloadInfo(string Url, string? ContentType, long? Size, int? Height);

public sealed record VideoPage(IReadOnlyList<Video> Videos, string? Next, long? Total);

/// <param name="Transitions">Oldest first.</param>
public sealed record VideoTransitionList(IReadOnlyList<VideoTransition> Transitions);

public sealed record VideoTransition(string Status, DateTimeOffset At, string? Reason);

public sealed record ConformanceInfo(IReadOnlyList<ConformanceCheckInfo> Checks);

public sealed record ConformanceCheckInfo(string Name, bool Passed, string? Detail);

public sealed record IssuedPlaybackToken(string Token, DateTimeOffset ExpiresAt, Playback? Playback, string? Poster, string? Storyboard);

public sealed record IssuedUploadToken(string Id, string Token, DateTimeOffset ExpiresAt, string TusUrl, string? UploadUrl = null);

/// <summary>Fields that are null stay as they are.</summary>
/// <param name="Metadata">Is merged into the video's. A null inside it removes that key.</param>
public sealed record VideoEdit(
    string? Title = null,
    string? Description = null,
    IReadOnlyList<string>? Tags = null,
    string? Language = null,
    JsonObject? Metadata = null,
    string? Visibility = null,
    bool? AllowDownload = null
)
{
    /// <summary>When the video first appeared, if that was elsewhere.</summary>
    public DateTimeOffset? OriginalDate { get; init; }
}

/// <param name="Q">Words to search for.</param>
/// <param name="Scope">own, own_and_public, shared or findable. Without it, an admin gets all videos.</param>
public sealed record VideoCriteria(
    string? Q = null,
    string? Status = null,
    string? Visibility = null,
    string? Tag = null,
    string? Sort = null,
    string? Scope = null,
    string? Owner = null,
    DateTimeOffset? CreatedAfter = null,
    DateTimeOffset? CreatedBefore = null
)
{
    /// <summary>Only the videos in this playlist.</summary>
    public Guid? PlaylistId { get; init; }

    /// <summary>With the scope shared: editor, for only the videos that the account can edit.</summary>
    public string? Role { get; init; }

    /// <summary>Whether to fill <see cref="Video.Views"/>.</summary>
    public bool? Views { get; init; }
}

/// <param name="Status">The HTTP status for this video.</param>
public sealed record BatchOutcome(string? Id, int Status, string? Detail);

/// <param name="ExpiresIn">Seconds, at most 7 days.</param>
/// <param name="MaxHeight">The largest rendition: 720 for 720p.</param>
/// <param name="Addresses">Viewers' addresses and networks.</param>
/// <param name="Referrers">Hosts of the pages that may play it.</param>
public sealed record PlaybackLimits(
    int ExpiresIn = 3600,
    int? MaxHeight = null,
    IReadOnlyList<string>? Addresses = null,
    IReadOnlyList<string>? Referrers = null,
    bool? Download = null
);

/// <summary>The seconds to add to a description's timestamps, from one of them until that of the next entry.</summary>
public sealed record TimestampShiftInfo(double From, double Seconds);
