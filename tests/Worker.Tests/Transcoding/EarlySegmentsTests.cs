using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using VideoPlatform.Data;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

/// <summary>Tests a worker that is killed while it encodes sound that players have already begun to load.</summary>
public sealed class EarlySegmentsTests(Servers servers)
{
    private static readonly TimeSpan _patience = Timely.Within(60);
    private static readonly (string, string)[] _settings = [("Leases:Seconds", "5"), ("Worker:Preset", "superfast")];

    [Fact]
    [Trait("Category", "Long")]
    public async Task What_a_killed_task_has_published_is_in_the_finished_version()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var video = await store.UploadAsync(
            await Sources.ClipAsync(
                "early",
                "mp4",
                Sources.Picture("25", 36, size: "640x360"),
                Sources.Sine(36),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
            )
        );
        await using (var killed = WorkerProcess.Start(store, _settings))
        {
            FaultFile.Arm(killed.Faults, nameof(FaultPoint.TaskPublished), "kill");
            await killed.ExitedAsync().WaitAsync(_patience, Ct);
        }

        Assert.True((await store.Get<VideoStore>().FindAsync(video, Ct))!.IsPlayable);
        var job = await store.ScalarAsync<Guid>("select id from jobs where video_id = $1", video);
        var published = (await store.Get<TaskOutcomes>().EarlyAsync(job, Ct)).List(Extent.Growing);
        Assert.Single(published.Video);
        Assert.Single(published.Audio);

        await using var successor = WorkerProcess.Start(store, _settings);
        await Poll.UntilAsync(
            () => store.ScalarAsync<string>("select state from videos where id = $1", video),
            state => state is "READY" or "FAILED",
            _patience,
            "the end of the job"
        );
        var finished = await store.Get<VideoStore>().PublishedAsync(video, Ct);
        Assert.True(finished?.Catalogue is not null, successor.Output);
        var version = JsonSerializer.Deserialize(finished.Catalogue, MediaJson.Default.Catalogue)!;
        foreach (var begun in published.Tracks)
        {
            var track = version.Tracks.Single(track => track.Name == begun.Name);
            Assert.Equal(begun.Init, track.Init);
            Assert.Equal(begun.Segments, track.Segments.Take(begun.Segments.Count));
        }

        Assert.True(version.Audio[0].Segments.Count > published.Audio[0].Segments.Count);
        Assert.Equal(0, await store.ScalarAsync<long>("select count(*) from early_segments"));
    }
}
