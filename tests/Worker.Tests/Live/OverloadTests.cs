using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live;

/// <summary>Tests that a pulled input is recorded and shown, whatever becomes of the encoder.</summary>
public sealed class OverloadTests(Servers servers) : LiveTest(servers)
{
    private static readonly TimeSpan _long = TimeSpan.FromMinutes(2);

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

    private static async Task<List<FlvTag>> TagsAsync(int seconds) =>
        await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", seconds, "-s", "280x280", "-aspect", "1", "-g", "50"));

    private async Task<string> ProvisionAsync(string name, string latency)
    {
        var id = await Store.ProvisionAsync(Ingest.UrlOf($"{name}?backlog=1"));
        await Store.ExecuteAsync("update streams set metadata = jsonb_build_object('latency', $2) where id = $1", id, latency);
        return id;
    }

    private async Task AssertRecordedAsync(string id, IEnumerable<FlvTag> sent)
    {
        var recording = await Store.RecordingAsync(id, _long);
        var packets = await Tool.ProbeAsync(recording, "v", "packet=pts");
        Assert.Equal(sent.Count(tag => tag is { Type: FlvTag.Picture, Body: [_, 1, ..] }), packets.Count(line => line.Length > 0));
    }
}
