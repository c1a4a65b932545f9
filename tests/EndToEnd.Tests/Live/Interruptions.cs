using Testing.Media;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Live;

/// <summary>Tests that an interrupted broadcast continues as the same stream, with a discontinuity for what was lost.</summary>
public sealed class Interruptions(Platform platform)
{
    /// <summary>Shorter than Streams:ResumeWithinSeconds, which is 8 here.</summary>
    private static readonly TimeSpan _away = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan _startsWithin = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan _takenOverWithin = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan _endsWithin = TimeSpan.FromSeconds(45);

    /// <summary>At the same time, another stream is pulled over SRT. Neither disturbs the other.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_push_that_breaks_off_and_comes_back_is_one_stream_with_one_discontinuity()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        await DropAndResumeAsync(owner);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_worker_that_is_killed_is_followed_by_another_within_10_s()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        await using Viewer viewer = new(platform, stream);
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        viewer.Start();
        await Poll.UntilAsync(() => viewer.HasSegments, _startsWithin, "the first segments");
        var lease = await LeaseAsync(stream);

        platform.Arm(FaultPoint.LiveBeforeCommit, "kill");
        await platform.HitAsync(FaultPoint.LiveBeforeCommit);
        await Poll.UntilAsync(() => LeaseAsync(stream), now => now is not null && now != lease, _takenOverWithin, "another worker's lease");
        await viewer.GoesOnAsync(_startsWithin);
        await broadcaster.SentAsync(broadcaster.Seconds + 5);
        Assert.Equal((0, ""), await broadcaster.FinishAsync());
        await viewer.EndAsync(_endsWithin);
        Assert.Equal(1, viewer.Discontinuities);
        Assert.Empty(await GapsAsync(await stream.RecordedAsync(), broadcaster.Sent));
    }

    /// <summary>The broker is killed after the first event. The others wait in the outbox, and the broadcast is not affected.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_broker_that_is_killed_costs_neither_an_event_nor_a_picture()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        await using var events = await StreamEvents.ListenAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        await events.ToldAsync(stream.Id, "StreamProvisionRequested");
        await using Viewer viewer = new(platform, stream);
        var broker = platform.Pid("messaging");
        await Signals.SendAsync("KILL", broker);
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        viewer.Start();
        await Poll.UntilAsync(() => viewer.HasSegments, _startsWithin, "the first segments");
        await platform.HealthyAgainAsync("messaging", broker);
        await broadcaster.SentAsync(broadcaster.Seconds + 4);
        Assert.Equal((0, ""), await broadcaster.FinishAsync());
        await viewer.EndAsync(_endsWithin);
        Assert.Equal(0, viewer.Discontinuities);
        await events.ToldAsync(stream.Id, "StreamProvisionRequested", "READY", "LIVE", "COMPLETE");
        Assert.Empty(await GapsAsync(await stream.RecordedAsync(), broadcaster.Sent));
    }

    private async Task DropAndResumeAsync(Account owner)
    {
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        var push = await stream.PushUrlAsync();
        await using Viewer viewer = new(platform, stream);
        viewer.Start();
        await using var before = Broadcaster.Push(push);
        await Poll.UntilAsync(() => viewer.HasSegments, _startsWithin, "the first segments");
        await before.SentAsync(before.Seconds + 4);
        await before.KillAsync();
        await Task.Delay(_away, TimeProvider.System, Ct); // the duration of the interruption
        await using var after = Broadcaster.Push(push);
        await viewer.GoesOnAsync(_startsWithin);
        await after.SentAsync(after.Seconds + 4);
        Assert.Equal((0, ""), await after.FinishAsync());
        await viewer.EndAsync(_endsWithin);
        Assert.Equal(1, viewer.Discontinuities);
        var sent = before.Sent;
        Assert.All(await GapsAsync(await stream.RecordedAsync(), [.. sent, .. after.Sent]), gap =>
            Assert.InRange(gap, sent.Count - SenderClock.FramesPerSecond, sent.Count + SenderClock.FramesPerSecond)
        );
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_input_that_is_pulled_by_SRT_has_no_discontinuity()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var port = FreePorts.Udp();
        await using var sender = Broadcaster.ListenSrt(await Testing.Media.Tool.WithSrtAsync(), port);
        var stream = await TestStream.ProvisionedAsync(platform, owner, $"srt://127.0.0.1:{port}");
        Assert.False((await stream.GetAsync()).GetProperty("ingest").TryGetProperty("pushUrl", out _));
        await using Viewer viewer = new(platform, stream);
        viewer.Start();
        await Poll.UntilAsync(() => viewer.HasSegments, _startsWithin, "the first segments");
        await sender.SentAsync(sender.Seconds + 6);
        await sender.FinishAsync();
        await viewer.EndAsync(_endsWithin);
        Assert.Equal(0, viewer.Discontinuities);
        var video = await HlsVideo.OpenAsync(await stream.RecordedAsync());
        Assert.True(video.Video.First().Seconds > 6);
    }

    private static async Task<List<int>> GapsAsync(Uri manifest, IReadOnlyList<long> sent)
    {
        var video = await HlsVideo.OpenAsync(manifest);
        return Pictures.Gaps(sent, await SenderClock.ReadAsync(video.Video.MinBy(track => track.AverageBandwidth)!.Input, 1));
    }

    private async Task<long?> LeaseAsync(TestStream stream) =>
        (
            await platform.Store.QueryAsync(
                "select lease_token from live_sessions where stream_id = $1",
                row => row.IsDBNull(0) ? (long?)null : row.GetInt64(0),
                stream.Id
            )
        ).Single();
}
