using Lifecycle.Contracts.Storage;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Archives with a real worker, and ffmpeg as the player.</summary>
[Trait("Category", "Thorough")]
public sealed class EncodedArchiveTests(Studio studio, Servers servers) : IClassFixture<Studio>
{
    [Fact]
    public async Task An_archive_frees_the_larger_renditions_and_plays_from_a_backup_where_a_player_ends_it()
    {
        studio.Platform.StartWorker();
        var clip = await File.ReadAllBytesAsync(await Flashes.MakeAsync("12", 20, "640x360"), Ct);
        var video = await Studio.SendFormAsync(studio.Owner, clip, "lecture.mp4");
        await Served.UntilAsync(studio.Store, video, 1);
        var before = await BytesAsync();

        await studio.CallAsync(video, "POST /archive", 202);
        await Served.UntilAsync(studio.Store, video, 2);
        await studio.CallAsync(video, "DELETE /versions/1", 200);
        await studio.SweepAsync(video);

        Assert.InRange(await BytesAsync(), clip.Length + 1, before - 1);
        await studio.Platform.SucceedAsync("backup", studio.Platform.Folder("backup"));
        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);
        await target.SucceedAsync("restore", studio.Platform.Folder("backup"));
        await target.SucceedAsync("verify", "--content");
        await target.StartUploadsAsync();
        target.StartWorker();
        var archived = await HlsVideo.OpenAsync(new(await target.StartStreamingAsync(), $"/stream/{video}/manifest"));
        Assert.Single(archived.Video);
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", .. archived.Input, "-map", "0", "-f", "null", "-"]);

        await Served.UntilAsync(target.Store, video, 3);
        Assert.False(await target.Store.ScalarAsync<bool>("select is_archived from videos where id = $1", video));

        ValueTask<long> BytesAsync() =>
            studio.Platform.Objects.ListAsync(ObjectKeys.Video(video), Ct).AggregateAsync(0L, (sum, each) => sum + each.Bytes, Ct);
    }
}
