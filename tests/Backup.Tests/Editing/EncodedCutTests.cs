using Lifecycle.Store.Versions;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Follows a cut video over time, with a real worker and ffmpeg as the player.</summary>
[Trait("Category", "Long")]
public sealed class EncodedCutTests(Studio studio, Servers servers) : IClassFixture<Studio>
{
    [Fact]
    public async Task A_cut_outlasts_a_repair_an_archive_a_backup_and_the_return_of_the_full_quality()
    {
        studio.Platform.StartWorker();
        var clip = await File.ReadAllBytesAsync(await Flashes.MakeAsync("12", 20, "640x360"), Ct);
        var video = await Studio.SendFormAsync(studio.Owner, clip, "lecture.mp4");
        await Served.UntilAsync(studio.Store, video, 1);
        await studio.CallAsync(video, "PUT /trim", 202, new { cuts = new[] { new { start = 4.5, end = 10.5 } } });
        await CheckAsync(studio.Store, studio.Viewer.BaseAddress!, 2);

        await studio.AgeAsync(video);
        await new RepairJobs(studio.Store.Database).StartNextAsync(long.MaxValue, Ct);
        await CheckAsync(studio.Store, studio.Viewer.BaseAddress!, 3);

        await studio.CallAsync(video, "POST /archive", 202);
        await Served.UntilAsync(studio.Store, video, 4);
        await studio.Platform.SucceedAsync("backup", studio.Platform.Folder("backup"));
        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);
        await target.SucceedAsync("restore", studio.Platform.Folder("backup"));
        await target.StartUploadsAsync();
        var restored = await target.StartStreamingAsync();
        await CheckAsync(target.Store, restored, 4);

        target.StartWorker();
        await CheckAsync(target.Store, restored, 5);

        async Task CheckAsync(TestStore store, Uri server, int version)
        {
            await Served.UntilAsync(store, video, version);
            var played = await Poll.UntilAsync(
                () => HlsVideo.OpenAsync(new(server, $"/stream/{video}/manifest")),
                served => served.Video.First().Playlist.AbsolutePath.Contains($"/v{version}-", StringComparison.Ordinal),
                Timely.Within(30),
                $"the manifest of version {version}"
            );
            foreach (var rendition in played.Video)
            {
                Assert.Equal(12 * 14, await Served.FramesAsync(rendition));
            }
        }
    }
}
