using System.Net;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using VideoPlatform.Client;

namespace Lifecycle.Tests.Recordings;

/// <summary>tus uploads that are marked as recordings (ADR 89).</summary>
public sealed partial class RecordingTests(SharedStore shared)
    : TwoReplicaTests(shared, ("Uploads:MaxBytes", $"{MaxBytes}"), ("Videos:DefaultVisibility", "public"))
{
    private const int MaxBytes = (2 * Part) + 1000;

    private VideoPlatformClient Api => new(First.Http.BaseAddress!, Client.ApiKey);

    [Fact]
    public async Task A_recording_is_private_whatever_the_site_and_its_metadata_say()
    {
        using var created = await DeferredUpload.PostAsync(Client, $"recording,visibility {DeferredUpload.Base64("public")}");
        Assert.Equal(("43200", "visibility"), (created.Header("Upload-Max-Duration"), created.Header("X-Ignored-Fields")));
        Assert.InRange(DateTimeOffset.Parse(created.Header("Upload-Expires")!) - TimeProvider.System.GetUtcNow(), Minutes(29), Minutes(31));
        DeferredUpload recording = new(Client, created);
        await recording.EndAsync(0, 1, 2);
        Assert.Equal("private", (await Api.GetVideoAsync(recording.Video, Ct)).Visibility);

        static TimeSpan Minutes(int count) => TimeSpan.FromMinutes(count);
    }

    [Theory]
    [InlineData(MaxBytes + 1, 0, 413, "too-large")]
    [InlineData(Part + 700, Part + 300, 507, "storage-quota-exceeded")]
    [InlineData(Part + 700, Part, 507, "storage-quota-exceeded")]
    [InlineData(900, 500, 507, "storage-quota-exceeded")]
    public async Task At_a_limit_a_recording_ends_with_what_fits(int bytes, long quota, int status, string code)
    {
        var (file, kept) = (SessionClient.Random(bytes), quota > 0 ? (int)quota : MaxBytes);
        await Store.ExecuteAsync("insert into storage_quotas values ($1, $2)", Client.UserId, quota);
        var recording = await RecordAsync(file[..500]);
        Assert.Equal(kept - 500, recording.Room);

        using var refused = await recording.TryAsync(file[500..], ("Upload-Length", $"{bytes}"));

        await refused.ProblemAsync(status, code);
        Assert.Equal(($"{kept}", 0, $"200 {kept} {kept}"), (refused.Header("Upload-Length"), recording.Room, await recording.HeadAsync()));
        await Store.SourceIsAsync(recording.Video, file[..kept]);
    }

    [Theory]
    [InlineData("storage", 507)]
    [InlineData("quota:dailyBytes", 429)]
    [InlineData("quota:dailyBytes", 429, 1)]
    [InlineData("Uploads:BudgetBytes", 507)]
    public async Task Recordings_at_the_same_time_share_a_limit_to_the_byte(string limit, int status, int daysAgo = 0)
    {
        const long Bytes = 20_500;
        var stored = limit == "Uploads:BudgetBytes" ? await Store.Get<Lifecycle.Store.Uploads.UploadStore>().StoredBytesAsync(Ct) : 0;
        await Store.ExecuteAsync("insert into storage_quotas values ($1, $2)", Client.UserId, limit == "storage" ? Bytes : 0);
        var hosts = limit == "storage" ? [First, Second] : await Shared.ReplicasAsync(2, (limit, $"{stored + Bytes}"));
        using SessionClient one = Client.At(hosts[0].Http.BaseAddress!),
            two = Client.At(hosts[1].Http.BaseAddress!);
        var recordings = await Task.WhenAll(new[] { one, two, one, two }.Select(client => RecordAsync([0], client)));
        await Store.ExecuteAsync(
            "update videos set created_at = created_at - make_interval(days => $2) where owner_id = $1",
            one.UserId,
            daysAgo
        );

        await Task.WhenAll(recordings.Select(FillAsync));

        Assert.Equal(
            Bytes,
            await Store.ScalarAsync<long>(
                "select sum(source_bytes)::bigint from videos where owner_id = $1 and state = 'UPLOADED'",
                one.UserId
            )
        );

        async Task FillAsync(DeferredUpload recording)
        {
            int answered;
            do
            {
                using var answer = await recording.TryAsync(new byte[1000]);
                answered = (int)answer.StatusCode;
            } while (answered == 204 && recording.Offset <= Bytes);
            Assert.Equal(status, answered);
        }
    }

    [Theory]
    [InlineData(1234)]
    [InlineData(Part)]
    public async Task An_abandoned_recording_becomes_a_video_even_if_a_killed_replica_has_left_a_part(int bytes)
    {
        var file = SessionClient.Random(bytes);
        var recording = await RecordAsync(file);
        var upload = await Store.ScalarAsync<string>("select s3_upload_id from videos where id = $1", recording.Video);
        await Store.Get<ObjectStore>().PutPartAsync(ObjectKeys.Source(recording.Video), upload!, 2, new byte[Part], Part, Ct);

        await recording.AbandonAsync(Store);

        await Store.SourceIsAsync(recording.Video, file);
        Assert.Equal("private", (await Api.GetVideoAsync(recording.Video, Ct)).Visibility);
        await (await recording.TryAsync([1])).ProblemAsync(409, "state-conflict");
    }

    [Fact]
    public async Task An_empty_PATCH_postpones_the_end_and_a_recording_without_bytes_is_removed()
    {
        const string Left = "select extract(epoch from ends_at - now())::int from upload_sessions where id = $1";
        var recording = await RecordAsync([]);
        await Store.ExecuteAsync("update upload_sessions set ends_at = now() + interval '60 s' where id = $1", recording.Id);
        await recording.SendAsync([]);
        Assert.InRange(await Store.ScalarAsync<int>(Left, recording.Id), 1700, 1800);
        await Store.ExecuteAsync("update upload_sessions set created_at = now() - interval '24 h' where id = $1", recording.Id);
        await recording.SendAsync([]);
        await Shared.NothingLeftAsync(recording.Video);
    }

    [Theory]
    [InlineData("open")]
    [InlineData("ended")]
    [InlineData("abandoned")]
    [InlineData("continued")]
    [InlineData("continuation")]
    public async Task Discarding_removes_the_recording_and_its_video_for_good(string state)
    {
        var recording = await RecordAsync(SessionClient.Random(1000));
        await (
            state == "open" ? Task.CompletedTask
            : state == "ended" ? recording.EndAsync()
            : recording.AbandonAsync(Store)
        );
        var next = state.StartsWith("contin", StringComparison.Ordinal)
            ? await DeferredUpload.CreateAsync(Client, recording.Continued)
            : null;
        using var stranger = await First.AccountAsync(Ct);
        Assert.Equal(HttpStatusCode.NotFound, (await stranger.TusAsync("DELETE", recording.Path, null)).StatusCode);

        Assert.Equal(HttpStatusCode.NoContent, await (state == "continuation" ? next! : recording).DeleteAsync());

        Assert.Equal(("404", "404"), (await recording.HeadAsync(), await (next ?? recording).HeadAsync()));
        const string Kept = """
            select count(*) from videos v
            where owner_id = $1 and (state <> 'DELETED' or exists (select from restorable_videos where video_id = v.id))
            """;
        Assert.Equal(0, await Store.ScalarAsync<long>(Kept, Client.UserId));
    }

    private async Task<DeferredUpload> RecordAsync(byte[] bytes, SessionClient? client = null)
    {
        var recording = await DeferredUpload.CreateAsync(client ?? Client, DeferredUpload.Recording);
        await recording.SendAsync(bytes);
        return recording;
    }
}
