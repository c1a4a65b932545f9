using System.Net;
using Amazon.S3;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Upload.Api.Uploads.Tus;

/// <summary>Copies the bytes of partial uploads, in order, into the parts of the final upload.</summary>
internal sealed class PieceCopy(UploadCompletion completion, TusLocks locks, ObjectStore objects)
{
    /// <returns><see langword="false"/> if a piece is missing from the store.</returns>
    public async Task<bool> RunAsync(UploadSession session, IReadOnlyList<UploadSession> pieces, CancellationToken ct)
    {
        try
        {
            return await CopyAsync(session, pieces, ct);
        }
        catch (Exception exception) when (exception is FileNotFoundException or AmazonS3Exception { StatusCode: HttpStatusCode.NotFound })
        {
            return false;
        }
    }

    private async Task<bool> CopyAsync(UploadSession session, IReadOnlyList<UploadSession> pieces, CancellationToken ct)
    {
        foreach (var piece in pieces)
        {
            // S3 fails the second of two concurrent completions of an upload. The lock protects a duplicate request from that.
            await using var held = await locks.AcquireAsync(piece.Id, ct);
            if (held is null || !await completion.CompleteObjectAsync(piece.VideoId, piece.S3UploadId, piece.TotalBytes, ct))
            {
                return false;
            }
        }

        ListedObject[] sources = [.. pieces.Select(piece => new ListedObject(ObjectKeys.Source(piece.VideoId), piece.TotalBytes))];
        await objects.ConcatenateAsync(ObjectKeys.Source(session.VideoId), session.S3UploadId!, sources, ct);
        return true;
    }
}
