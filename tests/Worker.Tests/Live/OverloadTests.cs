using System.Diagnostics;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Microsoft.Extensions.Options;
using VideoPlatform.Data;
using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live;

/// <summary>Tests that the recording has every frame that the ingest has received, whatever becomes of the encoder.</summary>
public sealed class OverloadTests(Servers servers) : LiveTest(servers)
{
    private static readonly TimeSpan _long = TimeSpan.FromMinutes(2);

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_push_that_has_ended_before_any_worker_came_is_recorded_whole()
    {
        var id = await ProvisionAsync("match", "low");
        var tags = await TagsAsync(3);
        await Ingest.PushAsync("match", tags.Select(tag => (0u, tag)));
        await using var worker = WorkerProcess.Start(Store, ("Streams:ResumeWithinSeconds", "1"));
        await Store.ReadyAsync(id, Timely.Within(60));
        await AssertRecordedAsync(id, tags);
        Assert.Equal(3 * 25, await LiveFiles.DecodeAsync(await Store.JoinAsync(id, 1, "280p")));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_broadcast_that_its_owner_ends_keeps_what_the_worker_had_not_read()
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf("any"));
        await using var worker = WorkerProcess.Start(
            Store,
            ("Streams:IngestUrl", Ingest.UrlOf("")),
            ("Streams:PlaySecret", "a secret for tests, as long as it has to be")
        );
        await Ingest.UntilPlayedAsync(Patience);
        IngestPresence presence = new(Store.Database);
        await presence.AddPlayerAsync(id, "", Ct);
        await presence.TryAddPublisherAsync(id, "", Ct);
        var tags = await TagsAsync(5);
        await Ingest.PushAsync(id, tags.Select(tag => (tag.Milliseconds, tag)));
        await Store.ReadyAsync(id, Patience);

        await Signals.SendAsync("STOP", worker.Pid);
        await Ingest.PushAsync(id, tags.Select(tag => (0u, tag)));
        await Ingest.PushAsync(id, tags.Select(tag => (0u, tag)));
        await presence.RemovePublisherAsync(id, "", Ct);
        StreamUpdates updates = new(Store.Database, new(Options.Create(new StreamOptions())), Store.Get<FaultPoints>());
        await updates.UpdateAsync(id, StreamStatus.Live, null, _ => true, Ct);
        Assert.Equal(TransitionOutcome.Moved, (await updates.UpdateAsync(id, StreamStatus.Complete, null, _ => true, Ct)).Outcome);
        await Signals.SendAsync("CONT", worker.Pid);

        await AssertRecordedAsync(id, [.. tags, .. tags, .. tags]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task When_the_encoder_stands_still_viewers_lose_a_rung_the_owner_learns_why_and_the_recording_is_whole()
    {
        var id = await ProvisionAsync("match", "normal");
        await using var worker = WorkerProcess.Start(Store);
        await Ingest.UntilPlayedAsync(Patience);
        var tags = await TagsAsync(45);
        var pushing = Ingest.PushAsync("match", tags.Select(tag => (tag.Milliseconds, tag)));
        await Store.ReadyAsync(id, Patience);
        await Signals.SendAsync("STOP", Assert.Single(worker.Encoders()));
        await pushing;

        await AssertRecordedAsync(id, tags);
        Assert.Equal(
            ["1 240p", "1 280p", "1 audio", "2 280p", "2 audio"],
            (await Store.SegmentsAsync(id)).Select(each => $"{each.Generation} {each.Track}").Distinct()
        );
        Assert.Contains("The server cannot keep up", await Store.SessionAsync(id, "input_report"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_part_that_a_killed_worker_has_listed_becomes_a_segment()
    {
        var id = await ProvisionAsync("match", "low");
        await using var killed = WorkerProcess.Start(Store);
        FaultFile.Arm(killed.Faults, "LiveAfterCommit", "kill");
        await Ingest.UntilPlayedAsync(Patience);
        var pushing = Ingest.PushAsync("match", (await TagsAsync(30)).Select(tag => (tag.Milliseconds, tag)));
        await killed.ExitedAsync().WaitAsync(Patience, Ct);
        var parts = await Store.QueryAsync(
            "select sha256 from live_parts where stream_id = $1 order by track",
            row => row.GetString(0),
            id
        );

        await using var next = WorkerProcess.Start(Store);
        await Store.UntilSegmentsAsync(id, 2, 1, Patience);
        Assert.Equal(parts, (await Store.SegmentsAsync(id)).Where(each => each.Generation == 1).Select(each => each.Sha256));
        Assert.Equal(8, await LiveFiles.DecodeAsync(await Store.JoinAsync(id, 1, "280p")));
        await pushing;
    }

    [Theory]
    [InlineData("normal")]
    [InlineData("low")]
    [Trait("Category", "Soak")]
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
        var tags = await TagsAsync(30);
        var ids = await Task.WhenAll(cases.Select((_, i) => ProvisionAsync($"case-{i}", latency)));
        (string, string)[] settings = [("Worker:Slots", $"{cases.Length}"), ("Worker:BusyLiveLeaseSeconds", "45")];
        await using var worker = WorkerProcess.Start(Store, settings);
        await using var rival = WorkerProcess.Start(Store, settings); // would take over an expired lease
        await Ingest.UntilPlayedAsync(Patience, cases.Length);
        var sent = Array.ConvertAll(cases, faults =>
            (from tag in tags let bent = faults.Apply(tag, 0) where bent is not null select (tag.Milliseconds, Tag: (FlvTag)bent)).ToList()
        );
        var loops = Enumerable.Range(0, 20).Select(_ => Process.Start("timeout", ["120", "sh", "-c", "while :; do :; done"])).ToList();
        try
        {
            await Task.WhenAll(sent.Select((timed, i) => Ingest.PushAsync($"case-{i}", timed)));
            await Task.WhenAll(ids.Select(id => Store.ReadyAsync(id, _long)));
            await Task.WhenAll(ids.Select(id => Store.UntilStatusAsync(id, "COMPLETE", _long)));
        }
        finally
        {
            loops.ForEach(loop => loop.Kill(entireProcessTree: true));
        }

        foreach (var (id, timed) in ids.Zip(sent))
        {
            Assert.Equal(30, await LiveFiles.SecondsAsync(await AssertRecordedAsync(id, timed.Select(each => each.Tag))), 0.3);
        }
    }

    private static async Task<List<FlvTag>> TagsAsync(int seconds) =>
        await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", seconds, "-s", "280x280", "-aspect", "1", "-g", "50"));

    private async Task<string> ProvisionAsync(string name, string latency)
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf($"{name}?backlog=1"));
        await Store.ExecuteAsync("update streams set metadata = jsonb_build_object('latency', $2) where id = $1", id, latency);
        return id;
    }

    private async Task<string> AssertRecordedAsync(string id, IEnumerable<FlvTag> sent)
    {
        var recording = await Store.RecordingAsync(id, _long);
        var packets = await Tool.ProbeAsync(recording, "v", "packet=pts");
        Assert.Equal(sent.Count(tag => tag is { Type: FlvTag.Picture, Body: [_, 1, ..] }), packets.Count(line => line.Length > 0));
        return recording;
    }
}
