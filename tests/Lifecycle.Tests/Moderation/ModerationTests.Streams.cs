using Lifecycle.Contracts.Live;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Live;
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
        await _store.ExecuteAsync(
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
            isRecordedFirst ? "COMPLETE" : "LIVE",
            isRecordedFirst ? "recording" : "encoding"
        );
        Assert.Equal("700", At(await SendAsync(_owner, "GET usage"), "bytes.live"));
        if (isRecordedFirst)
        {
            await RecordAsync();
        }

        await SendAsync(_admin, $"POST streams/{id}/takedown", 204, _spam);
        if (!isRecordedFirst)
        {
            var byOlderRelease = await Assert.ThrowsAsync<PostgresException>(() =>
                _store.ExecuteAsync("insert into videos (id, state) values ($1, 'UPLOADING')", video)
            );
            Assert.Equal(PostgresErrorCodes.CheckViolation, byOlderRelease.SqlState);
            await RecordAsync();
        }

        var stream = await _host.Get<StreamStore>().FindAsync(id, Ct);
        Assert.Equal((isRecordedFirst ? StreamStatus.Complete : StreamStatus.Failed, "Spam."), (stream!.Status, stream.Takedown?.Reason));
        Assert.Null(await _host.Get<LiveCatalogue>().ReadAsync(id, LiveStart.Beginning.After, Ct));
        await SendAsync(_stranger, $"GET public/videos/{video}", 404);
        await SendAsync(_owner, $"POST videos/{video}/restore", 403);
        await SendAsync(_admin, $"POST videos/{video}/restore");
        await _store.ExecuteAsync("delete from streams");

        async Task RecordAsync()
        {
            await _store.ExecuteAsync("update live_sessions set lease_token = 1");
            var settings = _store.SettingsOf("processing_worker").ToDictionary(StringComparer.Ordinal);
            await using var worker = NpgsqlDataSource.Create(settings["ConnectionStrings:videodb"]);
            LiveRecordings recordings = new(new(worker, new(), new()), Options.Create(new VideoOptions()));
            Assert.True(await recordings.FinishAsync(new(id, LiveSessionState.Recording, 1, 1, 1, true, [], video, null), 700, Ct));
        }
    }
}
