using VideoPlatform.Management.Jobs;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

public sealed class MixedEncoderTests(Servers servers)
{
    /// <summary>Encodes all chunks but the first in another profile, as a worker of another version might. That changes the SPS.</summary>
    private const string OlderEncoder = """
        case "$*" in *" -ss "*) for each; do shift; [ "$each" = high ] && each=main; set -- "$@" "$each"; done; esac
        """;

    [Fact]
    [Trait("Category", "Long")]
    public async Task Chunks_that_do_not_fit_together_are_encoded_again_but_not_forever()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var source = await Sources.ClipAsync("mixed", "mp4", Sources.Picture("5", 24, size: "160x90"), Sources.Sine(24), "-g 5");
        var video = await store.UploadAsync(source);
        await using (WorkerProcess.Start(store, ("transcoder:ffmpegPath", await Sources.WrapAsync("ffmpeg", OlderEncoder))))
        {
            Assert.Equal("FAILED", await EndAsync());
        }

        Assert.Contains("different codec parameters", await store.ScalarAsync<string>("select reason from dead_letters"));
        Assert.Equal(2, await RepeatsAsync());

        await store.Get<DeadLetters>().ReplayAsync(await store.ScalarAsync<Guid>("select id from dead_letters"), Ct);
        await using var upgraded = WorkerProcess.Start(store);
        Assert.Equal("READY", await EndAsync());
        Assert.Equal(3, await RepeatsAsync());

        Task<long> RepeatsAsync() => store.ScalarAsync<long>("select count(*) from task_runs where outcome = 'ChunksDiffer'");

        Task<string?> EndAsync() =>
            Poll.UntilAsync(
                () => store.ScalarAsync<string?>("select state from videos where id = $1", video),
                state => state is "READY" or "FAILED",
                Timely.Within(60),
                "the end of the job"
            );
    }
}
