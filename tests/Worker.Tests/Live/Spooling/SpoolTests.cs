using Lifecycle.Store.Live;
using VideoPlatform.Data;
using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live.Spooling;

/// <summary>Tests that a recording has every frame that its ingest has received, or says what it lacks.</summary>
public sealed class SpoolTests(Servers servers)
{
    private const string EndsOnRequest = "\"reconnectSeconds\":1800";

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_burst_without_a_worker_or_a_store_is_recorded_whole_after_its_owner_s_end_and_the_ingest_s_restart()
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync();
        var (channel, frames) = (await live.ChannelAsync($"{EndsOnRequest},\"privateRecordings\":true"), await NumberedFrames.OfAsync(60));
        live.Storage.Cut();
        Assert.True(await channel.PushAsync(frames, isRealTime: false));
        await channel.UntilAsync("Viewers wait for a worker, but the broadcast is being recorded. No worker is available.");
        await UntilAsync(live, "ended_at is not null");
        Assert.Contains("\"COMPLETE\"", await channel.CallAsync("POST", "/end"), StringComparison.Ordinal);

        await live.Ingest.KillAsync();
        live.StartWorker();
        live.Storage.Mend();
        await live.StartIngestAsync();
        Assert.Equal(Enumerable.Range(0, frames.Count), await live.FramesAsync(await channel.BroadcastAsync()));
        Assert.Empty(await live.LossesAsync());
        Assert.Equal("private", await live.Store.ScalarAsync<string>("select privacy from videos"));
        await channel.UntilAsync("WorkflowSucceeded");
        await live.UntilSpoolIsEmptyAsync();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_killed_ingest_keeps_what_it_had_received_and_a_broadcast_without_a_worker_ends_by_itself()
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync();
        var (channel, frames) = (await live.ChannelAsync(), await NumberedFrames.OfAsync(120));
        var pushing = channel.PushAsync(frames);
        await frames.UntilSentAsync(7);
        await live.Ingest.KillAsync();
        Assert.False(await pushing);
        await live.StartIngestAsync();
        await channel.UntilAsync("\"COMPLETE\"");

