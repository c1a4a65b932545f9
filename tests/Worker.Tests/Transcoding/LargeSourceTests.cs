using System.Security.Cryptography;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

/// <summary>Tests a source that is large enough to be fetched in parts.</summary>
public sealed class LargeSourceTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_source_that_was_planned_from_its_index_becomes_READY_and_gets_its_digest()
    {
        const string Filled = "-b:v 4M -maxrate 4M -bufsize 1M -x264-params nal-hrd=vbr:filler=1";
        var source = await Sources.ClipAsync(
            "large",
            "mp4",
            Sources.Picture("10", 80, size: "128x72"),
            Sources.Sine(80),
            $"-c:v libx264 -preset ultrafast -g 20 {Filled} -pix_fmt yuv420p -c:a aac"
        );
        await using var store = await servers.CreateStoreAsync(Ct);
        await store.UploadAsync(source);
        await store.ExecuteAsync("update videos set source_sha256 = null"); // as after a resumable upload

        await using var worker = WorkerProcess.Start(store, []);
        var end = await Poll.UntilAsync(
            () => store.ScalarAsync<string>("select state from videos"),
            state => state is "READY" or "FAILED",
            Timely.Within(120),
            "the end of the job"
        );
        Assert.True(end == "READY", worker.Output);
        Assert.True(await store.ScalarAsync<bool>("select output -> 'result' -> 'layout' is not null from tasks where kind = 'plan'"));
        Assert.Equal(
            ["audio {aac,job:ingest}", "chunk {libx264,job:ingest}", "finalize {job:ingest}", "plan {job:ingest}"],
            await store.QueryAsync("select distinct kind || ' ' || needs::text from tasks order by 1", row => row.GetString(0))
        );
        Assert.Equal(
            SHA256.HashData(await File.ReadAllBytesAsync(source, Ct)),
            await store.ScalarAsync<byte[]>("select source_sha256 from videos")
        );
    }
}
