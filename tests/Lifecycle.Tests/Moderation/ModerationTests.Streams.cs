using Lifecycle.Contracts.Live;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Live;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_stream_is_taken_down_with_its_recording(bool isRecordedFirst)
    {
        var (id, video) = ($"live-{isRecordedFirst}", Guid.CreateVersion7());
        await InsertStreamAsync(id, video, isOver: isRecordedFirst);
        Assert.Equal("700", At(await SendAsync(_owner, "GET usage"), "bytes.live"));
        if (isRecordedFirst)
        {
            await RecordAsync(id, video);
        }

        await SendAsync(_admin, $"POST streams/{id}/takedown", 204, _spam);
        if (!isRecordedFirst)
        {
            await RecordAsync(id, video);
        }

        var stream = await _host.Get<StreamStore>().FindAsync(id, Ct);
        Assert.Equal((isRecordedFirst ? StreamStatus.Complete : StreamStatus.Failed, "Spam."), (stream!.Status, stream.Takedown?.Reason));
        Assert.Null(await _host.Get<LiveCatalogue>().ReadAsync(id, LiveStart.Beginning.After, Ct));
        await SendAsync(_stranger, $"GET public/videos/{video}", 404);
        await SendAsync(_owner, $"POST videos/{video}/restore", 403);
        await SendAsync(_admin, $"POST videos/{video}/restore");
    }

    [Fact]
    public async Task A_CDN_purges_a_stream_with_its_recording()
    {
        var (id, video) = ("purged", Guid.CreateVersion7());
        await InsertStreamAsync(id, video, isOver: false);
        await SendAsync(_admin, $"POST streams/{id}/takedown", 204, _spam);
        await RecordAsync(id, video);
        await _store.ExecuteAsync("update sweeps set due = due - interval '1 day'");
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        Cdn cdn = new(_store.Get<IHttpClientFactory>(), Options.Create(new CdnOptions { PurgeUrl = receiver.Url("/purge") }));

        await new ObjectCleanup(_store.Database, _store.Get<ObjectStore>(), cdn, NullLogger<ObjectCleanup>.Instance).PassAsync(Ct);

        Assert.Equal(
            [$$"""{"prefix":"/stream/{{video}}/"}""", """{"prefix":"/stream/purged/"}"""],
            receiver.All.Select(purge => purge.Text).Distinct(StringComparer.Ordinal)
        );
    }

    private Task InsertStreamAsync(string id, Guid video, bool isOver) =>
        _store.ExecuteAsync(
            """
            with stream as (
                insert into streams (id, video_id, owner_id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state)
                values ($1, $2, $3, 'Show', now(), '[]', '', $4, 'WorkflowSucceeded')),
            session as (insert into live_sessions (stream_id, state, slots) values ($1, $5, 1))
            insert into live_recordings values ($1, 0, 1, 'piece', 700)
            """,
            id,
            video,
            _owner.Id,
            isOver ? "COMPLETE" : "LIVE",
            isOver ? "recording" : "encoding"
        );

    private async Task RecordAsync(string id, Guid video)
    {
        await _store.ExecuteAsync("update live_sessions set lease_token = 1");
        var settings = _store.SettingsOf("processing_worker").ToDictionary(StringComparer.Ordinal);
        await using var worker = NpgsqlDataSource.Create(settings["ConnectionStrings:videodb"]);
        LiveRecordings recordings = new(
            new(worker, new(), new()),
            new(Options.Create(new StreamOptions())),
            Options.Create(new VideoOptions())
        );
        Assert.True(await recordings.FinishAsync(new(id, LiveSessionState.Recording, 1, 1, 1, true, [], video, null), 700, ".ts", [], Ct));
    }
}
