using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Slides;

namespace Lifecycle.Store.Captions;

/// <summary>Makes a video's captions follow it to a new version.</summary>
internal static class CaptionVersions
{
    /// <summary>Makes the search find what the served version shows, and nothing else.</summary>
    public static async Task IndexAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct)
    {
        await connection.ExecuteAsync("delete from spoken_words where video_id = $1", [videoId], ct);
        await foreach (var captions in CaptionRows.AllAsync(connection, videoId, ct))
        {
            await CaptionRows.IndexAsync(connection, videoId, captions, ct);
        }

        await SlideRows.IndexAsync(connection, videoId, ct);
    }

    /// <summary>Copies the owner's tracks to a new file that has none in their languages. Words that a trim hid are left out.</summary>
    /// <param name="video">With the version that is being replaced. Its row must still name the old file.</param>
    public static async Task CarryOverAsync(
        LifecycleTransaction transaction,
        LockedVideo video,
        string file,
        SourceRange range,
        CancellationToken ct
    )
    {
        var (connection, old) = (transaction.Connection, await transaction.RangeOfAsync(video, ct));
        await foreach (var captions in CaptionRows.AllAsync(connection, video.Id, ct))
        {
            if (
                captions.Origin == CaptionOrigin.Owner
                && await CaptionRows.FindAsync(connection, video.Id, captions.Track.Language, ct, file) is null
            )
            {
                await CaptionRows.WriteAsync(
                    connection,
                    video.Id,
                    captions with
                    {
                        Cues = [.. captions.Cues.ShownIn(old).Replacing([], range)],
                    },
                    ct,
                    file
                );
            }
        }
    }
}
