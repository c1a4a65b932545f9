using System.Net;
using Lifecycle.Contracts;

namespace Backup.Tests.Editing;

/// <summary>A browser returns with more bytes after the server has ended its recording.</summary>
public sealed class ContinuedRecordingTests(Studio studio) : IClassFixture<Studio>, IDisposable
{
    private readonly SessionClient _client = new(studio.Owner.BaseAddress!, studio.ApiKey, Guid.Empty);

    public void Dispose() => _client.Dispose();

    [Theory]
    [InlineData("UPLOADED", 100)]
    [InlineData("PROCESSING", 100)]
    [InlineData("FAILED", 100)]
    [InlineData("READY", Limits.S3MinimumPartBytes + 100)]
    public async Task The_whole_file_replaces_the_video_s_in_any_state(string state, int first)
    {
        var file = SessionClient.Random(first + 300);
        var ended = await RecordAsync(file[..first]);
        await (
            state == "READY" ? studio.PublishAsync()
            : state == "UPLOADED" ? Task.CompletedTask
            : studio.ClaimAsync()
        );
        if (state == "FAILED")
        {
            var job = await studio.Store.ScalarAsync<Guid>("select id from jobs where video_id = $1", ended.Video);
            (await studio.Owner.PostAsync($"/api/v1/jobs/{job}/cancel", null, Ct)).EnsureSuccessStatusCode();
        }

        Assert.Equal(state, await studio.Store.ScalarAsync<string>("select state from videos where id = $1", ended.Video));
        var next = await DeferredUpload.CreateAsync(_client, ended.Continued);
        Assert.Equal((ended.Video, first), (next.Video, next.Offset));
        await next.SendAsync(file[first..^100]);
        var repeated = await DeferredUpload.CreateAsync(_client, ended.Continued);
        Assert.Equal((next.Path, next.Offset), (repeated.Path, repeated.Offset));
        await next.EndAsync(file[^100..]);

        var task = await studio.PublishAsync();

        Assert.Equal((ended.Video, true), (task.VideoId, task.IsRecording));
        Assert.EndsWith(
            "-" + await studio.Store.ScalarAsync<Guid>("select video_id from upload_sessions where id = $1", next.Id),
            task.SourceKey
        );
        Assert.StartsWith("2 current", await studio.VersionsAsync(ended.Video), StringComparison.Ordinal);
        await studio.ExpireAsync(TimeSpan.FromDays(-1));
        Assert.Equal("v2 source-", await studio.SweepAsync(ended.Video));
        Assert.Equal(file, await studio.Owner.GetByteArrayAsync($"/api/v1/videos/{ended.Video}/source", Ct));
        Assert.Equal("private", (await studio.CallAsync(ended.Video, "GET", 200)).GetProperty("visibility").GetString());
    }

    [Fact]
    public async Task An_abandoned_continuation_is_continued_too_and_a_trim_stays()
    {
        var file = SessionClient.Random(300);
        var ended = await RecordAsync(file[..100]);
        await studio.PublishAsync();
        await studio.CallAsync(ended.Video, "PUT /trim", 202, new { start = 3 });
        await studio.PublishAsync();
        var second = await DeferredUpload.CreateAsync(_client, ended.Continued);
        await second.SendAsync(file[100..200]);
        await second.AbandonAsync(studio.Store);
        Assert.Contains($"{ended.Video}", await NoticesAsync(), StringComparison.Ordinal);

        var third = await DeferredUpload.CreateAsync(_client, ended.Continued);
        await third.EndAsync(file[200..]);

        Assert.Equal(3, (await studio.PublishAsync()).Range.Start);
        Assert.Equal(file, await studio.Owner.GetByteArrayAsync($"/api/v1/videos/{ended.Video}/source", Ct));
        Assert.DoesNotContain($"{ended.Video}", await NoticesAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NoContent, await third.DeleteAsync());
        Assert.Equal("", await studio.SweepAsync(ended.Video));

        Task<string> NoticesAsync() => studio.Owner.GetStringAsync("/api/v1/interrupted-recordings", Ct);
    }

    [Fact]
    public async Task Only_an_ended_recording_of_the_same_account_with_the_same_file_can_be_continued()
    {
        var open = await DeferredUpload.CreateAsync(_client, DeferredUpload.Recording);
        await (await DeferredUpload.PostAsync(_client, open.Continued)).ProblemAsync(409, "state-conflict");
        var ended = await RecordAsync([0, 1]);
        using var http = await Studio.SignUpAsync(studio.Owner.BaseAddress!);
        using SessionClient stranger = new(http.BaseAddress!, http.DefaultRequestHeaders.GetValues("X-API-Key").Single(), Guid.Empty);
        await (await DeferredUpload.PostAsync(stranger, ended.Continued)).ProblemAsync(404, "unknown-upload");
        await studio.PublishAsync();
        await studio.ReplaceAsync(ended.Video);
        await (await DeferredUpload.PostAsync(_client, ended.Continued)).ProblemAsync(409, "nothing-replaced");
    }

    [Fact]
    public async Task A_continuation_does_not_undo_a_replacement_that_was_made_meanwhile()
    {
        var ended = await RecordAsync([0, 1]);
        await studio.PublishAsync();
        var next = await DeferredUpload.CreateAsync(_client, ended.Continued);
        await studio.ReplaceAsync(ended.Video);
        var versions = await studio.VersionsAsync(ended.Video);

        await (await next.TryAsync([2], ("Upload-Length", "3"))).ProblemAsync(409, "nothing-replaced");

        Assert.Equal(versions, await studio.VersionsAsync(ended.Video));
    }

    [Fact]
    public async Task A_recording_that_was_handed_over_cannot_be_continued()
    {
        var ended = await RecordAsync([0, 1]);
        (await Studio.SignUpAsync(studio.Owner.BaseAddress!)).Dispose();
        await studio.Store.ExecuteAsync(
            "update videos set owner_id = (select id from users order by id desc limit 1) where id = $1",
            ended.Video
        );

        await (await DeferredUpload.PostAsync(_client, ended.Continued)).ProblemAsync(409, "nothing-replaced");
    }

    private async Task<DeferredUpload> RecordAsync(byte[] bytes)
    {
        await studio.Store.ExecuteAsync("update jobs set state = 'paused' where state in ('queued', 'processing')");
        var recording = await DeferredUpload.CreateAsync(_client, DeferredUpload.Recording);
        await recording.EndAsync(bytes);
        return recording;
    }
}
