namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// An error that clients can see, as defined by RFC 9457. The type is stable, and the title never depends on the request.
/// </summary>
public sealed record Problem(string Code, int Status, string Title)
{
    public string Type => $"urn:videoplatform:problem:{Code}";

    /// <summary>Whether the same request can succeed a few seconds later.</summary>
    public bool IsTemporary { get; init; } = Status is Status423Locked or Status429TooManyRequests or Status503ServiceUnavailable;
}

/// <summary>Defines all problems. A test compares them with docs/integrating/errors.md.</summary>
public static class Problems
{
    public static readonly Problem NoFile = new(
        "no-file",
        400,
        "No file was provided: send multipart/form-data with a part named 'file', or 'title' and 'video' for the chunk store."
    );
    public static readonly Problem NoVideo = new(
        "no-video",
        400,
        "No file was provided: send multipart/form-data with a part named 'video'."
    );
    public static readonly Problem NoTitle = new(
        "no-title",
        400,
        "A title of 1 to 255 characters is required: send it in the form field 'title'."
    );
    public static readonly Problem UnsupportedFormat = new(
        "unsupported-format",
        400,
        "Unsupported format: send a file named .mp4, .avi, .mov, .mkv, .webm or .flv."
    );
    public static readonly Problem NotMedia = new("not-media", 415, "The file is not a supported video; see the detail.");
    public static readonly Problem NotImage = new("not-image", 415, "The file is not a usable JPEG, PNG or WebP image.");
    public static readonly Problem EmptyFile = new("empty-file", 400, "The file is empty.");
    public static readonly Problem UnreadableCaptions = new(
        "unreadable-captions",
        400,
        "The caption file cannot be read; the detail names the line."
    );
    public static readonly Problem LtiRefused = new("lti-refused", 400, "The learning platform's message was refused.");
    public static readonly Problem MalformedBody = new("malformed-body", 400, "The request body could not be read.");
    public static readonly Problem MalformedHeader = new("malformed-header", 400, "A request header could not be read.");
    public static readonly Problem DigestMismatch = new(
        "digest-mismatch",
        400,
        "The content does not match the digest that was sent with it."
    );
    public static readonly Problem InvalidField = new(
        "invalid-field",
        400,
        "A field of the request is missing or out of bounds; see the detail."
    );
    public static readonly Problem NotWebSocket = new(
        "not-websocket",
        400,
        "This resource is a stream: request it with Accept: text/event-stream, or upgrade to a WebSocket. "
            + "For the current status only, use /video/{id}/status."
    );
    public static readonly Problem Unauthorized = new(
        "unauthorized",
        401,
        "Authentication is required: send Authorization: Bearer TOKEN or X-API-Key."
    );
    public static readonly Problem WrongLogin = new("wrong-login", 401, "Email or password is wrong.");
    public static readonly Problem CodeRequired = new("code-required", 401, "Enter the code from your authenticator app.");
    public static readonly Problem WrongCode = new("wrong-code", 401, "The code is wrong or was already used.");
    public static readonly Problem SecondFactorRequired = new("second-factor-required", 403, "This account must have a second factor.");
    public static readonly Problem ChallengeExpired = new("challenge-expired", 400, "This step has expired. Start again.");
    public static readonly Problem SharePassword = new("share-password", 401, "The link's password is missing or wrong.");
    public static readonly Problem LtiSessionEnded = new(
        "lti-session-ended",
        401,
        "This page has expired. Open it again from your course."
    );
    public static readonly Problem InvalidIdentity = new(
        "invalid-identity",
        401,
        "The identity provider's token was refused. Sign in again."
    );
    public static readonly Problem Forbidden = new("forbidden", 403, "This account is not allowed to do this.");
    public static readonly Problem RegistrationClosed = new(
        "registration-closed",
        403,
        "Registration is restricted. Ask an admin for access."
    );
    public static readonly Problem AccountSuspended = new("account-suspended", 403, "This account is suspended. Ask an admin.");
    public static readonly Problem MethodDisabled = new(
        "method-disabled",
        403,
        "This way to sign in or to recover an account is not enabled."
    );
    public static readonly Problem TakenDown = new("taken-down", 403, "An admin has taken the video down. Only an admin can restore it.");
    public static readonly Problem UnknownChannel = new("unknown-channel", 404, "There is no such channel.");
    public static readonly Problem UnknownStream = new("unknown-stream", 404, "There is no such stream.");
    public static readonly Problem UnknownReport = new("unknown-report", 404, "There is no such open report.");
    public static readonly Problem UnknownVideo = new("unknown-video", 404, "There is no such video.");
    public static readonly Problem UnknownSegment = new("unknown-segment", 404, "There is no such segment.");
    public static readonly Problem UnknownVersion = new("unknown-version", 404, "There is no such version, or it is no longer kept.");
    public static readonly Problem UnknownTrack = new("unknown-track", 404, "There is no such rendition.");
    public static readonly Problem UnknownAudioDescription = new(
        "unknown-audio-description",
        404,
        "The video has no audio description in this language."
    );
    public static readonly Problem UnknownCaptions = new("unknown-captions", 404, "The video has no captions in this language.");
    public static readonly Problem UnknownSlide = new("unknown-slide", 404, "The video has no such slide.");
    public static readonly Problem UnknownRoute = new("unknown-route", 404, "There is no such resource.");
    public static readonly Problem UnknownLogin = new("unknown-login", 404, "There is no such login, or it has ended.");
    public static readonly Problem UnknownApiKey = new("unknown-api-key", 404, "There is no such API key.");
    public static readonly Problem UnknownSigningKey = new("unknown-signing-key", 404, "There is no such signing key.");
    public static readonly Problem UnknownUpload = new("unknown-upload", 404, "There is no such upload, or it has expired.");
    public static readonly Problem UnknownUploadToken = new("unknown-upload-token", 404, "There is no such upload token.");
    public static readonly Problem UnknownJob = new("unknown-job", 404, "There is no such job.");
    public static readonly Problem UnknownImport = new("unknown-import", 404, "There is no such import.");
    public static readonly Problem UnknownDeadLetter = new("unknown-dead-letter", 404, "There is no such entry in the dead letter queue.");
    public static readonly Problem UnknownLtiPlatform = new("unknown-lti-platform", 404, "There is no such learning platform.");
    public static readonly Problem UnknownLtiUse = new("unknown-lti-use", 404, "No such course links to your videos.");
    public static readonly Problem UnknownWebhook = new("unknown-webhook", 404, "There is no such webhook.");
    public static readonly Problem UnknownDelivery = new("unknown-delivery", 404, "There is no such delivery of this webhook.");
    public static readonly Problem UnknownUser = new("unknown-user", 404, "There is no such account.");
    public static readonly Problem UnknownInvitation = new("unknown-invitation", 404, "There is no such invitation.");
    public static readonly Problem UnknownGroup = new("unknown-group", 404, "There is no such group.");
    public static readonly Problem UnknownPlaylist = new("unknown-playlist", 404, "There is no such playlist.");
    public static readonly Problem UnknownTrashEntry = new("unknown-trash-entry", 404, "This is not in the trash.");
    public static readonly Problem UnknownShareLink = new("unknown-share-link", 404, "This link is invalid, was revoked or has expired.");
    public static readonly Problem UnknownGrantee = new("unknown-grantee", 404, "There is no such person or group.");
    public static readonly Problem UnknownLink = new("unknown-link", 404, "This link is invalid, was already used or has expired.");
    public static readonly Problem MethodNotAllowed = new(
        "method-not-allowed",
        405,
        "The method is not allowed here; see the Allow header."
    );
    public static readonly Problem NotReady = new("not-ready", 409, "The video exists but is not ready for streaming.");
    public static readonly Problem CaptionConflict = new("caption-conflict", 409, "These captions cannot be added; see the detail.");
    public static readonly Problem SlideConflict = new("slide-conflict", 409, "This cannot be done with the slides; see the detail.");
    public static readonly Problem PrivateVideo = new(
        "private-video",
        409,
        "A private video has no copies on storage nodes, because they serve everyone."
    );
    public static readonly Problem StateConflict = new(
        "state-conflict",
        409,
        "The current state does not allow this; see 'state' and 'allowed'."
    );
    public static readonly Problem EditConflict = new("edit-conflict", 409, "The video cannot be edited in this way now; see the detail.");
    public static readonly Problem VideoTaken = new("video-taken", 409, "A file has already been uploaded for this video id.");
    public static readonly Problem EmailTaken = new("email-taken", 409, "An account with this email address already exists.");
    public static readonly Problem GroupNameTaken = new("group-name-taken", 409, "A group with this name already exists.");
    public static readonly Problem NotRestorable = new("not-restorable", 409, "This cannot be restored now; see the detail.");
    public static readonly Problem OnHold = new("on-hold", 409, "An admin's hold keeps this video. It cannot be deleted for good.");
    public static readonly Problem AccountOpen = new("account-open", 409, "Only a deleted account can be erased. Delete it first.");
    public static readonly Problem GroupFull = new("group-full", 409, "The group cannot have more members and invitations.");
    public static readonly Problem UpgradeUnfinished = new(
        "upgrade-unfinished",
        409,
        "This is available as soon as the platform's upgrade has finished. Try again later."
    );
    public static readonly Problem LtiPlatformTaken = new(
        "lti-platform-taken",
        409,
        "This learning platform is already connected, or too many are."
    );
    public static readonly Problem IdentityTaken = new(
        "identity-taken",
        409,
        "This identity or this account is already connected to another."
    );
    public static readonly Problem TooManyKeys = new(
        "too-many-keys",
        409,
        "The account has reached its limit of API keys. Delete one first."
    );
    public static readonly Problem TooManySigningKeys = new(
        "too-many-signing-keys",
        409,
        "The account has reached its limit of signing keys. Delete one first."
    );
    public static readonly Problem TooManyWebhooks = new(
        "too-many-webhooks",
        409,
        "The account has reached its limit of webhooks. Delete one first."
    );
    public static readonly Problem TooManyPlaylists = new(
        "too-many-playlists",
        409,
        "The account has reached its limit of playlists. Delete one first."
    );
    public static readonly Problem TooManyShareLinks = new(
        "too-many-share-links",
        409,
        "The account has reached its limit of share links. Revoke one first."
    );
    public static readonly Problem TooManyGrants = new(
        "too-many-grants",
        409,
        "It is shared with too many people and groups. Remove one, or use a group."
    );
    public static readonly Problem TooManyJobs = new(
        "too-many-jobs",
        409,
        "The video has reached its limit of open jobs. Cancel one, or wait until one ends."
    );
    public static readonly Problem NoOutput = new("no-output", 409, "The job has no output to download yet.");
    public static readonly Problem UploadIncomplete = new("upload-incomplete", 409, "Parts of the upload are missing; see the detail.");
    public static readonly Problem OffsetConflict = new(
        "offset-conflict",
        409,
        "The offset does not match the upload's current offset. Get it with HEAD."
    );
    public static readonly Problem NothingReplaced = new(
        "nothing-replaced",
        409,
        "The video was deleted or transferred during the upload, so its file was not replaced."
    );
    public static readonly Problem UploadTokenUsed = new(
        "upload-token-used",
        409,
        "The upload token cannot begin another upload: it has made its video, has expired or was revoked."
    );
    public static readonly Problem IdempotencyInFlight = new(
        "idempotency-in-flight",
        409,
        "The first request with this Idempotency-Key is still running."
    )
    {
        IsTemporary = true,
    };
    public static readonly Problem PreconditionFailed = new("precondition-failed", 412, "The ETag of the content does not match If-Match.");
    public static readonly Problem UnknownTusVersion = new(
        "unknown-tus-version",
        412,
        "The version in Tus-Resumable is not supported; see Tus-Version."
    );
    public static readonly Problem TooLarge = new("too-large", 413, "The file is larger than this server accepts.");
    public static readonly Problem RangeNotSatisfiable = new("range-not-satisfiable", 416, "The requested range is outside the content.");
    public static readonly Problem UnsupportedMediaType = new(
        "unsupported-media-type",
        415,
        "The request's Content-Type is not supported here."
    );
    public static readonly Problem IdempotencyReused = new(
        "idempotency-reused",
        422,
        "This Idempotency-Key was already used with a different request body."
    );
    public static readonly Problem UploadLocked = new("upload-locked", 423, "Another request is writing to this upload.");
    public static readonly Problem TooManyRequests = new(
        "too-many-requests",
        429,
        "Too many requests. Try again after Retry-After seconds."
    );
    public static readonly Problem QuotaExceeded = new("quota-exceeded", 429, "The account's daily quota of videos is used up.");
    public static readonly Problem ChecksumMismatch = new("checksum-mismatch", 460, "The content does not match its Upload-Checksum.");
    public static readonly Problem StorageFailure = new("storage-failure", 500, "The file could not be stored. Send it again.")
    {
        IsTemporary = true,
    };
    public static readonly Problem Unexpected = new("unexpected", 500, "Something went wrong on the server.");
    public static readonly Problem Unavailable = new(
        "unavailable",
        503,
        "The service is temporarily unavailable. Try again after Retry-After seconds."
    );
    public static readonly Problem InvalidReload = new(
        "invalid-reload",
        400,
        "_HLS_msn or _HLS_part is missing, malformed or too far ahead."
    );
    public static readonly Problem SegmentPending = new(
        "segment-pending",
        504,
        "The segment is not encoded yet. Try again after Retry-After seconds."
    );
    public static readonly Problem InsufficientStorage = new("insufficient-storage", 507, "The configured storage budget is used up.");
    public static readonly Problem StorageQuotaExceeded = new("storage-quota-exceeded", 507, "The account's storage quota is used up.");
}
