using System.Diagnostics;
using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live.Spooling;

/// <summary>Broadcasts on an overloaded machine. The run's seed chooses the faults.</summary>
[Trait("Category", "Soak")]
public sealed class SpoolFaultTests(Servers servers)
{
    private const int Seconds = 20;
    private const int AtATime = 6;

    [Fact]
    public async Task Thirty_broadcasts_are_recorded_whole_while_workers_and_the_store_fail_beside_twenty_busy_loops()
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await live.StartIngestAsync();
        Assert.Empty(await IncompleteAsync(live, rounds: 30 / AtATime));
        Assert.Empty(await live.LossesAsync());
        await live.UntilSpoolIsEmptyAsync();
    }

    [Fact]
    public async Task The_check_fails_if_pieces_are_acknowledged_before_they_are_stored()
    {
        await using var live = await LivePlatform.StartAsync(servers);
        await using var hasty = await S3Proxy.OpenAsync(live.Api.Http.BaseAddress!);
        hasty.Responds = context => Task.FromResult(live.Storage.IsCut && context.Request.Query.ContainsKey("index"));
        await live.StartIngestAsync($"--LIVE_API={hasty.Address.Authority}");
        Assert.NotEmpty(await IncompleteAsync(live, rounds: 1));
    }

    [Theory]
    [InlineData("normal")]
    [InlineData("low")]
    public async Task Faulty_broadcasts_are_recorded_whole_beside_twenty_busy_loops(string latency)
    {
        EncoderFaults[] cases =
        [
            new(),
            new() { SoundFrom = 5 },
            new() { SoundFrom = 99 },
            new() { SoundUntil = 8 },
            new() { PictureUntil = 8 },
            new() { SoundGap = (8, 4) },
            new() { PictureGap = (8, 4) },
            new() { Jump = (8, -8000) },
            new() { Jump = (8, 3_600_000) },
        ];
        var tags = await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 30, "-s", "280x280", "-aspect", "1", "-g", "50"));
        await using var live = await LivePlatform.StartAsync(servers);
        live.StartWorker(("Worker:Slots", $"{cases.Length}"));
        await live.StartIngestAsync();
        var channels = await Task.WhenAll(cases.Select(_ => live.ChannelAsync($"\"latency\":\"{latency}\",\"reconnectSeconds\":1")));
        var sent = Array.ConvertAll(cases, faults =>
            (from tag in tags let bent = faults.Apply(tag, 0) where bent is not null select (tag.Milliseconds, Tag: (FlvTag)bent)).ToList()
        );
        await BesideBusyLoopsAsync(() => Task.WhenAll(channels.Zip(sent, (channel, timed) => Ingest.PushToAsync(channel.PushUrl, timed))));

        foreach (var (channel, timed) in channels.Zip(sent))
        {
            var recording = await live.Store.RecordingAsync(await channel.BroadcastAsync(), LivePlatform.Patience);
            var packets = await Tool.ProbeAsync(recording, "v", "packet=pts");
            Assert.Equal(
                timed.Count(each => each.Tag is { Type: FlvTag.Picture, Body: [_, 1, ..] }),
                packets.Count(line => line.Length > 0)
            );
            Assert.Equal(30, await LiveFiles.SecondsAsync(recording), 0.3);
        }

        Assert.Empty(await live.LossesAsync());
    }

    /// <summary>Broadcasts under faults, and returns the recordings that do not have every frame once and in order.</summary>
    private static async Task<List<string>> IncompleteAsync(LivePlatform live, int rounds)
    {
        var random = RunOrder.NewRandom();
        var plans = Enumerable.Range(0, rounds * AtATime).Select(_ => (Kind: random.Next(4), Second: random.Next(2, Seconds - 5))).ToList();
        WorkerProcess[] workers = [StartWorker(live), StartWorker(live)];
        await Poll.UntilAsync(() => live.Store.ScalarAsync<bool>("select count(*) = 2 from workers"), LivePlatform.Patience, "the workers");
        List<(string Id, int Frames)> broadcasts = [];
        await BesideBusyLoopsAsync(async () =>
        {
            foreach (var round in plans.Chunk(AtATime))
            {
                var running = Task.WhenAll(round.Select(plan => BroadcastAsync(live, plan.Kind, plan.Second)));
                await DisturbAsync(live, workers, random);
                broadcasts.AddRange(await running);
            }
        });

        List<string> incomplete = [];
        foreach (var (id, frames) in broadcasts)
        {
            var recorded = await IsRecordedAsync(live.Store, id) ? await live.FramesAsync(id) : [];
            var line = $"{id}: {recorded.Count} frames of at least {frames}, {await live.Store.SessionAsync(id, "generation")} generations";
            TestContext.Current.TestOutputHelper!.WriteLine(line);
            incomplete.AddRange(recorded.SequenceEqual(Enumerable.Range(0, Math.Max(frames, recorded.Count))) ? [] : [line]);
        }

        return incomplete;
    }

    /// <summary>A broadcast that has lost all of its pieces ends without a recording.</summary>
    private static async Task<bool> IsRecordedAsync(TestStore store, string id)
    {
        await Poll.UntilAsync(() => store.SessionAsync(id, "state"), state => state == "closed", LivePlatform.Patience, "the recording");
        return await store.ScalarAsync<bool>("select exists (select from jobs join streams s using (video_id) where s.id = $1)", id);
    }

    /// <param name="kind">0: it ends by itself. 1: its owner ends it afterwards. 2: the same, after a burst. 3: in the middle.</param>
    /// <returns>The stream, and the frames that were sent before its end.</returns>
    private static async Task<(string, int)> BroadcastAsync(LivePlatform live, int kind, int second)
    {
        var (channel, frames) = (await live.ChannelAsync(), await NumberedFrames.OfAsync(Seconds));
        var pushing = channel.PushAsync(frames, isRealTime: kind != 2);
        await (kind == 3 ? frames.UntilSentAsync(second) : pushing);
        var sent = frames.Sent;
        await (kind == 0 ? Task.CompletedTask : channel.CallAsync("POST", "/end"));
        Assert.True(await pushing || kind == 3, live.Ingest.Output);
        return (await channel.BroadcastAsync(), sent);
    }

    /// <summary>Kills one worker, suspends the other beyond its leases, and stops the store, each at a random time.</summary>
    private static Task DisturbAsync(LivePlatform live, WorkerProcess[] workers, Random random)
    {
        var killed = random.Next(2);
        return Task.WhenAll(
            LaterAsync(async _ =>
            {
                await workers[killed].KillAsync();
                workers[killed] = StartWorker(live);
            }),
            LaterAsync(async time =>
            {
                await Signals.SendAsync("STOP", workers[1 - killed].Pid);
                await Task.Delay(time, TimeProvider.System);
                await Signals.SendAsync("CONT", workers[1 - killed].Pid);
            }),
            LaterAsync(live.Storage.CutForAsync)
        );

        async Task LaterAsync(Func<TimeSpan, Task> fault)
        {
            var (after, lasts) = (TimeSpan.FromSeconds(random.Next(12, Seconds - 2)), TimeSpan.FromSeconds(random.Next(6, 10)));
            await Task.Delay(after, TimeProvider.System);
            await fault(lasts);
        }
    }

    private static WorkerProcess StartWorker(LivePlatform live) => live.StartWorker(live.Store.StorageAt(live.Storage.Port));

    private static async Task BesideBusyLoopsAsync(Func<Task> work)
    {
        var loops = Enumerable.Range(0, 20).Select(_ => Process.Start("timeout", ["600", "sh", "-c", "while :; do :; done"])).ToList();
        try
        {
            await work();
        }
        finally
        {
            loops.ForEach(loop => loop.Kill(entireProcessTree: true));
        }
    }
}
