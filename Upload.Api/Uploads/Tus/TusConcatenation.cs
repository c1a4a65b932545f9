using Lifecycle.Store.Descriptions;
using Upload.Api.Uploads.Sessions;

namespace Upload.Api.Uploads.Tus;

/// <summary>
/// Creates a final upload from finished partial uploads, in one request. They are copied within S3 as far as the store allows it, and
/// released in the transaction that moves the final upload to COMPLETING. A request that dies before that loses nothing; a request repeated
/// after it gets the first one's upload.
/// </summary>
internal sealed class TusConcatenation(
    SessionOpening opening,
    UploadSessions sessions,
    UploadStore uploads,
    UploadCompletion completion,
    UploadRemoval removal,
    PieceCopy copy,
    PartConcurrencyLimit limit,
    FaultPoints faults,
    IOptions<UploadOptions> options,
    TimeProvider time
)
{
    /// <param name="concat">The header as it was sent.</param>
    /// <param name="metadata">The header as it was sent.</param>
    /// <param name="ct">Cancelled when the client disconnects; it then repeats the request.</param>
    public async Task<OpenedSession> CreateAsync(
        Caller caller,
        IReadOnlyList<Guid> pieceIds,
        string concat,
        string? metadata,
        string? fileName,
        UploadFields fields,
        CancellationToken ct
    )
    {
        List<UploadSession> pieces = [];
        foreach (var id in pieceIds)
        {
            if (await sessions.FindAsync(id, ct) is not { Kind: UploadKind.Partial } piece || !caller.MayUse(piece.OwnerId))
            {
                return OpenedSession.Refused(Problems.UnknownUpload, $"/files/{id} does not exist or is not a partial upload.");
            }

            pieces.Add(piece);
        }

        if (pieces.Any(piece => !piece.IsOpen))
        {
            return await RepeatedAsync(pieces, concat, ct);
        }

        if (pieces.FirstOrDefault(piece => !piece.HasAllBytes) is { } unfinished)
        {
            return OpenedSession.Refused(
                Problems.UploadIncomplete,
                unfinished.IsDeferred
                    ? $"/files/{unfinished.Id} has no {TusHeaders.UploadLength} yet. Finish it first."
                    : $"/files/{unfinished.Id} has only {unfinished.Received} of {unfinished.TotalBytes} bytes. Finish it first."
            );
        }

        using var place = limit.TryEnter(ClientKey.Of(caller)); // copying through this server counts like a PATCH
        if (place is null)
        {
            return new(null, Refusals.Busy);
        }

        var opened = await opening.OpenAsync(
            new(caller.UserId, UploadKind.Final, fileName, pieces.Sum(piece => piece.TotalBytes), fields, metadata, concat),
            ct
        );
        return opened.Session is { } session ? await MakeAsync(session, pieces, concat, ct) : opened;
    }

    private async Task<OpenedSession> MakeAsync(UploadSession session, List<UploadSession> pieces, string concat, CancellationToken ct)
    {
        var token = session.UploadToken ?? 0;
        var committed = false;
        try
        {
            await using Heartbeat beat = new(uploads.HeartbeatInterval, alive => uploads.RenewAsync(session.VideoId, token, alive), time);
            using var lasting = CancellationTokenSource.CreateLinkedTokenSource(ct, beat.Lost);
            var copied = await copy.RunAsync(session, pieces, lasting.Token);
            await faults.PassAsync(FaultPoint.TusConcatenated, CancellationToken.None);
            committed = copied && await sessions.ConcatenatedAsync(session, token, pieces, options.Value.SessionLife, lasting.Token);
        }
        finally
        {
            if (!committed)
            {
                await removal.AbortAsync(session.VideoId, token); // no effect if the commit succeeded and only its answer was lost
            }
        }

        if (committed)
        {
            return await completion.FinishAsync(session.VideoId, session.S3UploadId, session.TotalBytes) is { } problem
                ? OpenedSession.Refused(problem)
                : new(session with { Received = session.TotalBytes }, null);
        }

        // Another request with these pieces can have been faster.
        return await sessions.FindAsync(pieces[0].Id, ct) is { IsOpen: false } taken
            ? await RepeatedAsync([taken], concat, ct)
            : OpenedSession.Refused(Problems.Unavailable);
    }

    /// <summary>
    /// Answers a request with pieces that a final upload already contains: with that upload if the request is a repetition.
    /// </summary>
    private async Task<OpenedSession> RepeatedAsync(List<UploadSession> pieces, string concat, CancellationToken ct)
    {
        if (await sessions.FindFinalAsync(pieces.First(piece => !piece.IsOpen).VideoId, ct) is not { } made || made.Concat != concat)
        {
            return OpenedSession.Refused(Problems.StateConflict, "A partial upload already belongs to another final upload.");
        }

        return await completion.WaitAsync(made.Id, ct) is { } refusal ? new(null, refusal) : new(made, null);
    }
}
