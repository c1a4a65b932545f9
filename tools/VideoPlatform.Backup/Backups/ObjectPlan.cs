using Lifecycle.Contracts.Storage;

namespace VideoPlatform.Backup.Backups;

/// <summary>Lists the objects that a restored platform needs.</summary>
internal static class ObjectPlan
{
    /// <summary>
    /// Lists what the snapshot refers to, and the files of finished tasks whose jobs go on. The objects of unfinished uploads are left out:
    /// S3 cannot read the parts that belong to them.
    /// </summary>
    public static async Task<FileList> OfAsync(DatabaseSnapshot snapshot, ObjectStore objects, CancellationToken ct)
    {
        FileList plan = new();
        var videos = await VideosAsync(snapshot, ["UPLOADED", "PROCESSING", "READY", "FAILED"], ct);
        videos.AddRange(await snapshot.Connection.ListAsync("select video_id from restorable_videos", [], row => row.GetGuid(0), ct));
        foreach (var videoId in videos)
        {
            var video = (await ObjectReferences.OfVideoAsync(snapshot.Connection, videoId, ct))!;
            Add(plan, video.Objects);
            foreach (var prefix in video.Finished)
            {
                await foreach (var (key, bytes) in objects.ListAsync(prefix, ct))
                {
                    plan.Add(new(key, bytes, null));
                }
            }
        }

        foreach (var stream in await snapshot.Connection.ListAsync("select stream_id from live_sessions", [], row => row.GetString(0), ct))
        {
            Add(plan, await ObjectReferences.OfStreamAsync(snapshot.Connection, stream, ct));
        }

        return plan;
    }

    /// <summary>
    /// Lists the sources of uploads that had all their bytes, but were not yet objects. Their uploads are completed within seconds, so this
    /// is read after everything else was copied.
    /// </summary>
    public static async Task<List<StoredFile>> CompletedSinceAsync(
        IReadOnlyList<string> completing,
        ObjectStore objects,
        CancellationToken ct
    )
    {
        List<StoredFile> sources = [];
        foreach (var key in completing)
        {
            if (await objects.SizeAsync(key, ct) is { } bytes)
            {
                sources.Add(new(key, bytes, null));
            }
        }

        return sources;
    }

    public static Task<List<string>> CompletingAsync(DatabaseSnapshot snapshot, CancellationToken ct) =>
        snapshot.Connection.ListAsync(
            "select id, to_jsonb(v) ->> 'source_key' from videos v where state = 'COMPLETING'", // an earlier schema lacks the column
            [],
            row => row.GetNullable<string>(1) ?? ObjectKeys.Source(row.GetGuid(0)),
            ct
        );

    private static Task<List<Guid>> VideosAsync(DatabaseSnapshot snapshot, string[] states, CancellationToken ct) =>
        snapshot.Connection.ListAsync("select id from videos where state = any($1) order by id", [states], row => row.GetGuid(0), ct);

    private static void Add(FileList plan, IEnumerable<ReferencedObject> references)
    {
        foreach (var (key, bytes, sha256) in references)
        {
            plan.Add(new(key, bytes, sha256));
        }
    }
}
