using System.Security.Cryptography;
using Lifecycle.Store.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media;

namespace Worker.Tests.Transcoding;

public sealed class SourceDigestTests(Servers servers)
{
    private const int Share = 128 << 10;

    [Fact]
    public void A_digest_that_is_continued_equals_the_framework_s()
    {
        var random = RunOrder.NewRandom();
        for (var length = 0; length < 600; length++)
        {
            var (content, state) = (new byte[length], ResumableSha256.NewState());
            random.NextBytes(content);
            var cut = random.Next(length + 1) / ResumableSha256.BlockBytes * ResumableSha256.BlockBytes;
            ResumableSha256.Append(state, content.AsSpan(..cut));
            ResumableSha256.Finish(state, content.AsSpan(cut), length);
            Assert.Equal(SHA256.HashData(content), state);
        }
    }

    [Fact]
    public async Task Chunks_hash_their_own_ranges_in_order_and_that_of_a_chunk_which_is_late()
    {
        var content = new byte[(4 * Share) + 5];
        RunOrder.NewRandom().NextBytes(content);
        await using var store = await servers.CreateStoreAsync(Ct);
        await store.UploadAsync(await Sources.WriteAsync(content, "bin"));
        await store.ExecuteAsync("update videos set source_sha256 = null");
        await store.Get<TaskOutcomes>().CompletePlanAsync(await ClaimAsync(), "{}", new([1, 1, 1, 1], Audio: null), Ct);
        ClaimedTask[] tasks = [await ClaimAsync(), await ClaimAsync(), await ClaimAsync(), await ClaimAsync()];
        SourceDigest digest = new(store.Get<SourceDigests>(), TimeProvider.System);
        var stillEncoding = new TaskCompletionSource().Task;

        var second = FetchedAsync(1, stillEncoding);
        Assert.Equal(Share, await FetchedAsync(0, stillEncoding));
        Assert.Equal(Share, await second);
        Assert.Equal((2 * Share) + 5, await FetchedAsync(3, Task.CompletedTask));
        Assert.Equal(0, await FetchedAsync(2, stillEncoding));
        Assert.Equal(SHA256.HashData(content), await store.ScalarAsync<byte[]>("select source_sha256 from videos"));

        async Task<ClaimedTask> ClaimAsync() => (await store.Get<TaskQueue>().ClaimAsync("worker-0", new(1, 1, 1), Ct)).Task!;

        async Task<long> FetchedAsync(int chunk, Task encoding)
        {
            var (copy, fetched) = (await Sources.WriteAsync(new byte[content.Length], "bin"), 0L);
            SourceFile source = new(copy, async (start, end, ct) =>
            {
                using var file = File.OpenHandle(copy, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
                await RandomAccess.WriteAsync(file, content.AsMemory((int)start..(int)end), start, ct);
                Interlocked.Add(ref fetched, end - start);
            });
            await digest.BesideChunkAsync(tasks[chunk], Plan(), chunk, source, encoding, Ct).WaitAsync(Timely.Within(30), Ct);
            return fetched;
        }
    }

    private static MediaPlan Plan() =>
        new()
        {
            Settings = new(),
            Source = new("mov", 0, 0, null, null, 0, 0, 0, []),
            Demuxer = "mov",
            OriginTicks = 0,
            DurationSeconds = 0,
            Audio = [],
            Chunks = [.. Enumerable.Range(0, 4).Select(i => new ChunkPlan(i, i, 1, null, null, 1, 1, [], null))],
            Layout = new([], 0) { Chunks = [.. Enumerable.Range(0, 4).Select(i => new ChunkExtent(i * Share, ((i + 1) * Share) + 3))] },
        };
}
