using System.Net;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Live;
using Lifecycle.Store.Messaging;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Webhooks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using VideoPlatform.Data;
using VideoPlatform.Management.Events;

namespace Lifecycle.Tests;

/// <summary><c>GET /api/v1/events</c>: whose changes it reports, and what happens when some may have been lost.</summary>
public sealed class EventStreamTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const string Resync = "resync {}";

    private readonly TestStore _store = shared.Store;

    public ValueTask InitializeAsync() => shared.EmptyAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task An_account_hears_of_its_own_videos_jobs_and_live_streams_at_every_replica()
    {
        var hosts = await shared.ReplicasAsync(2);
        await Task.WhenAll(hosts.Select(ListensAsync));
        var owner = await TestAccount.RegisterAsync(hosts[0], Ct);
        using var client = hosts[1].Client();
        client.DefaultRequestHeaders.Add("X-API-Key", owner.Http.DefaultRequestHeaders.GetValues("X-API-Key"));
        using var here = await EventReader.OpenAsync(owner.Http);
        using var there = await EventReader.OpenAsync(client);

        await _store.ReadyAsync(); // another account's
        var video = await _store.UploadedAsync(owner.Id);
        var job = await _store.ScalarAsync<Guid>("select id from jobs where video_id = $1", video);
        await HearAsync($$"""video {"id":"{{video}}","status":"pending"}""", $$"""job {"id":"{{job}}","status":"queued"}""");
        await _store.Get<JobStore>().MoveAsync(job, JobTrigger.Paused, Ct); // the video's state stays
        await HearAsync($$"""job {"id":"{{job}}","status":"paused"}""");
        await _store.Get<JobStore>().MoveAsync(job, JobTrigger.Resumed, Ct);
        await HearAsync($$"""job {"id":"{{job}}","status":"queued"}""");
        var task = await _store.ClaimAsync();
        await HearAsync($$"""video {"id":"{{video}}","status":"processing"}""", $$"""job {"id":"{{task.JobId}}","status":"processing"}""");
        await _store.FinishAsync(task);
        await HearAsync(
            $$"""video {"id":"{{video}}","status":"ready"}""",
            $$"""job {"id":"{{task.JobId}}","status":"completed","progress":100}"""
        );
        await _store.Get<VideoStore>().ChangeAsync(video, now => now.Fields with { Title = "Harbour" }, Ct);
        await HearAsync($$"""video {"id":"{{video}}","status":"ready"}""");
        await _store.Get<VideoStore>().DeleteAsync(video, TimeSpan.FromHours(1), Ct);
        await HearAsync($$"""video {"id":"{{video}}","status":"deleted"}""");
        await _store.Get<VideoStore>().RestoreAsync(video, Ct);
        await HearAsync($$"""video {"id":"{{video}}","status":"ready"}""");

        StreamTransitions moves = new(Options.Create(new StreamOptions()));
        foreach (var ownerId in (Guid?[])[null, Guid.NewGuid(), owner.Id])
        {
            await using var transaction = await _store.Database.BeginAsync(Ct);
            LockedStream stream = new("my-show", StreamStatus.Ready, WorkflowState.WorkflowSucceeded, null, ownerId, Guid.NewGuid(), null);
            await moves.TellAsync(transaction, stream, StreamStatus.Live, null, Ct);
            await transaction.CommitAsync(Ct);
        }

        await HearAsync("""stream {"id":"my-show","status":"LIVE"}""");
        owner.Http.Dispose();

        // Videos and jobs come from different queues, in any order.
        async Task HearAsync(params string[] events)
        {
            foreach (var reader in (EventReader[])[here, there])
            {
                List<string?> heard = [];
                while (heard.Count < events.Length)
                {
                    heard.Add(await reader.NextAsync());
                }

                Assert.Equivalent(events, heard, strict: true);
            }
        }
    }

    [Fact]
    public async Task An_event_that_the_relay_publishes_again_is_heard_once()
    {
        var host = await shared.HostAsync();
        await ListensAsync(host);
        var owner = await TestAccount.RegisterAsync(host, Ct);
        using var events = await EventReader.OpenAsync(owner.Http);
        var video = await _store.UploadedAsync(owner.Id);
        var job = await _store.ScalarAsync<Guid>("select id from jobs where video_id = $1", video);
        await events.NextAsync(); // the video and its job
        await events.NextAsync();
        await using (var transaction = await _store.Database.BeginAsync(Ct))
        {
            var locked = await transaction.LockVideoAsync(video, Ct);
            await transaction.MoveAsync((await transaction.LockJobAsync(job, Ct))!, locked!, JobTrigger.Paused, null, Ct);
            const string Columns = "message_id, exchange, routing_key, type, body, owner_id";
            await transaction.Connection.ExecuteAsync($"insert into outbox ({Columns}) select {Columns} from outbox", [], Ct);
            await transaction.CommitAsync(Ct);
        }

        Assert.Equal($$"""job {"id":"{{job}}","status":"paused"}""", await events.NextAsync());
        await _store.Get<JobStore>().MoveAsync(job, JobTrigger.Resumed, Ct);
        Assert.Equal($$"""job {"id":"{{job}}","status":"queued"}""", await events.NextAsync());
        owner.Http.Dispose();
    }

    [Fact]
    public async Task After_the_broker_was_away_clients_read_their_lists_again()
    {
        Uri broker = new(_store.ConnectionStrings["ConnectionStrings:messaging"]!);
        await using TcpProxy proxy = new(broker.Host, broker.Port);
        await using var host = await ApiHost.StartAsync(
            _store,
            (
                "ConnectionStrings:messaging",
                new UriBuilder(broker) { Host = "127.0.0.1", Port = proxy.Port }
                    .Uri
                    .AbsoluteUri
            )
        );
        await ListensAsync(host);
        var owner = await TestAccount.RegisterAsync(host, Ct);
        using var events = await EventReader.OpenAsync(owner.Http);
        var video = await _store.UploadedAsync(owner.Id);
        string?[] heard = [await events.NextAsync(), await events.NextAsync()]; // the video and its job
        Assert.Contains($$"""video {"id":"{{video}}","status":"pending"}""", heard);

        // Otherwise the relay could publish the events again.
        await Poll.UntilAsync(
            async () => await _store.ScalarAsync<long>("select count(*) from outbox") == 0,
            Timely.Within(10),
            "an empty outbox"
        );
        proxy.Cut();
        proxy.Mend();
        Assert.Equal(Resync, await events.NextAsync());
        owner.Http.Dispose();
    }

    [Fact]
    public async Task Streams_beyond_an_account_s_limit_are_503_until_one_ends()
    {
        var host = await shared.HostAsync(("Events:MaxStreamsPerAccount", "2"));
        var (one, other) = (await TestAccount.RegisterAsync(host, Ct), await TestAccount.RegisterAsync(host, Ct));
        using var first = await EventReader.OpenAsync(one.Http);
        using (await EventReader.OpenAsync(one.Http))
        {
            using var third = await one.Http.GetAsync(EventReader.Path, HttpCompletionOption.ResponseHeadersRead, Ct);
            await third.ProblemAsync(503, "unavailable");
            Assert.NotNull(third.Headers.RetryAfter);
            using var free = await EventReader.OpenAsync(other.Http);
        }

        await Poll.UntilAsync(
            async () =>
            {
                using var again = await one.Http.GetAsync(EventReader.Path, HttpCompletionOption.ResponseHeadersRead, Ct);
                return again.StatusCode;
            },
            status => status == HttpStatusCode.OK,
            TimeSpan.FromSeconds(30),
            "a free place"
        );
        using var nobody = await host.Http.GetAsync(EventReader.Path, Ct);
        await nobody.ProblemAsync(401, "unauthorized");
        one.Http.Dispose();
        other.Http.Dispose();
    }

    [Fact]
    public async Task A_stream_ends_cleanly_when_its_server_stops()
    {
        var host = await ApiHost.StartAsync(_store);
        await ListensAsync(host);
        var owner = await TestAccount.RegisterAsync(host, Ct);
        using var events = await EventReader.OpenAsync(owner.Http);
        await host.DisposeAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(30), Ct);
        Assert.Null(await events.NextAsync()); // a connection that was cut would throw
        owner.Http.Dispose();
    }

    [Fact]
    public async Task A_client_that_reads_too_slowly_gets_a_resync_instead_of_what_it_missed()
    {
        AccountEvents events = new(Options.Create(new EventOptions()), TimeProvider.System);
        var (owner, video) = (Guid.NewGuid(), Guid.NewGuid());
        using var stream = events.Open(owner)!;
        await using var read = stream.ReadAsync(Ct).GetAsyncEnumerator(Ct);
        Assert.True(await read.MoveNextAsync());
        Assert.Contains("event: resync\n", read.Current, StringComparison.Ordinal);
        for (var sequence = 1; sequence <= 1000; sequence++)
        {
            await ChangeAsync(sequence, "PROCESSING");
        }

        Assert.True(await read.MoveNextAsync());
        Assert.Contains("event: resync\n", read.Current, StringComparison.Ordinal);
        await ChangeAsync(1002, "READY");
        await ChangeAsync(1001, "PROCESSING"); // overtaken
        await ChangeAsync(1003, "DELETED");
        foreach (var status in (string[])["ready", "deleted"])
        {
            Assert.True(await read.MoveNextAsync());
            Assert.Contains($"\"status\":\"{status}\"", read.Current, StringComparison.Ordinal);
        }

        Task ChangeAsync(long sequence, string state) =>
            events.OnChangedAsync(new VideoStateChanged(video, sequence, state, default, null), owner, Ct);
    }

    /// <summary>A listener that connects after a stream was opened sends it another resync.</summary>
    private static Task ListensAsync(ApiHost host) =>
        Poll.UntilAsync(
            () => host.Get<IEnumerable<IHostedService>>().OfType<IListener>().All(listener => listener.IsListening),
            Timely.Within(10),
            "the host's connections to the broker"
        );

    /// <summary>Reads an event stream.</summary>
    private sealed class EventReader(HttpResponseMessage answer, StreamReader lines) : IDisposable
    {
        public const string Path = "/api/v1/events";

        private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

        /// <summary>Opens a stream and reads its first event, which is always a resync.</summary>
        public static async Task<EventReader> OpenAsync(HttpClient client)
        {
            var answer = await client.GetAsync(Path, HttpCompletionOption.ResponseHeadersRead, Ct);
            Assert.Equal((HttpStatusCode.OK, "text/event-stream"), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
            EventReader reader = new(answer, new(await answer.Content.ReadAsStreamAsync(Ct)));
            Assert.Equal(Resync, await reader.NextAsync());
            return reader;
        }

        /// <returns>The next event's name and data, or <see langword="null"/> if the stream has ended.</returns>
        public async Task<string?> NextAsync()
        {
            using var within = CancellationTokenSource.CreateLinkedTokenSource(Ct);
            within.CancelAfter(_within);
            var name = "";
            while (await lines.ReadLineAsync(within.Token) is { } line)
            {
                if (line.StartsWith("event: ", StringComparison.Ordinal))
                {
                    name = line[7..];
                }
                else if (line.StartsWith("data: ", StringComparison.Ordinal))
                {
                    return $"{name} {line[6..]}";
                }
            }

            return null;
        }

        public void Dispose()
        {
            lines.Dispose();
            answer.Dispose();
        }
    }
}
