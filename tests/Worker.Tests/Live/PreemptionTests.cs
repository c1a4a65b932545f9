namespace Worker.Tests.Live;

/// <summary>Tests a worker with one slot that is encoding a video when a broadcast begins.</summary>
public sealed class PreemptionTests(Servers servers) : LiveTest(servers)
{
    private static readonly TimeSpan _patience = TimeSpan.FromSeconds(90);

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_chunk_is_given_back_without_spending_an_attempt_and_goes_on_after_the_broadcast()
    {
        await Store.UploadAsync(
            await Sources.ClipAsync(
                "long",
                "mp4",
                Sources.Picture("50", 24, size: "1280x720"),
                "",
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p"
            )
        );
        await using var worker = WorkerProcess.Start(Store, ("Worker:Preset", "veryslow"));
        await Poll.UntilAsync(
            async () => await CountAsync("select count(*) from tasks where kind = 'chunk' and state = 'leased'") == 1,
            _patience,
            "a running chunk"
        );

        var id = await Store.ProvisionAsync(Ingest.UrlOf("match"));
        await Poll.UntilAsync(() => Store.SessionAsync(id, "state"), state => state == "encoding", _patience, "the session's claim");
        // The chunk uses the slot until media arrives.
        Assert.Equal(0, await CountAsync("select count(*) from task_runs where ended_at is not null and outcome = 'Preempted'"));
        var push = Ingest.Push("match", await LiveSources.PushAsync("25", 8));
        await Poll.UntilAsync(
            async () => await CountAsync("select count(*) from task_runs where outcome = 'Preempted'") == 1,
            Timely.Within(10),
            "the chunk to be given back"
        );
        Assert.Equal(
            1,
            await CountAsync("select count(*) from tasks where kind = 'chunk' and ordinal = 2 and state = 'runnable' and attempt = 1")
        );
        await Store.ReadyAsync(id, _patience);
        Assert.Equal(0, await CountAsync("select count(*) from tasks where state = 'leased'")); // the broadcast holds the only slot
        Assert.Equal(1, await Store.ScalarAsync<int>("select busy from workers"));

        await push.WaitForExitAsync(Ct);
        await Store.UntilStatusAsync(id, "COMPLETE", _patience);
        await Poll.UntilAsync(
            async () => await CountAsync("select count(*) from tasks where kind = 'chunk' and state = 'leased' and attempt = 1") == 1,
            _patience,
            "the chunk's next run"
        );
    }

    private Task<long> CountAsync(string sql) => Store.ScalarAsync<long>(sql);
}
