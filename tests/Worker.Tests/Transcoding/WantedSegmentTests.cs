using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using VideoPlatform.Data;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

public sealed class WantedSegmentTests(Servers servers)
{
    private static readonly TimeSpan _patience = Timely.Within(120);

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_full_worker_makes_what_a_viewer_waits_for_and_the_finished_version_has_these_objects()
    {
        var source = await Sources.ClipAsync(
            "wanted",
            "mp4",
            Sources.Picture("2", 72, size: "640x360"),
            Sources.Sine(72),
            "-c:v mpeg4 -c:a aac"
        );
        await using var store = await servers.CreateStoreAsync(Ct);
        var (videos, video) = (store.Get<VideoStore>(), await store.UploadAsync(source));
        await store.ExecuteAsync("update videos set source_sha256 = null");
        var job = await store.ScalarAsync<Guid>("select id from jobs");
        (string, string)[] settings = [("Worker:Slots", "1"), ("Worker:Heights:0", "360"), ("Worker:Heights:1", "240")];
        await using var worker = WorkerProcess.Start(store, settings);
        FaultFile.Arm(worker.Faults, nameof(FaultPoint.TaskChunk), "delay 600");
        await Poll.UntilAsync(() => !File.Exists(Path.Combine(worker.Faults, nameof(FaultPoint.TaskChunk))), _patience, "the held slot");

        var outline = (await videos.OutlineAsync(job, Ct))!;
        Dictionary<SegmentId, StoredObject?> served = [];
        foreach (var id in (SegmentId[])[new(1, "240p", 5), new(1, "audio-1", 11), new(1, "240p", 11), new(1, "360p", 11)])
        {
            served[id] = await Poll.UntilAsync(() => WantAsync(id), stored => stored is not null, _patience, $"{id}");
        }

        var early = await store.Get<TaskOutcomes>().EarlyAsync(job, Ct);
        Assert.All([early.Find("360p", 5), early.Find("audio-1", 5)], Assert.Null);
        await worker.KillAsync();
        await store.ExecuteAsync("update tasks set lease_until = now() where state = 'leased'");
        await using var successor = WorkerProcess.Start(store, settings);
        await Poll.UntilAsync(
            () => store.ScalarAsync<string>("select state from videos"),
            state => state is "READY" or "FAILED",
            _patience,
            "the end"
        );

        var finished = await videos.PublishedAsync(video, Ct);
        Assert.True(finished?.Catalogue is not null, successor.Output);
        var version = JsonSerializer.Deserialize(finished.Catalogue, MediaJson.Default.Catalogue)!;
        Assert.All(served, each => Assert.Equal(each.Value, version.Find(each.Key)));
        Assert.Equal(
            outline.Tracks.Select(track => (track.Codecs, track.Seconds.Count)),
            version.Tracks.Select(track => (track.Codecs, track.Segments.Count))
        );
        Assert.Equal(
            SHA256.HashData(await File.ReadAllBytesAsync(source, Ct)),
            await store.ScalarAsync<byte[]>("select source_sha256 from videos")
        );

        async Task<StoredObject?> WantAsync(SegmentId id)
        {
            await videos.WantAsync(job, outline.Tracks.Single(track => track.Name == id.Track), id.Index, Ct);
            return (await store.Get<TaskOutcomes>().EarlyAsync(job, Ct)).Find(id.Track, id.Index);
        }
    }
}
