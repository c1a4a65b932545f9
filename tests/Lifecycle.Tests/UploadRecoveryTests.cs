using System.Net;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Uploads;
using VideoPlatform.Client;
using VideoPlatform.Data;

namespace Lifecycle.Tests;

/// <summary>An upload with all its parts, which another process changes while this one waits for the object store.</summary>
public sealed class UploadRecoveryTests(Servers servers) : IAsyncLifetime
{
    private readonly byte[] _file = SessionClient.Random(1000);

    /// <summary>The ids of the multipart uploads. Requests would be too many, because the S3 client retries Ceph's refusal.</summary>
    private readonly HashSet<string> _completions = [];
    private TestStore _store = null!;
    private S3Proxy _proxy = null!;
    private ApiHost _host = null!;
    private SessionClient _client = null!;
    private Guid _id;
    private int _copiedParts;

    public async ValueTask InitializeAsync()
    {
        _store = await servers.CreateStoreAsync(Ct);
        _proxy = await S3Proxy.OpenAsync(_store.Storage);
        _host = await ApiHost.StartAsync(_store, _store.StorageAt(_proxy.Address.Port));
        _client = await _host.AccountAsync(Ct);
        _id = await _client.OpenAsync(_file.Length);
        await _client.PartAsync(_id, 1, _file);
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _host.DisposeAsync();
        await _proxy.DisposeAsync();
        await _store.DisposeAsync();
    }

