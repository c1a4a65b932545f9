using System.Collections.Concurrent;
using System.Data;
using System.Runtime.CompilerServices;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Database;
using Lifecycle.Store.Versions;
using VideoPlatform.Backup.Backups;

namespace VideoPlatform.Backup.Verifying;

/// <summary>Compares the objects of each video and live stream with what the database says about them.</summary>
/// <param name="restorer">Restores objects from a backup, if one was given.</param>
internal sealed class ObjectComparison(PlatformStores stores, Differences differences, bool readsContent, FileRestorer? restorer)
{
    /// <param name="Owner">The id of the video or stream.</param>
    private sealed record Group(string Owner, IReadOnlyDictionary<string, long> Objects);

    private readonly LifecycleDatabase _database = new(stores.Videos, new(), new());

    /// <summary>The table has another name in format 3, which this program can meet before an upgrade.</summary>
    private string? _sweeps;
    private long _compared;

    /// <returns>The number of objects that exist.</returns>
    public async Task<long> RunAsync(CancellationToken ct)
    {
        _sweeps = await stores.Videos.ScalarAsync<string>("select coalesce(to_regclass('all_sweeps')::text, 'sweeps')", [], ct);
        await CompareAllAsync(
            ObjectKeys.AllVideos,
            "select id::text from videos where state in ('UPLOADED', 'PROCESSING', 'READY', 'FAILED')",
            CompareVideoAsync,
            ct
        );
        await CompareAllAsync(ObjectKeys.AllStreams, "select stream_id from live_sessions", CompareStreamAsync, ct);
        foreach (var (key, id) in await stores.Objects.ListUploadsAsync(ObjectKeys.AllVideos, ct))
        {
            await CompareUploadAsync(key, id, ct);
        }

        return _compared;
    }

    /// <summary>Compares what the store lists, then the owners of which it has listed nothing.</summary>
    private async Task CompareAllAsync(string prefix, string owners, Func<Group, CancellationToken, Task> compare, CancellationToken ct)
    {
        ConcurrentDictionary<string, bool> seen = new();
        async Task<bool> CompareAsync(Group group, CancellationToken stop)
        {
            await compare(group, stop);
            Interlocked.Add(ref _compared, group.Objects.Count);
            return seen.TryAdd(group.Owner, true);
        }

        await Transfer.RunAsync(GroupsAsync(prefix, ct), group => group.Owner, CompareAsync, ct);
        var without = (await stores.Videos.ListAsync(owners, [], row => row.GetString(0), ct))
            .Where(owner => !seen.ContainsKey(owner))
            .Select(owner => new Group(owner, new Dictionary<string, long>()));
        await Transfer.RunAsync(without.ToAsyncEnumerable(), group => group.Owner, CompareAsync, ct);
    }

    /// <summary>Objects are listed in the order of their keys, so those of one owner follow each other.</summary>
    private async IAsyncEnumerable<Group> GroupsAsync(string prefix, [EnumeratorCancellation] CancellationToken ct)
    {
        Dictionary<string, long> objects = [];
        string? owner = null;
        await foreach (var (key, bytes) in stores.Objects.ListAsync(prefix, ct))
        {
            var next = key.Split('/')[1];
            if (owner is not null && next != owner)
            {
                yield return new(owner, objects);
                objects = new();
            }

            (owner, objects[key]) = (next, bytes);
        }

        if (owner is not null)
        {
            yield return new(owner, objects);
        }
    }

    private async Task CompareVideoAsync(Group group, CancellationToken ct)
    {
        _ = Guid.TryParse(group.Owner, out var videoId);
        var (video, isExpected) = await ReadVideoAsync(videoId, ct);
        if (video is { State: VideoState.Uploading or VideoState.Completing or VideoState.Aborting })
        {
            return;
        }

        await CompareReferencesAsync(
            group,
            video?.Objects ?? [],
            $"video {group.Owner}",
            lost => [.. EncodeAgain(video!, lost), .. ResetPoster(videoId, lost)],
            ct
        );
        if (!isExpected)
        {
            await CompareOrphansAsync(group.Objects.Keys.Where(key => video?.Needs(key) != true), $"video {group.Owner}", ct);
        }
    }

    /// <summary>
    /// Reads what a video needs, and whether it can have other objects: cleanup is going to remove them, now or when a job ends, or a
    /// recording is about to become this video. Both are read as of one moment, because the recording could do so between two statements.
    /// </summary>
    private async Task<(VideoObjects? Video, bool IsExpected)> ReadVideoAsync(Guid videoId, CancellationToken ct)
    {
        await using var connection = await stores.Videos.OpenConnectionAsync(ct);
        await connection.BeginTransactionAsync(IsolationLevel.RepeatableRead, ct); // ends with the connection
        return (
            await ObjectReferences.OfVideoAsync(connection, videoId, ct),
            await connection.ScalarAsync<bool>(
                $"""
                select exists (select from {_sweeps} where video_id = $1)
                    or exists (select from jobs where video_id = $1 and state = any($2))
                    or exists (select from streams where video_id = $1 and not exists (select from videos where id = $1))
                """,
                [videoId, JobLifecycle.OpenNames],
                ct
            )
        );
    }

