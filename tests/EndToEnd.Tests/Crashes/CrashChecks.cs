using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Videos;
using VideoPlatform.Management.Usage;

namespace EndToEnd.Tests.Crashes;

/// <summary>Checks what must hold after any crash, once the dead process's leases have expired.</summary>
public sealed class CrashChecks(Platform platform)
{
    /// <summary>Covers a dead process's lease, and the intervals of upload cleanup, task recovery and object cleanup.</summary>
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(60);

    /// <summary>Checks that every acknowledged upload is READY with its exact source, and that failed runs left nothing.</summary>
    public async Task CheckAsync(byte[] source, params IEnumerable<Guid> videos)
    {
        foreach (var video in videos)
        {
            await platform.EndsAsync(video, "READY", _within);
            await CheckObjectsAsync(video, source);
            await CheckRunsAsync(video);
            await CheckUsageAsync(video);
        }

        await CheckNothingIsLeftAsync();
    }

    /// <summary>Checks that no unfinished uploads, and no folders or processes of ended runs remain.</summary>
    public async Task CheckNothingIsLeftAsync()
    {
        await UnfinishedUploads.NoneAsync(platform);
        await Poll.UntilAsync(() => string.Join(", ", LeftFolders()), left => left == "", _within, "no folder of a dead run");
        await Poll.UntilAsync(() => string.Join(", ", LeftProcesses()), left => left == "", _within, "no process of a dead run");
    }

    /// <summary>Checks that the source and its digest are stored, with exactly one object for every key of the catalogue.</summary>
    private async Task CheckObjectsAsync(Guid video, byte[] source)
    {
        await platform.Store.SourceIsAsync(video, source);
        Assert.Equal(
            SHA256.HashData(source),
            await platform.Store.ScalarAsync<byte[]>("select source_sha256 from videos where id = $1", video)
        );
        var published = await platform.Store.Get<VideoStore>().PublishedAsync(video, Ct);
        var catalogue = JsonSerializer.Deserialize(published!.Catalogue!, MediaJson.Default.Catalogue)!;
        string[] expected =
        [
            .. catalogue.Objects.Select(entry => entry.Key).Append(ObjectKeys.Source(video)).Order(StringComparer.Ordinal),
        ];
        Assert.Distinct(expected);
        await Poll.UntilAsync(
            async () =>
                await platform
                    .Store.Get<ObjectStore>()
                    .ListAsync(ObjectKeys.Video(video), Ct)
                    .Select(entry => entry.Key)
                    .Order(StringComparer.Ordinal)
                    .ToArrayAsync(Ct),
            listed => listed.SequenceEqual(expected),
            _within,
            $"only what video {video} has committed"
        );
    }

    /// <summary>Checks that the video's usage equals the bucket's listing. Measures what is due, to save the wait for Upload.Api.</summary>
    private async Task CheckUsageAsync(Guid video)
    {
        var objects = platform.Store.Get<ObjectStore>();
        var listed = await objects.ListAsync(ObjectKeys.Video(video), Ct).Select(entry => entry.Bytes).SumAsync(Ct);
        await Poll.UntilAsync(
            async () =>
            {
                await new UsageMeter(platform.Store.Database, objects).PassAsync(Ct);
                return await platform.Store.ScalarAsync<long>(
                    "select source + renditions + outputs from video_usage where video_id = $1",
                    video
                );
            },
            used => used == listed,
            _within,
            $"a usage of {listed} bytes"
        );
    }

    /// <summary>Checks that exactly one run of each task was committed.</summary>
    private async Task CheckRunsAsync(Guid video)
    {
        var commits = await platform.Store.QueryAsync(
            """
            select t.kind || ' ' || t.ordinal, count(*)
            from tasks t left join task_runs r on r.task_id = t.id and r.outcome = 'Completed' where t.video_id = $1 group by 1
            """,
            row => (Task: row.GetString(0), Commits: row.GetInt64(1)),
            video
        );
        Assert.NotEmpty(commits);
        Assert.All(commits, task => Assert.Equal((task.Task, 1), task));
    }

    private string[] LeftFolders() => Directory.GetDirectories(platform.Scratch, "lease-*", SearchOption.AllDirectories);

    /// <summary>Finds ffmpeg processes, which run in their lease's folder. There are none while no task runs.</summary>
    private IEnumerable<string> LeftProcesses() => MediaProcesses.Of(platform).Select(pid => $"process {pid}");
}
