using System.Net;
using System.Security.Cryptography;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using VideoPlatform.Client;

namespace Lifecycle.Tests.Recordings;

/// <summary>tus's creation-defer-length, for uploads that are not recordings.</summary>
public sealed class DeferredLengthTests(SharedStore shared) : TwoReplicaTests(shared, ("Uploads:MaxBytes", $"{MaxBytes}"))
{
    private const int MaxBytes = 24 << 20;

    [Theory]
    [InlineData(1000, 0)]
    [InlineData(1000, 10)]
    [InlineData(Part, 0)]
    [InlineData(Part - 10, 10)]
    [InlineData(Part + 5, Part)]
    [InlineData(0, 77)]
    public async Task The_length_comes_with_the_last_bytes_or_after_them(int before, int last)
    {
        var file = SessionClient.Random(before + last);
        var upload = await DeferredUpload.CreateAsync(Client);
        Assert.Equal(MaxBytes, upload.Room);
        await upload.SendAsync(file[..before]);
        Assert.Equal(($"200 {before} deferred", MaxBytes - before), (await upload.HeadAsync(), upload.Room));

        await upload.EndAsync(file[before..]);

        Assert.Equal($"200 {file.Length} {file.Length}", await upload.HeadAsync());
        await Store.SourceIsAsync(upload.Video, file);
        Assert.Equal([ObjectKeys.Source(upload.Video)], (await ObjectsAsync(upload)).Select(each => each.Key));
        await upload.EndAsync(); // as after a lost response
    }

    [Fact]
    public async Task A_length_that_was_given_early_cannot_change()
    {
        var file = SessionClient.Random(300);
        var upload = await DeferredUpload.CreateAsync(Client);
        await (await upload.TryAsync([], ("Upload-Length", "0"))).ProblemAsync(400, "empty-file");
        await upload.SendAsync(file[..50]);
        await upload.SendAsync(file[50..100], ("Upload-Checksum", $"sha256 {Convert.ToBase64String(SHA256.HashData(file[50..100]))}"));
        await (await upload.TryAsync([], ("Upload-Length", "99"))).ProblemAsync(400, "malformed-header");
        await (await upload.TryAsync([1], ("Upload-Length", "100"))).ProblemAsync(413, "too-large");
        await (await upload.TryAsync([], ("Upload-Length", $"{MaxBytes + 1}"))).ProblemAsync(413, "too-large");
        Assert.Equal("200 100 deferred", await upload.HeadAsync());

        await upload.SendAsync(file[100..200], ("Upload-Length", "300"));

        Assert.Equal("200 200 300", await upload.HeadAsync());
        await (await upload.TryAsync([], ("Upload-Length", "200"))).ProblemAsync(400, "malformed-header");
        await upload.SendAsync(file[200..]);
        await Store.SourceIsAsync(upload.Video, file);
        await (await Client.TusAsync("POST", "/files", null, ("Upload-Defer-Length", "2"))).ProblemAsync(400, "malformed-header");
    }

    [Fact]
    public async Task Small_PATCHes_add_objects_up_to_a_bound_and_rewrite_nothing_in_between()
    {
        var file = SessionClient.Random(Part + (40 * 1000));
        var upload = await DeferredUpload.CreateAsync(Client);
        await upload.SendAsync(file[..(Part - 20_500)]);
        List<long> counts = [];
        foreach (var bytes in file[(Part - 20_500)..].Chunk(1000))
        {
            await upload.SendAsync(bytes);
            var objects = (await ObjectsAsync(upload)).FindAll(each => each.Key != ObjectKeys.PartCopy(upload.Video, 1));
            Assert.Equal(upload.Offset % Part, objects.Sum(each => each.Bytes));
            counts.Add(objects.Count);
        }

        Assert.Equal([.. Enumerable.Range(2, 15), 1, 2], counts.Take(17).Select(count => (int)count));
        Assert.Equal(16, counts.Max());
        await upload.EndAsync();
        await Store.SourceIsAsync(upload.Video, file);
    }

    [Fact]
    public async Task Bytes_beyond_a_quota_are_refused_and_the_upload_goes_on_when_there_is_room()
    {
        const string Quota = "insert into storage_quotas values ($1, $2) on conflict (owner_id) do update set bytes = $2";
        var file = SessionClient.Random(3000);
        await Store.ExecuteAsync(Quota, Client.UserId, 2000L);
        var upload = await DeferredUpload.CreateAsync(Client);
        await upload.SendAsync(file[..1500]);

        await (await upload.TryAsync(file[1500..])).ProblemAsync(507, "storage-quota-exceeded");

        Assert.Equal(("200 1500 deferred", 500), (await upload.HeadAsync(), upload.Room));
        await (await Other.TusAsync("POST", "/files", null, ("Upload-Length", "501"))).ProblemAsync(507, "storage-quota-exceeded");
        await Store.ExecuteAsync(Quota, Client.UserId, 3000L);
        await upload.EndAsync(file[1500..]);
        await Store.SourceIsAsync(upload.Video, file);
        await (await DeferredUpload.PostAsync(Client, "filename")).ProblemAsync(507, "storage-quota-exceeded");
    }

    [Fact]
    public async Task An_upload_that_is_no_recording_expires()
    {
        var upload = await DeferredUpload.CreateAsync(Client);
        await upload.SendAsync([1, 2, 3]);
        Assert.Null(await Store.ScalarAsync<DateTime?>("select ends_at from upload_sessions where id = $1", upload.Id));
        await Store.ExecuteAsync("update videos set upload_lease = now() where id = $1", upload.Video);
        await Shared.NothingLeftAsync(upload.Video);
        Assert.Equal("404", await upload.HeadAsync());
    }

    [Fact]
    public async Task A_partial_upload_can_be_joined_once_it_has_its_length()
    {
        var file = SessionClient.Random(500);
        var piece = await DeferredUpload.CreateAsync(Client, "filename", ("Upload-Concat", "partial"));
        await piece.SendAsync(file);
        await (await Client.TusAsync("POST", "/files", null, ("Upload-Concat", $"final;{piece.Path}"))).ProblemAsync(
            409,
            "upload-incomplete"
        );
        await piece.EndAsync();
        using var joined = await Client.TusAsync("POST", "/files", null, ("Upload-Concat", $"final;{piece.Path}"));
        Assert.Equal(HttpStatusCode.Created, joined.StatusCode);
        await Store.SourceIsAsync(Guid.Parse(joined.Header("X-Video-Id")!), file);
    }

    [Fact]
    public async Task An_upload_token_s_limit_applies_and_it_makes_no_recording()
    {
        var token = await new VideoPlatformClient(First.Http.BaseAddress!, Client.ApiKey).CreateUploadTokenAsync(maxBytes: 100, ct: Ct);
        using var holder = SessionClient.WithUploadToken(First.Http.BaseAddress!, token.Token);
        await (await DeferredUpload.PostAsync(holder, DeferredUpload.Recording)).ProblemAsync(403, "forbidden");
        var upload = await DeferredUpload.CreateAsync(holder);
        await (await upload.TryAsync(new byte[101])).ProblemAsync(413, "too-large");
        await upload.EndAsync(new byte[100]);
        await Store.SourceIsAsync(upload.Video, new byte[100]);
    }

    private async Task<List<ListedObject>> ObjectsAsync(DeferredUpload upload) =>
        await Store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(upload.Video), Ct).ToListAsync(Ct);
}
