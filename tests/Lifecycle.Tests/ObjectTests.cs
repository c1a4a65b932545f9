using System.Net;
using System.Net.Sockets;
using Amazon.Runtime;
using Amazon.S3;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using VideoPlatform.Data;

namespace Lifecycle.Tests;

/// <summary>Objects in the store: large files, stalled downloads, and what object cleanup keeps.</summary>
public sealed class ObjectTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;

    private ObjectStore Objects => _store.Get<ObjectStore>();

    public ValueTask InitializeAsync() => shared.EmptyAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_file_beyond_one_PUT_goes_in_parts_and_comes_back_as_it_was()
    {
        using TemporaryFile file = new((64 << 20) + 12_345);
        var key = ObjectKeys.Output(Guid.CreateVersion7(), 1, 1, "normalized.mkv");
        await Objects.PutFileAsync(key, file.Path, "video/x-matroska", Ct);
        Assert.Empty(await Objects.ListUploadsAsync(ObjectKeys.AllVideos, Ct));

        var metadata = await _store.Get<IAmazonS3>().GetObjectMetadataAsync(_store.Get<Bucket>().Name, key, Ct);
        Assert.EndsWith("-5\"", metadata.ETag, StringComparison.Ordinal); // 4 parts of 16 MiB and the remainder
        using TemporaryFile copy = new(0);
        Assert.True(await Objects.DownloadAsync(key, copy.Path, Ct));
        Assert.Equal(await file.HashAsync(Ct), await copy.HashAsync(Ct));

        using TemporaryFile ranges = new(3); // is overwritten
        var bytes = metadata.ContentLength;
        Assert.True(await Objects.DownloadAsync(key, ranges.Path, 1000, bytes, Ct));
        Assert.True(await Objects.DownloadAsync(key, ranges.Path, 0, 1000, Ct));
        Assert.Equal(await file.HashAsync(Ct), await ranges.HashAsync(Ct));
        await Assert.ThrowsAsync<HttpIOException>(() => Objects.DownloadAsync(key, ranges.Path, bytes - 1, bytes + 1, Ct));
        Assert.False(await Objects.DownloadAsync($"{key}-other", ranges.Path, 0, 1, Ct));
    }

    [Fact]
    public async Task A_download_that_stalls_is_an_outage()
    {
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        var serving = ServeHalfAsync(listener);
        using AmazonS3Client s3 = new(
            new BasicAWSCredentials("a", "b"),
            new AmazonS3Config
            {
                ServiceURL = $"http://{listener.LocalEndpoint}",
                ForcePathStyle = true,
                AuthenticationRegion = "us-east-1",
                ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            }
        );
        using TemporaryFile target = new(0);
        ObjectStore stalled = new(s3, new Bucket("b")) { ReadTimeout = TimeSpan.FromMilliseconds(500) };
        var outage = await Assert.ThrowsAsync<TimeoutException>(() => stalled.DownloadAsync("k", target.Path, Ct));
        Assert.True(Outages.IsOutage(outage));
        using var connection = await serving;
    }

    /// <summary>A run can treat its lease as lost although its commit succeeded, for example if the response was lost.</summary>
    [Fact]
    public async Task A_lease_that_seems_lost_keeps_what_it_committed_and_a_zombie_s_objects_go()
    {
        var video = await _store.UploadedAsync();
        var zombie = await _store.ClaimAsync();
        await _store.PutAsync(zombie, "plan.mkv");
        await _store.ExecuteAsync("update tasks set lease_until = now() - interval '1 second' where id = $1", zombie.TaskId);
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);
        var task = await _store.ClaimAsync();
        var committed = await _store.PutAsync(task, "plan.mkv");
        var late = await Objects.BeginUploadAsync(ObjectKeys.Output(video, 1, zombie.LeaseToken, "late.mkv"), Ct);
        Assert.NotEmpty(late);
        Assert.Equal(RunEnd.Committed, await Outcomes.CompletePlanAsync(task, "{}", PlannedWork.Of(1, false), Ct));

        Assert.Equal(RunEnd.LeaseLost, await Outcomes.CompletePlanAsync(task, "{}", PlannedWork.Of(1, false), Ct));
        await Outcomes.SweepAsync(video, Ct);
        await Outcomes.SweepAsync(Guid.CreateVersion7(), Ct); // an unknown video has nothing to sweep
        await DueAsync();
        await _store.Get<ObjectCleanup>().PassAsync(Ct);
        Assert.Equal([committed], await Objects.ListAsync(ObjectKeys.Video(video), Ct).Select(entry => entry.Key).ToListAsync(Ct));
        Assert.Empty(await Objects.ListUploadsAsync(ObjectKeys.Video(video), Ct));
        Assert.Equal(
            1,
            await _store.ScalarAsync<long>(
                "select count(*) from sweeps where due between now() + interval '9 minutes' and now() + interval '11 minutes'"
            )
        );
    }

    [Fact]
    public async Task A_video_that_cannot_be_swept_does_not_keep_the_others_waiting()
    {
        var bad = await _store.UploadedAsync();
        await _store.ExecuteAsync(
            "insert into video_versions (video_id, version, catalogue, conformance, media) values ($1, 1, '5', '{}', '{}')",
            bad
        );
        await _store.ExecuteAsync("update videos set version = 1 where id = $1", bad);
        await Outcomes.SweepAsync(bad, Ct);
        var good = await _store.UploadedAsync();
        await _store.PutAsync(await _store.ClaimAsync() with { LeaseToken = 0, VideoId = good }, "nobody.mkv");
        await Outcomes.SweepAsync(good, Ct);
        await DueAsync();

        await _store.Get<ObjectCleanup>().PassAsync(Ct);
        Assert.Empty(await Objects.ListAsync(ObjectKeys.Video(good), Ct).ToListAsync(Ct));
        // The failed sweep is retried, and the second one is still to come.
        Assert.Equal(2, await _store.ScalarAsync<long>("select count(*) from sweeps where video_id = $1 and due > now()", bad));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_CDN_is_told_of_a_deleted_or_private_video_until_it_has_heard_and_again_when_the_gateway_has_forgotten(
        bool isDeleted
    )
    {
        await using var cdn = await WebhookReceiver.StartAsync(
            (context, number) => Task.FromResult(context.Response.StatusCode = number == 1 ? 503 : 204),
            Ct
        );
        var video = await _store.UploadedAsync();
        if (isDeleted)
        {
            await _store.Get<VideoStore>().DeleteAsync(video, Ct);
        }
        else
        {
            await using var transaction = await _store.Database.BeginAsync(Ct);
            var locked = (await transaction.LockVideoAsync(video, Ct))!;
            await transaction.Connection.ExecuteAsync("update videos set privacy = 'private' where id = $1", [video], Ct);
            await transaction.VisibilityChangedAsync(locked, Ct);
            await transaction.CommitAsync(Ct);
        }

        Assert.Equal(
            1,
            await _store.ScalarAsync<long>(
                "select count(*) from sweeps where video_id = $1 and due between now() + interval '40 s' and now() + interval '55 s'",
                video
            )
        );
        await DueAsync();
        ObjectCleanup cleanup = new(
            _store.Database,
            Objects,
            new(_store.Get<IHttpClientFactory>(), Options.Create(new CdnOptions { PurgeUrl = cdn.Url("/purge"), PurgeToken = "secret" })),
            NullLogger<ObjectCleanup>.Instance
        );
        await cleanup.PassAsync(Ct);
        // The sweep that failed, and the one in ten minutes.
        Assert.Equal(2, await _store.ScalarAsync<long>("select count(*) from sweeps where video_id = $1", video));
        await DueAsync();
        await cleanup.PassAsync(Ct);
        Assert.Equal(1, await _store.ScalarAsync<long>("select count(*) from sweeps where video_id = $1", video));
        Assert.Equal(3, cdn.All.Count);
        Assert.All(cdn.All, told =>
            Assert.Equal(
                ("/purge", "Bearer secret", $$"""{"prefix":"/stream/{{video}}/"}"""),
                (told.Path, told.Headers["Authorization"], told.Text)
            )
        );
    }

    private TaskOutcomes Outcomes => _store.Get<TaskOutcomes>();

    /// <summary>Makes the sweeps of the next minute due.</summary>
    private async Task DueAsync() =>
        await _store.ExecuteAsync("update sweeps set due = due - interval '1 minute' where due < now() + interval '1 minute'");

    /// <summary>Answers one request with half of the 1,000 bytes that its header announces.</summary>
    private static async Task<TcpClient> ServeHalfAsync(TcpListener listener)
    {
        var client = await listener.AcceptTcpClientAsync(Ct);
        var stream = client.GetStream();
        _ = await stream.ReadAsync(new byte[64 * 1024], Ct);
        await stream.WriteAsync("HTTP/1.1 206 Partial Content\r\nContent-Length: 1000\r\nETag: \"x\"\r\n\r\n"u8.ToArray(), Ct);
        await stream.WriteAsync(new byte[500], Ct);
        return client;
    }
}