    private async Task CompareStreamAsync(Group group, CancellationToken ct)
    {
        await using var connection = await stores.Videos.OpenConnectionAsync(ct);
        // Cleanup removes a stream's objects twice. Until then they can be there.
        var isExpected = await connection.ScalarAsync<bool>(
            "select exists (select from live_sessions where stream_id = $1 and sweeps < 2)",
            [group.Owner],
            ct
        );
        var references = await ObjectReferences.OfStreamAsync(connection, group.Owner, ct);
        await CompareReferencesAsync(group, references, $"live stream {group.Owner}", _ => [], ct);
        if (!isExpected)
        {
            await CompareOrphansAsync(group.Objects.Keys, $"live stream {group.Owner}", ct);
        }
    }

    private async Task CompareReferencesAsync(
        Group group,
        IEnumerable<ReferencedObject> references,
        string owner,
        Func<ReferencedObject, IEnumerable<Repair>> repairsOf,
        CancellationToken ct
    )
    {
        foreach (var reference in references)
        {
            StoredFile file = new(reference.Key, reference.Bytes, reference.Sha256);
            // An object that is not listed can be newer than the list.
            var size = group.Objects.TryGetValue(file.Name, out var listed) ? listed : await stores.Objects.SizeAsync(file.Name, ct);
            var difference =
                size is null ? "is missing"
                : size != file.Bytes ? $"has {size:N0} bytes instead of {file.Bytes:N0}"
                : readsContent && !await FileRestorer.IsIntactAsync(stores.Objects, file, ct) ? "has other content than was stored"
                : null;
            if (difference is not null)
            {
                await differences.AddAsync(
                    $"{file.Name} {difference}; {owner} needs it",
                    [.. FromBackup(file), .. repairsOf(reference)],
                    ct
                );
            }
        }
    }

    private IEnumerable<Repair> FromBackup(StoredFile file) =>
        restorer is null ? [] : [new("copied from the backup", ct => restorer.RestoreObjectAsync(file, ct))];

    private IEnumerable<Repair> ResetPoster(Guid videoId, ReferencedObject lost) =>
        lost.Key.StartsWith(ObjectKeys.Posters(videoId), StringComparison.Ordinal)
            ?
            [
                new("the video has its automatic poster again", async ct =>
                    await new PosterStore(_database, stores.Objects).ForgetAsync(videoId, lost.Key, ct)
                ),
            ]
            : [];

    /// <summary>A new version of a READY video replaces the one that has lost an object. Players get the old one until then.</summary>
    private IEnumerable<Repair> EncodeAgain(VideoObjects video, ReferencedObject lost)
    {
        var outputs = ObjectKeys.Outputs(video.VideoId);
        if (
            video.State != VideoState.Ready
            || !lost.Key.StartsWith(outputs, StringComparison.Ordinal)
            || lost.Key.StartsWith($"{outputs}v0/", StringComparison.Ordinal) // of a transcode job
        )
        {
            return [];
        }

        var source = video.Objects[0];
        return [new("the video is encoded again from its source", async ct => await stores.Videos.ScalarAsync<bool>(
                    """
                    select exists (select from jobs j where video_id = $1 and kind = 'ingest' and state = any($2)
                        and to_jsonb(j) ->> 'edit' is distinct from 'optimize')
                    """,
                    [video.VideoId, JobLifecycle.OpenNames],
                    ct
                )
                || (
                    await FileRestorer.IsIntactAsync(stores.Objects, new(source.Key, source.Bytes, source.Sha256), ct)
                    && await new VersionStore(_database).EncodeAgainAsync(video.VideoId, ct) == EditOutcome.Accepted
                ))];
    }

    private async Task CompareOrphansAsync(IEnumerable<string> keys, string owner, CancellationToken ct)
    {
        foreach (var key in keys)
        {
            if (await stores.Objects.SizeAsync(key, ct) is null)
            {
                continue; // removed since it was listed, with its upload
            }

            Repair delete = new("deleted", async stop =>
            {
                await stores.Objects.DeleteAsync([key], stop);
                return true;
            });
            await differences.AddLeftoverAsync($"{key} is orphaned: {owner} does not exist or does not need it", delete, ct);
        }
    }

    /// <summary>Compares an unfinished multipart upload. Its parts take up space that no list of objects shows.</summary>
    private async Task CompareUploadAsync(string key, string id, CancellationToken ct)
    {
        var isNeeded =
            Guid.TryParse(key.Split('/')[1], out var videoId)
            && await stores.Videos.ScalarAsync<bool>(
                $"""
                select exists (select from {_sweeps} where video_id = $1)
                    or exists (select from streams s where s.video_id = $1 and not exists (select from videos where id = $1))
                    or exists (select from videos where id = $1 and (state in ('ABORTING', 'UPLOADED', 'PROCESSING', 'READY')
                        or state in ('UPLOADING', 'COMPLETING') and coalesce(s3_upload_id, $2) = $2))
                """,
                [videoId, id],
                ct
            );
        // An upload that has ended since it was listed is no difference.
        if (!isNeeded && await stores.Objects.ListPartsAsync(key, id, ct) is not null)
        {
            Repair abort = new("aborted", async stop =>
            {
                await stores.Objects.AbortUploadAsync(key, id, stop);
                return true;
            });
            await differences.AddLeftoverAsync($"{key} has an unfinished upload that nothing continues", abort, ct);
        }
    }
}