        live.StartWorker();
        var recorded = await live.FramesAsync(await channel.BroadcastAsync());
        TestContext.Current.TestOutputHelper!.WriteLine($"{recorded.Count} of {frames.Sent} frames");
        Assert.Equal(Enumerable.Range(0, recorded.Count), recorded);
        Assert.InRange(frames.Sent - recorded.Count, 0, 2 * NumberedFrames.PerSecond);
    }

    [Theory]
    [InlineData("--Spool:MaxBytesPerOwner=4000000", null, 30, Traits = ["Category", "Long"])]
    [InlineData("", 1_000_000, 70, Traits = ["Category", "Soak"])] // needs a user namespace
    public async Task A_full_spool_keeps_the_broadcast_live_and_its_loss_is_a_warning(string limit, int? disk, int seconds)
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync(limit, disk);
        live.StartWorker();
        var (channel, frames) = (await live.ChannelAsync(), await NumberedFrames.OfAsync(seconds));
        var pushing = channel.PushAsync(frames);
        await channel.UntilAsync("\"LIVE\"");
        live.Storage.Cut();
        await channel.UntilAsync("The broadcast is not being recorded");
        var id = await channel.BroadcastAsync();
        var listed = (await live.Store.SegmentsAsync(id))[^1].Sequence;
        await Poll.UntilAsync(
            async () => (await live.Store.SegmentsAsync(id))[^1].Sequence > listed + 1,
            LivePlatform.Patience,
            "segments"
        );
        live.Storage.Mend();
        Assert.True(await pushing);

        var missing = Enumerable.Range(0, frames.Count).Except(await live.FramesAsync(id)).ToList();
        var losses = await live.LossesAsync();
        TestContext.Current.TestOutputHelper!.WriteLine($"{missing.Count} frames from {missing[0]}: {string.Join(' ', losses)}");
        Assert.Equal((double)missing.Count / NumberedFrames.PerSecond, losses.Sum(SecondsOf), 0.5);
        Assert.Equal((double)missing[0] / NumberedFrames.PerSecond, TimeSpan.Parse(losses[0].Split(" at ")[1][..8]).TotalSeconds, 1.1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_ingest_that_never_returns_leaves_a_warning_and_a_webhook_of_what_it_held()
    {
        await using var live = await LivePlatform.StartAsync(servers, ("Streams:IngestWaitSeconds", "1"));
        await live.StartIngestAsync();
        var channel = await live.ChannelAsync(EndsOnRequest);
        await live.Store.ExecuteAsync(
            """
            insert into webhooks (id, owner_id, url, secret, events)
            select gen_random_uuid(), id, 'http://127.0.0.1:9', '', '{"stream_input":true}' from users
            """
        );
        await channel.PushAsync(await NumberedFrames.OfAsync(3), isRealTime: false);
        await UntilAsync(live, "is_finished");
        live.Storage.Cut();
        await channel.PushAsync(await NumberedFrames.OfAsync(10), isRealTime: false);
        await UntilAsync(live, "ended_at is not null");
        await live.Ingest.KillAsync();
        await channel.CallAsync("POST", "/end");

        live.StartWorker();
        Assert.Equal(3 * NumberedFrames.PerSecond, (await live.FramesAsync(await channel.BroadcastAsync())).Count);
        Assert.Equal(10, SecondsOf(Assert.Single(await live.LossesAsync())), 0.1);
        Assert.Equal(1, await live.Store.ScalarAsync<long>("select count(*) from webhook_deliveries"));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_push_continues_from_its_rehearsal_into_the_broadcast_without_losing_a_frame_even_without_a_disk()
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync("--Spool:Path=/dev/null/spool");
        var (channel, frames) = (await live.ChannelAsync($"{EndsOnRequest},\"rehearsal\":true"), await NumberedFrames.OfAsync(600));
        var pushing = channel.PushAsync(frames);
        await UntilAsync(live, "received_milliseconds > 1000");
        var rehearsal = await channel.BroadcastAsync();
        await channel.CallAsync("PATCH", "", """{"rehearsal":false}""");
        var real = await Poll.UntilAsync(channel.BroadcastAsync, id => id != rehearsal, LivePlatform.Patience, "the broadcast");
        await frames.UntilSentAsync((frames.Sent / NumberedFrames.PerSecond) + 3);
        await channel.CallAsync("POST", "/end");
        Assert.False(await pushing);

        live.StartWorker();
        int[] recorded = [.. await live.FramesAsync(rehearsal), .. await live.FramesAsync(real)];
        Assert.Equal(Enumerable.Range(0, recorded.Length), recorded);
        Assert.Empty(await live.LossesAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false, Traits = ["Category", "Long"])]
    public async Task A_takedown_or_the_account_s_deletion_empties_the_spool(bool isTakedown)
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync();
        var channel = await live.ChannelAsync();
        live.Storage.Cut();
        var pushing = channel.PushAsync(await NumberedFrames.OfAsync(600));
        await UntilAsync(live, "received_milliseconds > 0");
        Assert.NotEmpty(Directory.GetFiles(live.Spool, "*", SearchOption.AllDirectories));
        var metrics = await live.MetricsAsync();
        Assert.All(["usage", "size_bytes", "dropped_seconds_total"], name => Assert.Matches($"\nvideoplatform_spool_{name}[ {{]", metrics));

        StreamUpdates admin = new(live.Store.Database, live.Api.Get<StreamTransitions>(), live.Api.Get<FaultPoints>());
        await (
            isTakedown
                ? (Task)admin.TakeDownAsync(await channel.BroadcastAsync(), "Not theirs.", TimeSpan.FromDays(1), Ct)
                : live.Store.ExecuteAsync("update users set closed_at = now()")
        );
        Assert.False(await pushing);
        await live.UntilSpoolIsEmptyAsync();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_push_without_video_is_left_out_and_a_changed_codec_is_kept()
    {
        await using var live = await LivePlatform.StartAsync(servers, ("Streams:MaxWaiting", "1"));
        await live.StartIngestAsync();
        var (channel, other) = (await live.ChannelAsync(EndsOnRequest), await live.ChannelAsync());
        var (avc, hevc) = (
            await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 5)),
            await FlvFiles.ReadAsync(await LiveSources.HevcAsync(3))
        );
        foreach (var tags in (IEnumerable<FlvTag>[])[avc.Where(tag => tag.Type == FlvTag.Sound), avc.Concat(hevc.Later(5040))])
        {
            Assert.True(await Ingest.PushToAsync(channel.PushUrl, tags.Select(tag => (0u, tag))));
            await UntilAsync(live, "is_finished");
        }

        Assert.False(await other.PushAsync(await NumberedFrames.OfAsync(1)));
        await other.UntilAsync("\"refusal\":\"No worker is available.");
        await channel.CallAsync("POST", "/end");
        live.StartWorker();
        var recording = await live.Store.RecordingAsync(await channel.BroadcastAsync(), LivePlatform.Patience);
        Assert.Equal(8, await LiveFiles.SecondsAsync(recording), 0.3);
        Assert.Contains("has audio but no supported video", Assert.Single(await live.LossesAsync()), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Ten_minutes_without_a_worker_are_recorded_whole_and_the_ingest_s_memory_does_not_grow()
    {
        await using var live = await LivePlatform.StartAsync(servers, ("Streams:ConfirmationSeconds", "120"));
        await live.StartIngestAsync();
        var (channel, frames) = (await live.ChannelAsync(), await NumberedFrames.OfAsync(600));
        live.Storage.Cut(); // so that the ingest has to keep all of it
        var pushing = channel.PushAsync(frames);
        await frames.UntilSentAsync(180);
        var early = live.Ingest.PeakMebibytes;
        Assert.True(await pushing);
        var late = live.Ingest.PeakMebibytes;
        TestContext.Current.TestOutputHelper!.WriteLine($"{early} MiB after three minutes, {late} MiB after ten");

        await channel.UntilAsync("\"COMPLETE\"");
        live.Storage.Mend();
        live.StartWorker();
        Assert.Equal(Enumerable.Range(0, frames.Count), await live.FramesAsync(await channel.BroadcastAsync()));
        Assert.InRange(late - early, 0, 30); // a tenth of what has arrived meanwhile
    }

    private static double SecondsOf(string loss) => double.Parse(loss.Split(' ')[0]);

    /// <summary>Waits until there are pushes, and all meet the condition.</summary>
    private static Task UntilAsync(LivePlatform live, string condition) =>
        Poll.UntilAsync(
            () => live.Store.ScalarAsync<bool>($"select bool_and({condition}) is true from live_pushes"),
            LivePlatform.Patience,
            condition
        );
}
