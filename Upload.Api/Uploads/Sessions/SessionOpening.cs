using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Sessions;

/// <param name="IdempotencyKey">Scoped to the owner.</param>
/// <param name="Token">The upload token, or <see langword="null"/> if the account itself uploads.</param>
internal sealed record SessionRequest(
    Guid OwnerId,
    UploadKind Kind,
    string? FileName,
    long TotalBytes,
    UploadFields Fields,
    string? Metadata = null,
    string? Concat = null,
    string? IdempotencyKey = null,
    UploadToken? Token = null
)
{
    /// <summary>Whether the length is unknown. <see cref="TotalBytes"/> is then 0.</summary>
    public bool IsDeferred { get; init; }

    public bool IsRecording { get; init; }

    /// <summary>The ended recording that this one begins with.</summary>
    public UploadSession? Continues { get; init; }
}

/// <param name="IsContinued">Whether the session is that of an earlier request with the same upload token.</param>
internal readonly record struct OpenedSession(UploadSession? Session, ProblemResult? Refusal, bool IsContinued = false)
{
    public static OpenedSession Refused(Problem problem, string? detail = null) => new(null, problem.ToResult(detail));
}

/// <summary>
/// Opens sessions: the video's row, the S3 multipart upload, the session's row, in this order. After a crash in between, upload cleanup
/// removes the video's row when its lease expires.
/// </summary>
internal sealed class SessionOpening(
    UploadStore uploads,
    UploadSessions sessions,
    Recordings recordings,
    UploadRemoval removal,
    ObjectStore objects,
    IOptions<UploadOptions> options,
    IOptions<PartOptions> parts
)
{
    /// <summary>The most that an upload of unknown length is prepared for: its parts then fit into memory.</summary>
    private const long DeferredBytes = (8L << 20) * Lifecycle.Contracts.Limits.S3MaximumParts;

    /// <summary>
    /// Opens a session, or returns the one that was opened with the same Idempotency-Key, or for the same file with the same upload token.
    /// </summary>
    public async Task<OpenedSession> OpenAsync(SessionRequest request, CancellationToken ct)
    {
        if (request.TotalBytes > options.Value.MaxBytesOf(request.Token))
        {
            return OpenedSession.Refused(Problems.TooLarge, UploadOptions.SizeRule(options.Value.MaxBytesOf(request.Token)));
        }

        // A client that has lost the upload's address, or its request's answer, finds the upload by its token.
        if (
            request.Token?.VideoId is { } videoId
            && await sessions.FindByVideoAsync(videoId, ct) is { FileName: not null } begun
            && IsSame(begun, request)
        )
        {
            return new(begun, null, IsContinued: true);
        }

        if (request.IdempotencyKey is { } key && await sessions.FindByKeyAsync(request.OwnerId, key, ct) is { } earlier)
        {
            return Repeated(earlier, request);
        }

        // A final upload adds no bytes: its partial uploads are counted already.
        if (
            request.Kind != UploadKind.Final
            && options.Value.BudgetBytes is var budget and > 0
            && await uploads.StoredBytesAsync(ct) + request.TotalBytes > budget
        )
        {
            return OpenedSession.Refused(Problems.InsufficientStorage);
        }

        if (await sessions.HasOpenAsync(request.OwnerId, options.Value.MaxSessions, ct))
        {
            return OpenedSession.Refused(
                Problems.TooManyRequests,
                $"An account has at most {options.Value.MaxSessions} open uploads. Complete or abort one."
            );
        }

        return await BeginAsync(request, ct);
    }

    private async Task<OpenedSession> BeginAsync(SessionRequest request, CancellationToken ct)
    {
        NewSession session = new(
            Guid.CreateVersion7(),
            Guid.CreateVersion7(),
            request.OwnerId,
            request.Kind,
            request.TotalBytes,
            parts.Value.PartBytes(request.IsDeferred ? Math.Min(options.Value.MaxBytes, DeferredBytes) : request.TotalBytes),
            request.Metadata,
            request.Concat,
            request.IdempotencyKey
        )
        {
            IsDeferred = request.IsDeferred,
            EndsAfter = request.IsRecording ? options.Value.LimitsOf(null).Idle : null,
            CopiedBytes = request.Continues?.TotalBytes ?? 0,
        };
        var isPartial = request.Kind == UploadKind.Partial;
        // A finished upload can be queried for as long as it could take.
        var use = request.Token is { } issued ? new UploadTokenUse(issued.Id, 2 * options.Value.SessionLife, issued.Replaces) : null;
        var token = await uploads.BeginAsync(session.VideoId, request.OwnerId, null, request.FileName, isPartial, use, request.Fields, ct);
        var outcome = OpenOutcome.TakenOver;
        try
        {
            var replaces = use?.Replaces ?? request.Continues?.TargetId;
            await (request.IsRecording ? recordings.BeginAsync(session.VideoId, replaces, ct) : Task.CompletedTask);
            var s3Upload = await objects.BeginUploadAsync(ObjectKeys.Upload(session.VideoId, replaces), ct);
            // A recording is ended long before it expires, even if the platform was stopped for weeks.
            var life = options.Value.SessionLife + (request.IsRecording ? Recordings.KeptFor : TimeSpan.Zero);
            // A final upload is created in one request, which renews a short lease.
            var lease = request.Kind == UploadKind.Final ? uploads.Lease : life;
            outcome = await sessions.OpenAsync(session, token, s3Upload, life, lease, ct);
        }
        finally
        {
            if (outcome != OpenOutcome.Opened)
            {
                await removal.AbortAsync(session.VideoId, token);
            }
        }

        return outcome switch
        {
            OpenOutcome.Opened when await sessions.FindAsync(session.Id, ct) is { } opened => new(opened, null),
            OpenOutcome.KeyUsed when await sessions.FindByKeyAsync(request.OwnerId, request.IdempotencyKey!, ct) is { } earlier => Repeated(
                earlier,
                request
            ),
            _ => OpenedSession.Refused(Problems.Unavailable),
        };
    }

    private static OpenedSession Repeated(UploadSession earlier, SessionRequest request) =>
        IsSame(earlier, request) || (request.Continues is { } ended && earlier.IsRecording && earlier.Replaces == ended.TargetId)
            ? new(earlier, null)
            : OpenedSession.Refused(Problems.IdempotencyReused);

    private static bool IsSame(UploadSession earlier, SessionRequest request) =>
        (earlier.Kind, earlier.TotalBytes, earlier.FileName, earlier.Metadata)
            == (request.Kind, request.TotalBytes, request.FileName, request.Metadata)
        && earlier.IsDeferred == request.IsDeferred;
}
