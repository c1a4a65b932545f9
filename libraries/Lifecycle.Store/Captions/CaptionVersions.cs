using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;

namespace Lifecycle.Store.Captions;

/// <summary>Makes a video's captions follow it to a new version.</summary>
internal static class CaptionVersions
{
    /// <param name="video">As it was locked, with the previous version, or 0.</param>
    public static async Task FollowAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var connection = transaction.Connection;
        var (range, isReplaced, languages) = await connection.FirstAsync(
            $"""
            select {ServedRange.Columns},
                exists (select from video_versions where video_id = $1 and version = $2 and source_key is distinct from p.source_key),
                array(select language from captions where video_id = $1)
            from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [video.Id, video.Version],
            row => (ServedRange.Read(row, 0), row.GetBoolean(2), row.GetFieldValue<string[]>(3)),
            ct
        );
        foreach (var language in languages)
        {
            var captions = (await CaptionRows.FindAsync(connection, video.Id, language, ct))!;
            if (!isReplaced)
            {
                await CaptionRows.IndexAsync(connection, video.Id, captions, ct);
            }
            else if (captions.Origin == CaptionOrigin.Owner)
            {
                // The trim ends with its file, but the words that it hid must not return.
                var shown = captions.Cues.ShownIn(await transaction.RangeOfAsync(video, ct));
                await CaptionRows.WriteAsync(connection, video.Id, captions with { Cues = [.. shown.Replacing([], range)] }, ct);
            }
            else
            {
                await CaptionRows.DeleteAsync(connection, video.Id, language, ct); // it was made of the old file
            }
        }

        if (isReplaced || video.Version == 0)
        {
            await CaptionJobs.SourcePublishedAsync(transaction, video, ct);
        }
    }
}
