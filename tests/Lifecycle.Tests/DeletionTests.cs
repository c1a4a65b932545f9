using System.Text.Json;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Accounts;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Webhooks;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests;

/// <summary>Deleted videos: who sees them, how they come back, and what is left when they no longer can.</summary>
public sealed class DeletionTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestAccount _owner = null!;

    private VideoStore Videos => _store.Get<VideoStore>();

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        _host = await shared.HostAsync();
        _owner = await TestAccount.RegisterAsync(_host, Ct);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Http.Dispose();
        return default;
    }

    [Fact]
    public async Task A_deleted_video_is_404_until_it_is_restored_and_then_it_is_whole()
    {
        var webhook = await _owner.HookAsync("https://a.example", Ct, "video_deleted", "video_restored");
        var video = await ReadyAsync();
        var before = await _owner.GetAsync(Path(video), Ct);
        await DeleteAsync(video);
        await SweepAsync();
        foreach (var path in (string[])[Path(video), $"{Path(video)}/conformance", $"/video/{video}/status"])
        {
            await _owner.SendAsync(HttpMethod.Get, path, null, 404, Ct);
        }

        await _owner.SendAsync(HttpMethod.Delete, Path(video), null, 404, Ct);
        await _owner.SendAsync(HttpMethod.Post, $"{Path(video)}/transcode", new { }, 404, Ct);
        Assert.Empty((await _owner.GetAsync("/api/v1/jobs", Ct)).GetProperty("jobs").EnumerateArray());
        Assert.Empty(await ListAsync());
        var deleted = Assert.Single(await ListAsync("deleted"));
        Assert.Equal((video, "deleted"), (deleted.GetProperty("id").GetGuid(), deleted.GetProperty("status").GetString()));
        Assert.True(deleted.GetProperty("deleted_at").GetDateTimeOffset() >= before.GetProperty("updated_at").GetDateTimeOffset());

        var restored = await RestoreAsync(video);
        Assert.Equal(Text(before), Text(restored));
        Assert.Equal(Text(before), Text(await RestoreAsync(video))); // a repeated request
        Assert.Empty(await ListAsync("deleted"));
        var history = (await _owner.GetAsync($"{Path(video)}/history", Ct)).GetProperty("transitions").EnumerateArray();
        Assert.Equal(["ready", "deleted", "ready"], history.Select(change => change.GetProperty("status").GetString()).TakeLast(3));
        await _owner.GetAsync($"{Path(video)}/conformance", Ct);
        await SweepAsync();
        await _store.SourceIsAsync(video, _source);
        Assert.Equal(["video.deleted", "video.restored"], await _store.EventsAsync(webhook));
        Assert.Equal(
            "ready",
            JsonElement
                .Parse(
                    await _store.ScalarAsync<byte[]>(
                        "select payload from webhook_deliveries where webhook_id = $1 and event = 'video.restored'",
                        webhook
                    )
                )
                .GetProperty("data")
                .GetProperty("status")
                .GetString()
        );

        static string Text(JsonElement body) =>
            string.Join(' ', body.EnumerateObject().Where(member => member.Name != "updated_at").Select(member => member.ToString()));
    }

    [Fact]
    public async Task Another_account_s_deleted_video_does_not_exist_and_an_admin_can_restore_it()
    {
        var video = await ReadyAsync();
        await DeleteAsync(video);
        var stranger = await TestAccount.RegisterAsync(_host, Ct);
        await stranger.SendAsync(HttpMethod.Post, $"{Path(video)}/restore", null, 404, Ct);
        var seen = await stranger.GetAsync("/api/v1/videos?status=deleted", Ct);
        Assert.Empty(seen.GetProperty("videos").EnumerateArray());
        await stranger.SendAsync(HttpMethod.Post, "/api/v1/videos/none/restore", null, 404, Ct);
        var admin = await TestAccount.AdminAsync(_host, Ct);
        await admin.SendAsync(HttpMethod.Post, $"{Path(video)}/restore", null, 200, Ct);
        stranger.Http.Dispose();
        admin.Http.Dispose();
    }

    [Fact]
    public async Task When_the_time_is_over_nothing_of_the_video_is_left()
    {
        var video = await ReadyAsync();
        await DeleteAsync(video);
        await _store.ExecuteAsync("update restorable_videos set until = now()");
        await _owner.SendAsync(HttpMethod.Post, $"{Path(video)}/restore", null, 404, Ct);
        Assert.Empty(await ListAsync("deleted"));
        await EndUndoAsync(video);
        await SweepAsync();
        Assert.Empty(await KeysAsync(video));
    }

    [Fact]
    public async Task Without_time_for_undo_a_video_is_deleted_at_once()
    {
        var host = await shared.HostAsync(("Videos:UndoHours", "0"));
        var video = await ReadyAsync();
        using var client = host.Client();
        client.DefaultRequestHeaders.Add("X-API-Key", _owner.Http.DefaultRequestHeaders.GetValues("X-API-Key"));
        using var deleted = await client.DeleteAsync(Path(video), Ct);
        Assert.Equal(204, (int)deleted.StatusCode);
        await _owner.SendAsync(HttpMethod.Post, $"{Path(video)}/restore", null, 404, Ct);
        await SweepAsync();
        Assert.Empty(await KeysAsync(video));
    }

    [Fact]
    public async Task A_failed_video_comes_back_with_its_reason_and_can_be_tried_again()
    {
        var video = await _store.UploadedAsync(_owner.Id);
        await _store
            .Get<TaskOutcomes>()
            .FailAsync(await _store.ClaimAsync(), new(FailureCategory.Crash, "no luck", "stderr", IsPermanent: true), Ct);
        await DeleteAsync(video);
        Assert.Empty(await LettersAsync());
        var restored = await RestoreAsync(video);
        Assert.Equal(
            ("failed", "crash", "no luck"),
            (
                restored.GetProperty("status").GetString(),
                restored.GetProperty("category").GetString(),
                restored.GetProperty("reason").GetString()
            )
        );
        var letter = Assert.Single(await LettersAsync()).GetProperty("id").GetGuid();
        await _owner.SendAsync(HttpMethod.Post, $"/api/v1/dlq/{letter}/retry", null, 200, Ct);
        await _store.FinishAsync(await _store.ClaimAsync());
        Assert.Equal("ready", (await _owner.GetAsync(Path(video), Ct)).GetProperty("status").GetString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_video_that_was_not_finished_is_processed_from_the_start(bool isClaimed)
    {
        var video = await _store.UploadedAsync(_owner.Id);
        var old = isClaimed ? await _store.ClaimAsync() : null;
        await DeleteAsync(video);
        Assert.Equal(["cancelled"], await JobsAsync(video));
        Assert.Equal("pending", (await RestoreAsync(video)).GetProperty("status").GetString());
        Assert.Equal(["cancelled", "queued"], await JobsAsync(video));
        if (old is not null)
        {
            // The run that had begun before the deletion ends without effect.
            await _store.Get<TaskOutcomes>().CompletePlanAsync(old, "{}", PlannedWork.Of(1, audio: false), Ct);
        }

        await _store.FinishAsync(await _store.ClaimAsync());
        Assert.Equal(["cancelled", "completed"], await JobsAsync(video));
        Assert.Equal("ready", (await _owner.GetAsync(Path(video), Ct)).GetProperty("status").GetString());
    }

    /// <summary>Each video is either restored with its source, or deleted without it.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_restoration_at_the_last_moment_succeeds_completely_or_not_at_all()
    {
        List<Guid> videos = [];
        for (var i = 0; i < Amount.Of(10, 200); i++)
        {
            var video = await ReadyAsync();
            videos.Add(video);
            await Videos.DeleteAsync(video, TimeSpan.FromMilliseconds(2 + (i % 5)), Ct);
            await Task.WhenAll(Videos.RestoreAsync(video, Ct), Videos.EndUndoAsync(Ct), Videos.EndUndoAsync(Ct));
        }

        await Poll.UntilAsync(
            async () =>
            {
                await Videos.EndUndoAsync(Ct);
                return await _store.ScalarAsync<long>("select count(*) from restorable_videos");
            },
            left => left == 0,
            TimeSpan.FromSeconds(30),
            "the end of all undo times"
        );
        while (await _store.ScalarAsync<bool>("select exists (select from sweeps where due < now() + interval '1 minute')"))
        {
            await SweepAsync();
        }

        foreach (var video in videos)
        {
            var isThere = await Videos.FindAsync(video, Ct) is not null;
            Assert.Equal(isThere ? [ObjectKeys.Source(video)] : [], await KeysAsync(video));
        }
    }

    [Fact]
    public async Task A_restored_video_is_no_longer_in_the_chunk_store_and_gets_a_new_edge_copy_if_it_is_wanted()
    {
        var video = await ReadyAsync();
        var (copies, uploads) = (_store.Get<EdgeCopies>(), _store.Get<ChunkUploads>());
        await copies.SetAsync(video, isWanted: true, Ct);
        var placing = await _store.ScalarAsync<Guid>("select id from edge_copies where video_id = $1", video);
        await _store.ExecuteAsync("insert into chunk_uploads (id, video_id, title) values (gen_random_uuid(), $1, 'My Video')", video);
        await DeleteAsync(video);
        await RestoreAsync(video);
        Assert.Equal([video], await uploads.ListRemovableAsync(10, Ct));
        Assert.False(await uploads.IsKeptAsync(video, Ct)); // the chunk store reports the removal, which must not delete the video again
        Assert.Equal([placing], await copies.ListUnwantedAsync(10, Ct));
        await copies.ReconcileAsync(null, 10, Ct);
        var task = await _store.ClaimAsync();
        Assert.Equal((JobKind.Edge, video), (task.Job, task.VideoId));
    }

    [Fact]
    public async Task Nothing_of_a_closed_account_can_be_restored()
    {
        var video = await ReadyAsync();
        await DeleteAsync(video);
        await _owner.SendAsync(HttpMethod.Post, "/api/v1/auth/close", new { password = ApiHost.Password }, 204, Ct);
        await new ClosedAccounts(_store.Database, Videos).PassAsync(Ct);
        await EndUndoAsync(video);
        Assert.Equal(TransitionOutcome.Missing, await Videos.RestoreAsync(video, Ct));
        await SweepAsync();
        Assert.Empty(await KeysAsync(video));
    }

    private static readonly byte[] _source = [1, 2, 3];

    private static string Path(Guid video) => $"/api/v1/videos/{video}";

    /// <summary>Creates a READY video of the account, with a source. No other task may be runnable.</summary>
    private async Task<Guid> ReadyAsync()
    {
        var video = await _store.UploadedAsync(_owner.Id);
        await _store.Get<ObjectStore>().PutAsync(ObjectKeys.Source(video), new MemoryStream(_source), Ct);
        await _store.FinishAsync(await _store.ClaimAsync());
        return video;
    }

    private Task DeleteAsync(Guid video) => _owner.SendAsync(HttpMethod.Delete, Path(video), null, 204, Ct);

    private Task<JsonElement> RestoreAsync(Guid video) => _owner.SendAsync(HttpMethod.Post, $"{Path(video)}/restore", null, 200, Ct);

    private async Task<List<JsonElement>> ListAsync(string? status = null) =>
        [
            .. (await _owner.GetAsync(status is null ? "/api/v1/videos" : $"/api/v1/videos?status={status}", Ct))
                .GetProperty("videos")
                .EnumerateArray(),
        ];

    private async Task<List<JsonElement>> LettersAsync() =>
        [.. (await _owner.GetAsync("/api/v1/dlq", Ct)).GetProperty("entries").EnumerateArray()];

    private Task<List<string>> JobsAsync(Guid video) =>
        _store.QueryAsync("select state from jobs where video_id = $1 order by sequence", row => row.GetString(0), video);

    private async Task<List<string>> KeysAsync(Guid video) =>
        await _store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(video), Ct).Select(entry => entry.Key).ToListAsync(Ct);

    /// <summary>Runs the object cleanup that is due within a minute.</summary>
    private async Task SweepAsync()
    {
        await _store.ExecuteAsync("update sweeps set due = due - interval '1 minute' where due < now() + interval '1 minute'");
        await _store.Get<ObjectCleanup>().PassAsync(Ct);
    }

    /// <summary>A pass skips the video while the host's own pass has locked it.</summary>
    private Task EndUndoAsync(Guid video) =>
        Poll.UntilAsync(
            async () =>
            {
                await Videos.EndUndoAsync(Ct);
                return await _store.ScalarAsync<bool>("select not exists (select from restorable_videos where video_id = $1)", video);
            },
            Timely.Within(10),
            "the end of the time to restore it"
        );
}
