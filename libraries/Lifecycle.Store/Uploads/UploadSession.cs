using Lifecycle.Contracts.Storage;

namespace Lifecycle.Store.Uploads;

/// <summary>How a session receives its bytes. The names are stored in the database.</summary>
public enum UploadKind
{
    /// <summary>Numbered parts (Transcoding API).</summary>
    Parts,

    /// <summary>tus: one sequence of bytes.</summary>
    Tus,

    /// <summary>tus: a partial upload, to be concatenated by a final one.</summary>
    Partial,

    /// <summary>tus: a concatenation of partial uploads, made in one request.</summary>
    Final,
}

/// <param name="Metadata">tus: the Upload-Metadata header as received. Parts: a hash of the fields, if any were sent.</param>
/// <param name="Concat">tus: the Upload-Concat header as received.</param>
/// <param name="IdempotencyKey">Unique among the owner's sessions.</param>
public sealed record NewSession(
    Guid Id,
    Guid VideoId,
    Guid OwnerId,
    UploadKind Kind,
    long TotalBytes,
    int PartBytes,
    string? Metadata = null,
    string? Concat = null,
    string? IdempotencyKey = null
)
{
    /// <summary>Whether the length is unknown. <see cref="TotalBytes"/> is then 0.</summary>
    public bool IsDeferred { get; init; }

    /// <summary>For a recording: the time after which the server ends it, unless a PATCH arrives.</summary>
    public TimeSpan? EndsAfter { get; init; }

    /// <inheritdoc cref="UploadSession.CopiedBytes"/>
    public long CopiedBytes { get; init; }
}

/// <summary>A resumable upload and its video.</summary>
/// <param name="VideoId">After a concatenation, partial uploads have the video of the final one.</param>
/// <param name="TotalBytes">The length. While that is unknown: the bytes that are reserved so far.</param>
/// <param name="Received">Durable bytes: the offset of a tus upload, otherwise the sum of the parts.</param>
/// <param name="TailKey">The object with the bytes after the last whole part, if any.</param>
/// <param name="UploadToken">The fencing token of the video's upload; null once it is UPLOADED.</param>
public sealed record UploadSession(
    Guid Id,
    Guid VideoId,
    Guid OwnerId,
    UploadKind Kind,
    string? FileName,
    long TotalBytes,
    int PartBytes,
    long Received,
    string? TailKey,
    string? Metadata,
    string? Concat,
    DateTimeOffset ExpiresAt,
    VideoState State,
    long? UploadToken,
    string? S3UploadId
)
{
    /// <summary>The video whose file this upload replaces, or <see langword="null"/> if it makes a new video.</summary>
    public Guid? Replaces { get; init; }

    /// <summary>Whether the length is still unknown (tus: Upload-Defer-Length).</summary>
    public bool IsDeferred { get; init; }

    /// <summary>Whether what has arrived becomes a video at a limit, or if the client disappears.</summary>
    public bool IsRecording { get; init; }

    /// <summary>When the server ends an unfinished recording, unless a PATCH arrives.</summary>
    public DateTimeOffset? EndsAt { get; init; }

    /// <summary>The length of the recording that this one continues, and begins with.</summary>
    public long CopiedBytes { get; init; }

    /// <summary>The objects with the bytes between the last whole part and <see cref="TailKey"/>, in order.</summary>
    public string[] EarlierTails { get; init; } = [];

    /// <summary>Whether each part is also stored as an object, because the client cannot send it again.</summary>
    public bool HasCopies { get; init; }

    public bool HasAllBytes => !IsDeferred && Received == TotalBytes;

    /// <summary>The video that clients see.</summary>
    public Guid TargetId => Replaces ?? VideoId;

    public string SourceKey => ObjectKeys.Upload(VideoId, Replaces);

    public int TotalParts => (int)((TotalBytes + PartBytes - 1) / PartBytes);

    public bool IsOpen => State == VideoState.Uploading;

    /// <summary>Only the last part can be smaller than the others.</summary>
    public int BytesOfPart(int number) => IsDeferred ? PartBytes : (int)Math.Min(PartBytes, TotalBytes - ((number - 1L) * PartBytes));
}

/// <param name="ETag">MD5 of the part in hexadecimal.</param>
public sealed record SessionPart(int Number, long Bytes, string ETag, DateTimeOffset UploadedAt);

public enum OpenOutcome
{
    Opened,

    /// <summary>Upload cleanup took over the video, because this process had stalled.</summary>
    TakenOver,

    /// <summary>The owner already has a session with this Idempotency-Key.</summary>
    KeyUsed,
}