    /// <summary>The store can still be working on the request of a replica that has died, or whose lease has expired.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task An_object_that_is_completed_while_recovery_looks_for_it_is_kept()
    {
        var (video, upload) = (await _store.QueryAsync("select id, s3_upload_id from videos", row => (row.GetGuid(0), row.GetString(1))))[
            0
        ];
        var (objects, key) = (_store.Get<ObjectStore>(), ObjectKeys.Source(video));
        var parts = await objects.ListPartsAsync(key, upload, Ct);
        _proxy.Before = request =>
            request.Query.ContainsKey("uploadId") ? objects.CompleteUploadAsync(key, upload, parts!, default) : Task.CompletedTask;

        await _store.ExecuteAsync("update videos set state = 'COMPLETING', source_bytes = $1, upload_lease = now()", _file.Length);

        using var answer = await _client.CompleteAsync(_id);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        await _store.SourceIsAsync(video, _file);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Category", "Thorough")]
    public async Task A_client_sends_the_parts_again_that_the_store_has_lost_during_the_completion(bool isUploadKept)
    {
        await LoseAsync(completions: 1, isUploadKept);
        var path = Path.GetTempFileName();
        await File.WriteAllBytesAsync(path, _file, Ct);

        var video = await new VideoPlatformClient(_client.Http.BaseAddress!, _client.ApiKey).UploadAsync(path, ct: Ct);

        File.Delete(path);
        await _store.SourceIsAsync(video.Id, _file);
        Assert.Equal(2, _completions.Count);
        Assert.Equal(_file.Length, await _store.Get<UploadStore>().StoredBytesAsync(Ct));
    }

    [Theory]
    [InlineData(1000, 1, true)]
    [InlineData(17 << 20, 2, false)]
    [Trait("Category", "Thorough")]
    public async Task A_stream_becomes_a_video_although_the_store_has_lost_its_parts(int bytes, int losses, bool isUploadKept)
    {
        await LoseAsync(losses, isUploadKept);
        var file = SessionClient.Random(bytes);
        using MemoryStream stream = new(file);

        var video = await new VideoPlatformClient(_client.Http.BaseAddress!, _client.ApiKey).UploadStreamAsync(stream, ct: Ct);

        await _store.SourceIsAsync(video.Id, file);
        Assert.Equal(losses + 1, _completions.Count);
        Assert.Equal(losses * (bytes / (5 << 20)), _copiedParts); // only the last part passes through the API
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task An_abandoned_recording_becomes_a_video_although_the_store_has_lost_its_parts()
    {
        await LoseAsync(completions: 1, isUploadKept: false);
        var file = SessionClient.Random(9 << 20);
        var recording = await DeferredUpload.CreateAsync(_client, DeferredUpload.Recording);
        await recording.SendAsync(file);

        await recording.AbandonAsync(_store);

        await _store.SourceIsAsync(recording.Video, file);
        Assert.Equal(2, _completions.Count);
        await Poll.UntilAsync(
            () => _store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(recording.Video), Ct).CountAsync(Ct).AsTask(),
            count => count == 1,
            Timely.Within(10),
            "the deletion of the copies"
        );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_tus_upload_of_a_file_is_removed_if_the_store_has_lost_its_parts()
    {
        await LoseAsync(completions: 1, isUploadKept: true);
        using var created = await _client.TusAsync("POST", "/files", null, ("Upload-Length", $"{_file.Length}"));
        var path = created.Headers.Location!.OriginalString;

        await (await _client.PatchAsync(path, 0, _file)).ProblemAsync(503, "unavailable");

        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from videos"),
            count => count == 0,
            Timely.Within(10),
            "the upload's removal"
        );
        using var head = await _client.TusAsync("HEAD", path, null);
        Assert.Equal(HttpStatusCode.NotFound, head.StatusCode);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Cleanup_deletes_the_object_that_a_PATCH_wrote_after_its_upload_was_removed(bool isLast)
    {
        var upload = await DeferredUpload.CreateAsync(_client);
        var stored = _store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(upload.Video), Ct);
        _proxy.Before = async _ =>
        {
            await _store.ExecuteAsync("update videos set state = 'ABORTING' where id = $1", upload.Video);
            await _store.Get<UploadStore>().DeleteRowAsync(upload.Video, default);
        };
        using var answer = await upload.TryAsync(_file, isLast ? [("Upload-Length", $"{_file.Length}")] : []);
        Assert.Equal(HttpStatusCode.Locked, answer.StatusCode);
        Assert.Single(await stored.ToListAsync(Ct));

        await _store.ExecuteAsync("update sweeps set due = due - interval '1 minute'");
        await _store.Get<ObjectCleanup>().PassAsync(Ct);

        Assert.Empty(await stored.ToListAsync(Ct));
    }

    /// <summary>A replica can be frozen for longer than its lease, and the store can execute a request that was cancelled.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Cleanup_aborts_the_S3_upload_that_began_after_its_upload_was_removed(bool isTus)
    {
        Guid video = default;
        _proxy.Before = async request =>
        {
            if (request.Method == "POST")
            {
                video = await _store.ScalarAsync<Guid>("update videos set state = 'ABORTING' where s3_upload_id is null returning id");
                await _store.Get<UploadStore>().DeleteRowAsync(video, default);
            }
        };
        using var answer = await (
            isTus ? DeferredUpload.PostAsync(_client, "filename") : _client.InitiateAsync(new { filename = "a.mp4", total_size = 1 })
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        var objects = _store.Get<ObjectStore>();
        Assert.Single(await objects.ListUploadsAsync(ObjectKeys.Video(video), Ct));

        await _store.ExecuteAsync("update sweeps set due = due - interval '1 minute'");
        await _store.Get<ObjectCleanup>().PassAsync(Ct);

        Assert.Empty(await objects.ListUploadsAsync(ObjectKeys.Video(video), Ct));
    }

    [Fact]
    public async Task The_removal_of_a_replacement_without_an_S3_upload_sweeps_the_video_that_it_was_for()
    {
        var (target, replacement) = (await _store.ScalarAsync<Guid>("select id from videos"), Guid.CreateVersion7());
        await _store.ExecuteAsync("insert into videos (id, state, replaces) values ($1, 'ABORTING', $2)", replacement, target);

        await _store.Get<UploadStore>().DeleteRowAsync(replacement, Ct);

        Assert.Equal([target], await _store.QueryAsync("select distinct video_id from sweeps", row => row.GetGuid(0)));
    }

    [Fact]
    public async Task The_removal_of_an_upload_without_tails_gives_cleanup_no_work()
    {
        (await _client.AbortAsync(_id)).Dispose();

        Assert.Equal(0, await _store.ScalarAsync<long>("select (select count(*) from videos) + (select count(*) from sweeps)"));
    }

    [Fact]
    public async Task The_cleanup_of_a_removed_upload_spares_a_new_one_with_the_same_id()
    {
        await _store.ExecuteAsync("insert into sweeps (video_id, due) select id, now() - interval '1 s' from videos");

        await _store.Get<ObjectCleanup>().PassAsync(Ct);

        using var answer = await _client.CompleteAsync(_id);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task A_removal_that_has_lost_its_lease_removes_nothing()
    {
        // While the removal waits for the store, the row becomes that of a new upload with the same id.
        _proxy.Before = _ =>
            _store.Database.Source.ExecuteAsync(
                """
                update videos set state = 'UPLOADING', upload_token = nextval('lease_tokens'), upload_lease = now() + interval '1 hour'
                where state = 'ABORTING'
                """,
                [],
                default
            );

        (await _client.AbortAsync(_id)).Dispose();

        using var answer = await _client.CompleteAsync(_id);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    /// <summary>Imitates a MinIO that stops during the next upload's completion. It keeps an upload without parts, or nothing.</summary>
    private async Task LoseAsync(int completions, bool isUploadKept)
    {
        (await _client.AbortAsync(_id)).Dispose();
        var objects = _store.Get<ObjectStore>();
        _proxy.Before = async request =>
        {
            Interlocked.Add(ref _copiedParts, request.Headers.ContainsKey("x-amz-copy-source") ? 1 : 0);
            if (
                request.Method == "POST"
                && request.Query["uploadId"] is [{ } upload]
                && _completions.Add(upload)
                && _completions.Count <= completions
            )
            {
                var key = ObjectKeys.Source(await _store.ScalarAsync<Guid>("select id from videos"));
                await objects.AbortUploadAsync(key, upload, default);
                var left = isUploadKept ? await objects.BeginUploadAsync(key, default) : upload;
                await _store.ExecuteAsync("update videos set s3_upload_id = $1, upload_lease = now()", left);
            }
        };
    }
}
