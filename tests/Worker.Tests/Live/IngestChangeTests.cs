using Lifecycle.Store.Live;
using Processing.Worker.Live;

namespace Worker.Tests.Live;

/// <summary>Tests that a worker plays from the ingest that has the broadcaster.</summary>
public sealed class IngestChangeTests(Servers servers) : LiveTest(servers)
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_worker_follows_the_broadcaster_to_another_ingest_and_on_when_that_one_stops()
    {
        var source = await LiveSources.PushAsync("25", 21);
        var id = await Store.ProvisionAsync(Ingest.UrlOf("any"));
        await using var worker = WorkerProcess.Start(
            Store,
            ("Streams:IngestUrl", Ingest.UrlOf("")),
            ("Streams:PlaySecret", "a secret for tests, as long as it has to be")
        );
        await Ingest.UntilPlayedAsync(Patience);

        IngestPresence presence = new(Store.Database);
        for (var generation = 1; generation <= 2; generation++)
        {
            // Like a killed ingest, this one reports no departure.
            await using var next = await Live.Ingest.StartAsync();
            await Poll.UntilAsync(
                () => presence.TryAddPublisherAsync(id, $"127.0.0.1:{next.Port}", isSpooled: false, Ct),
                Patience,
                "the change"
            );
            await next.UntilPlayedAsync(Patience);
            next.Push(id, source);
            await Store.UntilSegmentsAsync(id, generation, 1, Patience);
        }
    }
}

public sealed class IngestFollowerTests
{
    [Theory]
    [InlineData("", "", false, false)]
    [InlineData("", "10.0.0.1:1935", true, false)]
    [InlineData("10.0.0.1:1935", "10.0.0.1:1935", false, false)]
    [InlineData("10.0.0.2:1935", "10.0.0.1:1935", true, true)]
    public async Task A_connection_is_given_up_only_at_the_wrong_ingest(string used, string reported, bool isAtIngest, bool isGivenUp)
    {
        using IngestFollower follower = new(used);
        await follower.ObserveAsync(new(default, null, null, null, reported, isAtIngest));
        Assert.Equal(isGivenUp, follower.Moved.IsCancellationRequested);
        Assert.Equal((reported, false), (follower.BeginConnection(), follower.Moved.IsCancellationRequested));
    }
}
