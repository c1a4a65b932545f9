using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Worker.Tests.Live;

/// <summary>Assembles files from listed segments as a player does, and checks them.</summary>
internal static class LiveFiles
{
    /// <param name="segments">All listed segments of the generation by default.</param>
    public static async Task<string> JoinAsync(
        this TestStore store,
        string id,
        int generation,
        string track,
        IEnumerable<SegmentRow>? segments = null
    )
    {
        var path = Path.Combine(Sources.NewFolder("live"), $"{track}.mp4");
        await using FileStream file = new(path, FileMode.Create);
        var listed = (segments ?? await store.SegmentsAsync(id)).Where(each => each.Generation == generation && each.Track == track);
        foreach (var key in listed.Select(each => each.Key).Prepend(await store.InitKeyAsync(id, generation, track)))
        {
            Assert.True(await store.Get<ObjectStore>().CopyToAsync(key, file, Ct), key);
        }

        return path;
    }

    /// <summary>Waits until a stream's recording has become one video, and downloads its source.</summary>
    public static async Task<string> RecordingAsync(this TestStore store, string id, TimeSpan within)
    {
        await Poll.UntilAsync(() => store.SessionAsync(id, "state"), state => state == "closed", within, "the recording");
        var videoId = Guid.Parse((await store.StreamAsync(id, "video_id"))!);
        Assert.Equal(1, await store.ScalarAsync<long>("select count(*) from jobs where video_id = $1 and kind = 'ingest'", videoId));
        var path = Path.Combine(Sources.NewFolder("recording"), "source.ts");
        Assert.True(await store.Get<ObjectStore>().DownloadAsync(ObjectKeys.Source(videoId), path, Ct));
        Assert.Equal(new FileInfo(path).Length, await store.ScalarAsync<long>("select source_bytes from videos where id = $1", videoId));
        return path;
    }

    /// <summary>Decodes the whole file. Any warning fails the test.</summary>
    /// <returns>The number of packets in its only stream.</returns>
    public static async Task<int> DecodeAsync(string path)
    {
        await Tool.CheckedAsync(
            "ffmpeg",
            "-hide_banner",
            "-nostdin",
            "-nostats",
            "-v",
            "warning",
            "-xerror",
            "-i",
            path,
            "-f",
            "null",
            "-"
        );
        return (await Tool.ProbeAsync(path, "0", "packet=pts")).Count;
    }

    public static async Task<double> SecondsAsync(string path) =>
        double.Parse(
            (await Tool.ProbeAsync(["-i", path], "v:0", "format=duration")).Single(line => line.Length > 0),
            System.Globalization.CultureInfo.InvariantCulture
        );
}
