using Lifecycle.Contracts.Media;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Slides;

/// <summary>Shows, approves and removes the slides of a video's served file.</summary>
public sealed class SlideStore(LifecycleDatabase database)
{
    /// <summary>Lists the slides that the served version shows, approved or not, in order.</summary>
    public async Task<IReadOnlyList<ShownSlide>> ListAsync(Guid videoId, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await SlideRows.ListAsync(connection, videoId, ct);
    }

    /// <param name="file">The served file's key, or empty for the first upload.</param>
    /// <param name="range">The part of it that is served.</param>
    /// <returns><see langword="null"/> if that part has no such slide.</returns>
    public Task<byte[]?> FindPictureAsync(Guid videoId, string file, SourceRange range, Guid id, bool onlyApproved, CancellationToken ct) =>
        database.Source.FirstAsync(
            $"""
            select {SlideRows.Columns}, s.picture from slides s
            where s.id = $1 and s.video_id = $2 and s.source_key = $3 and (s.is_approved or not $4)
            """,
            [id, videoId, file, onlyApproved],
            row => SlideRows.Read(row).StartIn(range) is null ? null : row.GetFieldValue<byte[]>(4),
            ct
        );

    /// <summary>Gives viewers these slides. Others stay as they are, so that no slide is published unseen.</summary>
    /// <returns>False, and changes nothing, if the served version lacks one of them.</returns>
    public Task<bool> ApproveAsync(Guid videoId, IReadOnlyList<Guid> ids, CancellationToken ct) =>
        ChangeAsync(videoId, [.. ids], "update slides set is_approved = true where id = any($1)", "video.approve_slides", ct);

    /// <summary>Deletes a slide's picture and text.</summary>
    /// <returns>False if the served version has no such slide.</returns>
    public Task<bool> RemoveAsync(Guid videoId, Guid id, CancellationToken ct) =>
        ChangeAsync(videoId, [id], "delete from slides where id = any($1)", "video.delete_slides", ct);

    /// <summary>Deletes the slides of all the video's files, also those that are trimmed off, and stops the search for more.</summary>
    public async Task ClearAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is { } video)
        {
            await SlideJobs.CancelAsync(transaction, video, "The job was cancelled.", ct);
            var count = await transaction.Connection.ExecuteAsync("delete from slides where video_id = $1", [videoId], ct);
            await CommitAsync(transaction, video, "video.delete_slides", count, ct);
        }
    }

    private async Task<bool> ChangeAsync(Guid videoId, Guid[] ids, string statement, string action, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (
            await transaction.LockVideoAsync(videoId, ct) is not { State: VideoState.Ready } video
            || ids.Except((await SlideRows.ListAsync(transaction.Connection, videoId, ct)).Select(slide => slide.Id)).Any()
        )
        {
            return false;
        }

        await CommitAsync(transaction, video, action, await transaction.Connection.ExecuteAsync(statement, [ids], ct), ct);
        return true;
    }

    private static async Task CommitAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        string action,
        int count,
        CancellationToken ct
    )
    {
        if (count > 0)
        {
            await SlideRows.IndexAsync(transaction.Connection, video.Id, ct);
            await transaction.ContentChangedAsync(video, ct);
            await transaction.AuditAsync(action, video.Id, [("slides", $"{count}")], ct);
        }

        await transaction.CommitAsync(ct);
    }
}
