using System.Text.Json.Serialization;

namespace FaultRun.Histories;

/// <summary>One line of a history: something that a client did or saw, or a fault.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "type")]
[JsonDerivedType(typeof(Acknowledged), nameof(Acknowledged))]
[JsonDerivedType(typeof(StatusSeen), nameof(StatusSeen))]
[JsonDerivedType(typeof(Decoded), nameof(Decoded))]
[JsonDerivedType(typeof(Fetched), nameof(Fetched))]
[JsonDerivedType(typeof(LiveSegmentSeen), nameof(LiveSegmentSeen))]
[JsonDerivedType(typeof(Hidden), nameof(Hidden))]
[JsonDerivedType(typeof(Edited), nameof(Edited))]
[JsonDerivedType(typeof(Captioned), nameof(Captioned))]
[JsonDerivedType(typeof(CaptionsLoaded), nameof(CaptionsLoaded))]
[JsonDerivedType(typeof(AccessGiven), nameof(AccessGiven))]
[JsonDerivedType(typeof(AccessUsed), nameof(AccessUsed))]
[JsonDerivedType(typeof(AccessRevoked), nameof(AccessRevoked))]
[JsonDerivedType(typeof(WebhookArrived), nameof(WebhookArrived))]
[JsonDerivedType(typeof(BucketListed), nameof(BucketListed))]
[JsonDerivedType(typeof(Retried), nameof(Retried))]
[JsonDerivedType(typeof(GaveUp), nameof(GaveUp))]
[JsonDerivedType(typeof(FaultApplied), nameof(FaultApplied))]
[JsonDerivedType(typeof(FaultEnded), nameof(FaultEnded))]
public abstract record Entry
{
    /// <summary>Seconds since the run began. All clients share one monotonic clock.</summary>
    public double At { get; init; }
}

public enum Protocol
{
    Form,
    Parts,
    Tus,

    /// <summary>tus without a length, as the recorder sends it.</summary>
    Recording,
    Broadcast,
}

public enum Hiding
{
    Private,
    Deleted,

    /// <summary>Deleted directly after the upload, so the video need not become READY.</summary>
    Withdrawn,
}

public enum EditKind
{
    Replace,
    Trim,
    Cut,

    // These must change no frame.
    Archive,
    Unarchive,
    RestoreFromTrash,
    Handover,
}

public enum ShareKind
{
    Grant,
    Link,

    /// <summary>A link that ends because its owner's videos are handed over.</summary>
    LinkOfLeaver,
}

public enum FaultKind
{
    Kill,
    KillAll,
    DeletePod,
    Freeze,
    RestartStore,
    FillVolume,
    CutNode,
    DrainNode,
}

/// <summary>The platform has accepted a whole file, or has shown a broadcast that it must therefore record.</summary>
/// <param name="Frames">The source's video frames; unknown for a broadcast.</param>
public sealed record Acknowledged(string Video, Protocol Protocol, int? Frames) : Entry;

/// <param name="Subject">A video, whose status is in lower case, or a live stream, whose status is in upper case.</param>
public sealed record StatusSeen(string Subject, string Status) : Entry;

/// <param name="Numbers">Those that the frames of an edited video show, separated by spaces.</param>
public sealed record Decoded(string Video, bool IsAudio, int Frames, string Errors, string? Numbers = null) : Entry;

/// <summary>A player's request and its response.</summary>
/// <param name="Sha256">Only for a segment that arrived whole.</param>
public sealed record Fetched(string Subject, string Path, bool HasToken, double SentAt, int Status, string? Sha256) : Entry;

/// <param name="DecodeTime">Of the segment's first sample, in the track's time scale.</param>
public sealed record LiveSegmentSeen(string Playlist, long Sequence, string Path, long DecodeTime) : Entry;

/// <summary>The platform has confirmed the change to the video's owner.</summary>
public sealed record Hidden(string Video, Hiding How) : Entry;

/// <summary>The platform has accepted an edit, after which the video must show these frames.</summary>
/// <param name="Cut">The number of frames that are missing from the frame <paramref name="CutAt"/> on.</param>
public sealed record Edited(string Video, EditKind Kind, int FirstFrame, int Frames, int CutAt = 0, int Cut = 0) : Entry;

/// <summary>The platform has accepted a track with this one cue.</summary>
public sealed record Captioned(string Video, string Text) : Entry;

/// <param name="Files">The WebVTT of all tracks in the video's manifest.</param>
public sealed record CaptionsLoaded(string Video, string Files) : Entry;

/// <param name="Share">The path at which the owner revokes it.</param>
public sealed record AccessGiven(string Share, ShareKind Kind) : Entry;

/// <summary>A request by means of a grant or a link, or with a playback token that it gave.</summary>
public sealed record AccessUsed(string Share, string Path, double SentAt, int Status) : Entry;

public sealed record AccessRevoked(string Share) : Entry;

public sealed record WebhookArrived(string Subject, string Name, bool IsSigned) : Entry;

/// <param name="Keys">Objects and unfinished multipart uploads that were not there before the run.</param>
public sealed record BucketListed(bool IsFinal, IReadOnlyList<string> Keys) : Entry;

public sealed record Retried(string Request, string Reason) : Entry;

/// <summary>A client got a response that no outage explains, or the platform did not recover in time.</summary>
public sealed record GaveUp(string Actor, string Reason) : Entry;

public sealed record FaultApplied(FaultKind Kind, string Target) : Entry;

public sealed record FaultEnded(FaultKind Kind, string Target) : Entry;
