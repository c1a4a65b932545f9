using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Tus;

/// <summary>Keeps a second copy of each part of a stream until its video exists, because the store can lose the parts (ADR 94).</summary>
internal sealed class PartCopies(UploadStore uploads, ObjectStore objects, TimeProvider time)
{
    /// <param name="session">With its length.</param>
    public static string[] KeysOf(UploadSession session) => session.HasCopies ? [.. CopiesOf(session).Select(copy => copy.Key)] : [];

    public Task PutAsync(UploadSession session, int number, PartBody part, CancellationToken ct) =>
        session.HasCopies ? objects.PutAsync(ObjectKeys.PartCopy(session.VideoId, number), part.Open(), ct) : Task.CompletedTask;

    /// <summary>Fills a new multipart upload from the copies. After a crash, this begins again.</summary>
    /// <returns>Its id, or <see langword="null"/> if a copy is missing or another process has taken over.</returns>
    public async Task<string?> RestoreAsync(UploadSession session, long token, CancellationToken ct)
    {
        List<ListedObject> copies = [.. CopiesOf(session)];
        var stored = await objects.ListAsync(ObjectKeys.PartCopies(session.VideoId), ct).ToListAsync(ct);
        if (copies.Except(stored).Any() || !await uploads.RenewAsync(session.VideoId, token, ct))
        {
            return null;
        }

        await objects.AbortUploadsAsync(session.SourceKey, ct);
        var s3UploadId = await objects.BeginUploadAsync(session.SourceKey, ct);
        if (!await uploads.NoteS3UploadAsync(session.VideoId, token, s3UploadId, ct))
        {
            return null;
        }

        await using Heartbeat beat = new(uploads.HeartbeatInterval, alive => uploads.RenewAsync(session.VideoId, token, alive), time);
        using var lasting = CancellationTokenSource.CreateLinkedTokenSource(ct, beat.Lost);
        await objects.ConcatenateAsync(session.SourceKey, s3UploadId, copies, session.PartBytes, lasting.Token);
        return s3UploadId;
    }

    private static IEnumerable<ListedObject> CopiesOf(UploadSession session) =>
        Enumerable
            .Range(1, session.TotalParts)
            .Select(number => new ListedObject(ObjectKeys.PartCopy(session.VideoId, number), session.BytesOfPart(number)));
}
