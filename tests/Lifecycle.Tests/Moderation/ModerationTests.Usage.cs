using System.Text.Json;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Webhooks;
using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Management.Usage;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task Usage_equals_the_listing_after_uploads_leftovers_an_upgrade_and_deletions()
    {
        var objects = _store.Get<ObjectStore>();
        await objects.DeleteAsync(await objects.ListAsync("", Ct).Select(entry => entry.Key).ToListAsync(Ct), Ct);
        var video = Guid.Parse(At(await UploadAsync(_owner, 5000, 201), "videoId"));
        var task = await _store.ClaimAsync();
        await _store.PutAsync(task, "unreferenced.m4s");
        await objects.PutAsync($"{ObjectKeys.Video(video)}captions/en.vtt", new MemoryStream(new byte[200]), Ct);
        await _store.FinishAsync(task);
        await SendAsync(_owner, $"POST videos/{video}/transcode", 201, new { });
        task = await _store.ClaimAsync();
        await _store.PutAsync(task, "output.mp4");
        await _store.FinishAsync(task);
        await UploadAsync(_member, 300, 201);
        await UploadAsync(_stranger, 40, 201);
        await CheckAsync(5000, 1200, 1000, 0);

        await _store.ExecuteAsync("drop function total_usage, follow_video_usage, measure_usage cascade");
        await _store.ExecuteAsync("drop table video_usage, account_usage, storage_quotas");
        await _store.ExecuteAsync("delete from applied_migrations where name like '%usage%'");
        await PlatformDatabase.Videos.MigrateAsync(_store.Database.Source, NullLoggerFactory.Instance, Ct);
        await _store.ExecuteAsync("alter table video_usage add column exempt bigint not null default 0"); // of a later migration
        await CheckAsync(5000, 1200, 1000, 0);
        Assert.Equal($"{_owner.Id}", At(await SendAsync(_admin, "GET usage?limit=1"), "next"));
        Assert.Equal($"{_member.Id}", At(await SendAsync(_admin, $"GET usage?after={_owner.Id}"), "accounts.0.id"));
        Assert.Equal("300", At(await SendAsync(_member, $"GET usage?owner={_owner.Id}"), "bytes.total"));

        await SendAsync(_owner, $"DELETE videos/{video}", 204);
        await SweepAsync();
        await CheckAsync(5000, 0, 0, 5000);
        await _store.ExecuteAsync("update restorable_videos set until = now()");
        await Poll.UntilAsync(
            async () =>
            {
                await _store.Get<VideoStore>().EndUndoAsync(Ct);
                return await _store.ScalarAsync<long>("select count(*) from restorable_videos") == 0;
            },
            Timely.Within(30),
            "the end of undo"
        );
        await SweepAsync();
        await CheckAsync(0, 0, 0, 0);

        async Task SweepAsync()
        {
            await _store.ExecuteAsync("update sweeps set due = due - interval '1 day'");
            await _store.Get<ObjectCleanup>().PassAsync(Ct);
        }

        async Task CheckAsync(long source, long renditions, long outputs, long deleted)
        {
            UsedBytes expected = new(source, renditions, outputs, 0, source + renditions + outputs, deleted);
            await Poll.UntilAsync(
                async () =>
                {
                    await _host.Get<UsageMeter>().PassAsync(Ct);
                    return (await SendAsync(_owner, "GET usage")).GetProperty("bytes").Deserialize<UsedBytes>(JsonSerializerOptions.Web);
                },
                bytes => bytes == expected,
                Timely.Within(30),
                $"{expected}"
            );
            var listed = await objects.ListAsync("", Ct).Select(entry => entry.Bytes).SumAsync(Ct);
            Assert.Equal($"{listed}", At(await SendAsync(_admin, "GET usage"), "bytes.total"));
        }
    }

    [Fact]
    public async Task The_copy_of_a_stream_s_part_does_not_count()
    {
        var (objects, video) = (_store.Get<ObjectStore>(), await _store.UploadedAsync(_owner.Id));
        await objects.PutAsync(ObjectKeys.Source(video), new MemoryStream(new byte[70_000]), Ct);
        await objects.PutAsync(ObjectKeys.PartCopy(video, 1), new MemoryStream(new byte[70_000]), Ct);
        await _store.ExecuteAsync("update videos set source_bytes = 1 where id = $1", video);

        var measured = await Poll.UntilAsync(
            async () =>
            {
                await _store.ExecuteAsync("update video_usage set due = now() where video_id = $1", video);
                await _host.Get<UsageMeter>().PassAsync(Ct);
                return await _store.ScalarAsync<long>("select source from video_usage where video_id = $1", video);
            },
            bytes => bytes >= 70_000,
            Timely.Within(10),
            "the measurement"
        );

        Assert.Equal(70_000, measured);
    }

    [Fact]
    public async Task The_storage_quota_holds_on_every_way_in()
    {
        await SendAsync(_admin, $"PUT users/{_owner.Id}/storage-quota", 400, new { bytes = -1 });
        await SendAsync(_admin, $"PUT users/{_owner.Id}/storage-quota", 204, new { bytes = 1000 });
        var video = At(await UploadAsync(_owner, 600, 201), "videoId");
        Assert.EndsWith("storage-quota-exceeded", At(await UploadAsync(_owner, 401, 507), "type"), StringComparison.Ordinal);
        using var guest = SessionClient.WithUploadToken(
            _host.Http.BaseAddress!,
            At(await SendAsync(_owner, "POST upload-tokens", 201, new { }), "token")
        );
        await UploadAsync(new(Guid.Empty, guest.Http), 401, 507);
        await SendAsync(_owner, "POST uploads/initiate", 507, new { filename = "a.mp4", total_size = 401 });

        var statuses = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => CreateTusAsync(400)));
        Assert.Equal([201, 507, 507], statuses.Order());
        await SendAsync(_owner, $"POST videos/{video}/transcode", 507, new { });
        await SendAsync(_owner, $"DELETE videos/{video}", 204);
        await UploadAsync(_owner, 1, 201);
        await SendAsync(_owner, $"POST videos/{video}/restore", 507);

        await SendAsync(_admin, "PUT usage/default-quota", 204, new { bytes = 1 });
        await SendAsync(_admin, $"PUT users/{_owner.Id}/storage-quota", 204, new { bytes = 0 });
        await UploadAsync(_member, 2, 507);
        await SendAsync(_owner, $"POST videos/{video}/restore");

        async Task<int> CreateTusAsync(int bytes)
        {
            using HttpRequestMessage request = new(HttpMethod.Post, "/files");
            request.Headers.Add("Tus-Resumable", "1.0.0");
            request.Headers.Add("Upload-Length", $"{bytes}");
            using var response = await _owner.Http.SendAsync(request, Ct);
            return (int)response.StatusCode;
        }
    }

    private static async Task<JsonElement> UploadAsync(TestAccount account, int bytes, int status, string visibility = "unlisted")
    {
        using MultipartFormDataContent form = new()
        {
            { new StringContent(visibility), "visibility" },
            { new ByteArrayContent(new byte[bytes]), "file", "a.mp4" },
        };
        using var response = await account.Http.PostAsync("/upload", form, Ct);
        Assert.Equal(status, (int)response.StatusCode);
        return await response.JsonAsync();
    }
}
