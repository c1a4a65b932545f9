using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Objects;
using Upload.Api.Uploads.Sessions;
using Upload.Api.Uploads.Tokens;

namespace Upload.Api.Uploads.Tus;

/// <summary>Continues and discards recordings (ADR 89).</summary>
internal sealed class TusRecordings(
    SessionOpening opening,
    UploadSessions sessions,
    Recordings recordings,
    VideoStore videos,
    UploadRemoval removal,
    TusLocks locks,
    TusStores stores,
    PartConcurrencyLimit limit
)
{
    /// <returns>Why a creation cannot have this metadata, or <see langword="null"/>.</returns>
    public static ProblemResult? Refuse(TusMetadata metadata, Uploader uploader, bool isDeferred, bool isConcatenated) =>
        metadata switch
        {
            { IsRecording: true } when uploader.Caller is null => Problems.Forbidden.ToResult(
                "A recording needs an account. An upload token cannot make one."
            ),
            { IsRecording: true } when isConcatenated => Problems.MalformedHeader.ToResult(
                $"Send a recording without {TusHeaders.UploadConcat}."
            ),
            { Continues: not null } when !(metadata.IsRecording && isDeferred) => Problems.MalformedHeader.ToResult(
                $"The metadata continues needs the metadata recording, and {TusHeaders.DeferLength}."
            ),
            _ => null,
        };

    /// <summary>Opens the recording that continues an ended one, or finds it if an earlier request has opened it.</summary>
    /// <param name="continues">The id of any recording for the video. The longest one is continued.</param>
    public async Task<OpenedSession> OpenAsync(SessionRequest request, string continues, CancellationToken ct)
    {
        if (
            !Guid.TryParseExact(continues, "D", out var id)
            || await sessions.FindAsync(id, ct) is not { IsRecording: true } named
            || named.OwnerId != request.OwnerId
        )
        {
            return OpenedSession.Refused(Problems.UnknownUpload, "The metadata continues must be the id of one of your recordings.");
        }

        if ((await recordings.ListAsync(named, ct)).Find(each => !each.IsOpen) is not { } ended)
        {
            return OpenedSession.Refused(Problems.StateConflict, "That recording has not ended. Send the bytes to it.");
        }

        if (await stores.Completion.WaitIfCompletingAsync(ended, ct) is { } unfinished)
        {
            return new(null, unfinished);
        }

        if (
            !await recordings.HasVideoAsync(ended, ct)
            || await recordings.WasReplacedAsync(ended.TargetId, ct)
            || await stores.Objects.SizeAsync(ended.SourceKey, ct) != ended.TotalBytes
        )
        {
            return OpenedSession.Refused(Problems.NothingReplaced, "The recording's video has another file or owner now.");
        }

        // The key allows one continuation at a time. Of two, the shorter could end last.
        return await opening.OpenAsync(
            request with
            {
                Continues = ended,
                FileName = request.FileName ?? ended.FileName,
                IdempotencyKey = $"continues {ended.Id}",
            },
            ct
        );
    }

    /// <summary>Appends the ended recording to its continuation like a PATCH. A repeated request goes on where this one stopped.</summary>
    public async Task<OpenedSession> CopyAsync(Uploader uploader, UploadSession opened, CancellationToken ct)
    {
        using var place = limit.TryEnter(uploader.Client);
        await using var held = place is null ? null : await locks.AcquireAsync(opened.Id, ct);
        if (held is null || await sessions.FindAsync(opened.Id, ct) is not { IsOpen: true } session)
        {
            return new(null, Refusals.Busy);
        }

        if (
            session.Received < session.CopiedBytes
            && (await recordings.ListAsync(session, ct)).Find(each => !each.IsOpen && each.TotalBytes == session.CopiedBytes) is { } ended
        )
        {
            await using var source = await stores.Objects.OpenReadAsync(ended.SourceKey, session.Received, ct);
            session = (
                await TusPatch.WriteAsync(session, held, source ?? Stream.Null, stores.Options.Value.LimitsOf(null), stores)
            ).Session;
        }

        return session.Received < session.CopiedBytes ? OpenedSession.Refused(Problems.Unavailable) : new(session, null);
    }

    /// <summary>Removes a recording, the others for its video, and the video. A repeated request finishes that.</summary>
    public async Task<IResult> DiscardAsync(UploadSession named, CancellationToken ct)
    {
        var all = await recordings.ListAsync(named, ct);
        if (named.Replaces is not null && named.IsOpen)
        {
            await DeleteVideoAsync(); // first, because this address is unknown once its upload is aborted
        }

        foreach (var each in all.Where(each => each.State is VideoState.Uploading or VideoState.Completing))
        {
            await using var held = await locks.AcquireAsync(each.Id, ct);
            var isAborted = held is not null && await removal.AbortAsync(each.VideoId, each.UploadToken ?? 0);
            // It can have ended while this request waited for the lock.
            if (!isAborted && await stores.Completion.WaitAsync(each.Id, ct) is { } refusal && refusal.Problem != Problems.UnknownUpload)
            {
                return refusal;
            }
        }

        await DeleteVideoAsync();
        return TypedResults.NoContent();

        async Task DeleteVideoAsync() =>
            await (await recordings.HasVideoAsync(named, ct) ? videos.DeleteAsync(named.TargetId, ct) : Task.CompletedTask);
    }
}
