using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Videos;

namespace Lifecycle.Tests;

/// <summary>The Transcoding API's multipart protocol, at two replicas with one database.</summary>
public sealed class MultipartUploadTests(SharedStore shared, Servers servers) : TwoReplicaTests(shared, ("Uploads:MaxBytes", $"{64 << 20}"))
{
    [Fact]
    public async Task A_session_is_answered_as_the_specification_says()
    {
        using var answer = await Client.InitiateAsync(new { filename = "C:\\films\\large.mp4", total_size = (2 * Part) + 1 });
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        var body = await answer.JsonAsync();
        Assert.Equal(
            ("large.mp4", (2 * Part) + 1, Part, 3, "active"),
            (
                body.GetProperty("filename").GetString(),
                body.GetProperty("total_size").GetInt32(),
                body.GetProperty("part_size").GetInt32(),
                body.GetProperty("total_parts").GetInt32(),
                body.GetProperty("status").GetString()
            )
        );
        Assert.InRange(
            body.GetProperty("expires_at").GetDateTimeOffset(),
            TimeProvider.System.GetUtcNow().AddHours(23.9),
            TimeProvider.System.GetUtcNow().AddHours(24.1)
        );
    }

    [Theory]
    [InlineData("""{"filename":"a.mp4","total_size":0}""", 400, "invalid-field")]
    [InlineData("""{"filename":"a.mp4","total_size":-1}""", 400, "invalid-field")]
    [InlineData("""{"filename":"a.mp4"}""", 400, "invalid-field")]
    [InlineData("""{"total_size":1}""", 400, "invalid-field")]
    [InlineData("""{"filename":" \u0000/","total_size":1}""", 400, "invalid-field")]
    [InlineData("""{"filename":"a.mp4","total_size":"one"}""", 400, "invalid-field")]
    [InlineData("""{"filename":"a.mp4","total_size":99999999999999999999}""", 400, "invalid-field")]
    [InlineData("""[]""", 400, "invalid-field")]
    [InlineData("""{"filename":"a.mp4","total_size":67108865}""", 413, "too-large")]
    public async Task A_session_out_of_bounds_is_refused(string body, int status, string code)
    {
        using StringContent content = new(body, new System.Net.Http.Headers.MediaTypeHeaderValue("application/json"));
        using var answer = await Client.Http.PostAsync("/api/v1/uploads/initiate", content, Ct);
        await answer.ProblemAsync(status, code);
        Assert.Equal(0, await VideosAsync(Client));
    }

    [Fact]
    public async Task Parts_grow_so_that_10000_are_enough_and_the_budget_counts_what_is_announced()
    {
        await using var store = await servers.CreateStoreAsync(Ct); // all uploads share the budget
        await using var host = await ApiHost.StartAsync(
            store,
            ("Uploads:MaxBytes", $"{5L << 40}"),
            ("Uploads:BudgetBytes", $"{6L << 40}"),
            ("Uploads:MaxSessions", "3"),
            ("transcoder:chunkSize", $"{8 << 20}")
        );
        using var client = await host.AccountAsync(Ct);
        using var answer = await client.InitiateAsync(new { filename = "a.mp4", total_size = 5L << 40 });
        var body = await answer.JsonAsync();
        Assert.InRange(body.GetProperty("total_parts").GetInt32(), 9000, 10_000);
        Assert.True(body.GetProperty("total_parts").GetInt64() * body.GetProperty("part_size").GetInt64() >= 5L << 40);
        using var second = await client.InitiateAsync(new { filename = "a.mp4", total_size = 2L << 40 });
        await second.ProblemAsync(507, "insufficient-storage");
        await client.OpenAsync(1);
        using var usual = await client.InitiateAsync(new { filename = "a.mp4", total_size = (8 << 20) + 1 });
        body = await usual.JsonAsync();
        Assert.Equal((8 << 20, 2), (body.GetProperty("part_size").GetInt32(), body.GetProperty("total_parts").GetInt32()));
        using var third = await client.InitiateAsync(new { filename = "a.mp4", total_size = 1 });
        await third.ProblemAsync(429, "too-many-requests");
    }

    [Fact]
    public async Task Parts_come_in_any_order_at_any_replica_and_make_one_video()
    {
        var file = SessionClient.Random((3 * Part) + 1234);
        var id = await Client.OpenAsync(file.Length);
        await Task.WhenAll(Client.PartAsync(id, 4, file), Other.PartAsync(id, 1, file), Client.PartAsync(id, 3, file));
        using var early = await Client.CompleteAsync(id);
        var missing = await early.ProblemAsync(409, "upload-incomplete");
        Assert.Equal("1 parts are missing: 2.", missing.GetProperty("detail").GetString());

        using var wrong = await Client.PutAsync(id, "2", SessionClient.Random(Part)); // the next one replaces it
        Assert.Equal(HttpStatusCode.OK, wrong.StatusCode);
        using var put = await Other.PutAsync(id, "2", SessionClient.PartOf(file, 2));
        var part = await put.JsonAsync();
        var md5 = Convert.ToHexStringLower(CryptographicOperations.HashData(HashAlgorithmName.MD5, SessionClient.PartOf(file, 2)));
        Assert.Equal(
            (2, Part, md5, true),
            (
                part.GetProperty("part_number").GetInt32(),
                part.GetProperty("size").GetInt32(),
                part.GetProperty("etag").GetString(),
                part.GetProperty("uploaded").GetBoolean()
            )
        );
        Assert.Equal($"\"{md5}\"", put.Headers.ETag!.Tag);

        using var status = await Other.GetAsync(id);
        var session = await status.JsonAsync();
        Assert.Equal(file.Length, session.GetProperty("uploaded_bytes").GetInt64());
        Assert.Equal(
            [1, 2, 3, 4],
            session.GetProperty("parts").EnumerateArray().Select(each => each.GetProperty("part_number").GetInt32())
        );
        Assert.False(session.TryGetProperty("video_id", out _));

        var video = await VideoOfAsync(await Client.CompleteAsync(id));
        await Store.SourceIsAsync(video, file);
        using var finished = await Other.GetAsync(id);
        session = await finished.JsonAsync();
        Assert.Equal(("completed", video), (session.GetProperty("status").GetString(), session.GetProperty("video_id").GetGuid()));
    }

    [Fact]
    public async Task Completing_at_two_replicas_at_once_and_again_makes_one_video_and_one_job()
    {
        var file = SessionClient.Random(1000);
        var id = await Client.OpenAsync(file.Length);
        await Client.PartAsync(id, 1, file);
        var videos = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(async i => await VideoOfAsync(await (i % 2 == 0 ? Client : Other).CompleteAsync(id)))
        );
        Assert.Single(videos.Distinct());
        Assert.Equal(videos[0], await VideoOfAsync(await Other.CompleteAsync(id)));
        Assert.Equal(1, await VideosAsync(Client));
        Assert.Equal(1, await Store.ScalarAsync<long>("select count(*) from jobs where video_id = $1", videos[0]));
        await Store.SourceIsAsync(videos[0], file);

        using var late = await Client.PutAsync(id, "1", file);
        await late.ProblemAsync(409, "state-conflict");
        using var aborted = await Client.AbortAsync(id);
        var conflict = await aborted.ProblemAsync(409, "state-conflict");
        Assert.Equal("UPLOADED", conflict.GetProperty("state").GetString());
    }

    [Theory]
    [InlineData("0")]
    [InlineData("3")]
    [InlineData("-1")]
    [InlineData("one")]
    [InlineData("1.0")]
    [InlineData("99999999999")]
    public async Task A_part_s_number_lies_between_1_and_the_last(string number)
    {
        var id = await Client.OpenAsync(Part + 1);
        using var answer = await Client.PutAsync(id, number, SessionClient.Random(1));
        var problem = await answer.ProblemAsync(400, "invalid-field");
        Assert.Equal("The part number must be between 1 and 2.", problem.GetProperty("detail").GetString());
    }

    [Theory]
    [InlineData("1", Part - 1)]
    [InlineData("1", Part + 1)]
    [InlineData("2", 0)]
    [InlineData("2", 2)]
    public async Task A_part_has_exactly_its_size_whether_it_says_so_or_not(string number, int bytes)
    {
        var id = await Client.OpenAsync(Part + 1);
        using var answer = await Client.PutAsync(id, number, SessionClient.Random(bytes));
        Assert.Matches(
            "^Part [12] must have [0-9]+ bytes, but the body had ([0-9]+|more)[.]$",
            (await answer.ProblemAsync(400, "invalid-field")).GetProperty("detail").GetString()
        );
        using var chunked = await Client.PutAsync(id, number, SessionClient.Random(bytes), ("Transfer-Encoding", "chunked"));
        await chunked.ProblemAsync(400, "invalid-field");
        await NothingStoredAsync(id);
    }

    [Theory]
    [InlineData("Content-MD5", "AAAAAAAAAAAAAAAAAAAAAA==", "digest-mismatch")]
    [InlineData("Content-MD5", "AAAA", "malformed-header")]
    [InlineData("Content-MD5", "not base64", "malformed-header")]
    [InlineData("Content-Digest", "sha-256=:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=:", "digest-mismatch")]
    [InlineData("Content-Digest", "sha-256=AAAA", "malformed-header")]
    public async Task A_part_that_is_not_what_its_digest_says_is_not_stored(string name, string value, string code)
    {
        var id = await Client.OpenAsync(1000);
        using var answer = await Client.PutAsync(id, "1", SessionClient.Random(1000), (name, value));
        await answer.ProblemAsync(400, code);
        await NothingStoredAsync(id);
    }

    [Fact]
    public async Task Right_digests_are_accepted()
    {
        var file = SessionClient.Random(1000);
        var id = await Client.OpenAsync(file.Length);
        using var answer = await Client.PutAsync(
            id,
            "1",
            file,
            ("Content-MD5", Convert.ToBase64String(CryptographicOperations.HashData(HashAlgorithmName.MD5, file))),
            (
                "Content-Digest",
                $"sha-256=:{Convert.ToBase64String(SHA256.HashData(file))}:, sha-512=:{Convert.ToBase64String(SHA512.HashData(file))}:"
            )
        );
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task An_upload_exists_for_its_owner_alone_and_nobody_else_learns_of_it()
    {
        using var stranger = await Second.AccountAsync(Ct);
        var id = await Client.OpenAsync(1000);
        await Client.PartAsync(id, 1, SessionClient.Random(1000));
        foreach (
            var request in (Func<Task<HttpResponseMessage>>[])
                [
                    () => stranger.GetAsync(id),
                    () => stranger.PutAsync(id, "1", SessionClient.Random(1000)),
                    () => stranger.CompleteAsync(id),
                    () => stranger.AbortAsync(id),
                    () => stranger.GetAsync(Guid.NewGuid()),
                ]
        )
        {
            using var refused = await request();
            await refused.ProblemAsync(404, "unknown-upload");
        }

        using var nobody = await First.Http.GetAsync($"/api/v1/uploads/{id}", Ct);
        await nobody.ProblemAsync(401, "unauthorized");
        Assert.Empty(await ListAsync(stranger, ""));
    }

    [Fact]
    public async Task A_list_has_the_open_ones_newest_first_in_pages()
    {
        List<Guid> open = [];
        for (var i = 0; i < 3; i++)
        {
            open.Insert(0, await Client.OpenAsync(10));
        }

        await Client.PartAsync(open[0], 1, SessionClient.Random(10));
        using var completed = await Client.CompleteAsync(open[0]);
        open.RemoveAt(0);
        await Client.CreateAsync(10); // tus uploads are not listed
        open.Insert(0, await Client.OpenAsync(10));
        Assert.Equal(open[..2], await ListAsync(Client, "?limit=2"));
        Assert.Equal(open[2..], await ListAsync(Other, $"?limit=2&after={open[1]}"));
        using var refused = await Client.Http.GetAsync("/api/v1/uploads?limit=0", Ct);
        await refused.ProblemAsync(400, "invalid-field");
    }

    [Fact]
    public async Task The_same_key_opens_one_session_also_at_two_replicas_at_once()
    {
        var key = Guid.NewGuid().ToString();
        var ids = await Task.WhenAll(
            Enumerable
                .Range(0, 6)
                .Select(async i =>
                {
                    using var answer = await (i % 2 == 0 ? Client : Other).InitiateAsync(new { filename = "a.mp4", total_size = 10 }, key);
                    Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
                    return (await answer.JsonAsync()).GetProperty("id").GetGuid();
                })
        );
        Assert.Single(ids.Distinct());
        using var reused = await Client.InitiateAsync(new { filename = "a.mp4", total_size = 11 }, key);
        await reused.ProblemAsync(422, "idempotency-reused");
        using var stranger = await Second.AccountAsync(Ct);
        using var another = await stranger.InitiateAsync(new { filename = "a.mp4", total_size = 10 }, key);
        Assert.NotEqual(ids[0], (await another.JsonAsync()).GetProperty("id").GetGuid());
        Assert.Equal((1, 1), (await VideosAsync(Client), await VideosAsync(stranger)));
    }

    [Fact]
    public async Task An_aborted_upload_is_gone_from_every_store()
    {
        var id = await Client.OpenAsync(Part + 1);
        await Client.PartAsync(id, 1, SessionClient.Random(Part + 1));
        var video = await VideoAsync(id);
        using var aborted = await Other.AbortAsync(id);
        Assert.Equal(HttpStatusCode.NoContent, aborted.StatusCode);
        foreach (
            var request in (Func<Task<HttpResponseMessage>>[])
                [
                    () => Client.AbortAsync(id),
                    () => Client.GetAsync(id),
                    () => Client.PutAsync(id, "2", [1]),
                    () => Client.CompleteAsync(id),
                ]
        )
        {
            using var refused = await request();
            await refused.ProblemAsync(404, "unknown-upload");
        }

        await Shared.NothingLeftAsync(video);
    }

    [Fact]
    public async Task An_expired_upload_is_reported_once_and_a_cancelled_one_is_not()
    {
        using var created = await Client.Http.PostAsJsonAsync(
            "/api/v1/webhooks",
            new { url = "https://a.example", events = new { upload_expired = true } },
            Ct
        );
        var webhook = (await created.JsonAsync()).GetProperty("id").GetGuid();
        var (expired, cancelled) = (await Client.OpenAsync(Part + 1), await Client.OpenAsync(Part + 1));
        await Client.PartAsync(expired, 1, SessionClient.Random(Part + 1));
        Guid[] videos = [await VideoAsync(expired), await VideoAsync(cancelled)];
        using var aborted = await Client.AbortAsync(cancelled);
        await ExpireAsync(expired);
        await Shared.NothingLeftAsync(videos);
        var payload = JsonElement.Parse(
            await Store.ScalarAsync<byte[]>("select payload from webhook_deliveries where webhook_id = $1", webhook)
        );
        Assert.Equal("upload.expired", payload.GetProperty("event").GetString());
        Assert.Equal(
            $$"""{"id":"{{expired}}","filename":"a.mp4","total_size":{{Part + 1}},"uploaded_bytes":{{Part}}}""",
            payload.GetProperty("data").ToString()
        );
    }

    [Fact]
    public async Task An_expired_upload_is_unknown_at_once_and_gone_soon()
    {
        var id = await Client.OpenAsync(Part + 1);
        await Client.PartAsync(id, 1, SessionClient.Random(Part + 1));
        var video = await VideoAsync(id);
        await ExpireAsync(id);
        using var refused = await Client.GetAsync(id);
        await refused.ProblemAsync(404, "unknown-upload");
        await Shared.NothingLeftAsync(video);
        Assert.Equal(0, await Store.ScalarAsync<long>("select count(*) from upload_sessions where id = $1", id));
    }

    [Fact]
    public async Task A_finished_session_is_forgotten_after_its_time_and_the_video_stays()
    {
        var id = await Client.OpenAsync(10);
        await Client.PartAsync(id, 1, SessionClient.Random(10));
        var video = await VideoOfAsync(await Client.CompleteAsync(id));
        await ExpireAsync(id);
        await Poll.UntilAsync(
            () => Store.ScalarAsync<long>("select count(*) from upload_sessions where id = $1", id),
            left => left == 0,
            Within,
            "the session's end"
        );
        Assert.NotNull(await Store.Get<VideoStore>().FindAsync(video, Ct));
    }

    [Fact]
    public async Task A_part_that_the_database_does_not_know_of_counts_and_one_that_the_store_lacks_does_not()
    {
        var file = SessionClient.Random(Part + 1);
        var id = await Client.OpenAsync(file.Length);
        await Client.PartAsync(id, 1, file);
        await Store.ExecuteAsync("insert into upload_parts (session_id, number, size, etag) values ($1, 2, 1, 'x')", id);
        using var early = await Client.CompleteAsync(id);
        await early.ProblemAsync(409, "upload-incomplete");
        await Client.PartAsync(id, 2, file);
        await Store.ExecuteAsync("delete from upload_parts where session_id = $1", id);
        await Store.SourceIsAsync(await VideoOfAsync(await Client.CompleteAsync(id)), file);
        Assert.Equal(2, await Store.ScalarAsync<long>("select count(*) from upload_parts where session_id = $1 and etag <> 'x'", id));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Beyond_its_places_a_replica_takes_no_more_parts_and_a_client_that_stalls_gives_its_place_back()
    {
        await using var host = await ApiHost.StartAsync(Store, ("Uploads:MaxConcurrentParts", "1"));
        using var client = Client.At(host.Http.BaseAddress!);
        var id = await client.OpenAsync(1000);
        TaskCompletionSource end = new();
        List<Task> stalled = [];
        await Poll.UntilAsync(
            async () =>
            {
                // If the quick part arrives first, the stalling one is refused. Its client notices that only after
                // sending everything, so the next round sends another one.
                TaskCompletionSource sent = new();
                stalled.Add(StallAsync(sent));
                await sent.Task;
                using var busy = await client.PutAsync(id, "1", SessionClient.Random(1000));
                Assert.True(busy.StatusCode is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable);
                Assert.Equal(busy.StatusCode == HttpStatusCode.ServiceUnavailable, busy.Headers.RetryAfter is not null);
                return busy.StatusCode;
            },
            status => status == HttpStatusCode.ServiceUnavailable,
            Within,
            "a full replica"
        );
        await Poll.UntilAsync(
            async () =>
            {
                using var answer = await client.PutAsync(id, "1", SessionClient.Random(1000));
                return answer.StatusCode;
            },
            status => status == HttpStatusCode.OK,
            Within,
            "the stalled client's place"
        );
        end.SetException(new IOException("It never came."));
        foreach (var sending in stalled)
        {
            await Assert.ThrowsAnyAsync<Exception>(() => sending);
        }

        // Announces 1,000 bytes, sends half of them, and then nothing until the end.
        async Task StallAsync(TaskCompletionSource sent)
        {
            using PushContent content = new(
                async stream =>
                {
                    await stream.WriteAsync(new byte[500], Ct);
                    await stream.FlushAsync(Ct);
                    sent.TrySetResult();
                    await end.Task;
                },
                bytes: 1000
            );
            using HttpRequestMessage request = new(HttpMethod.Put, $"/api/v1/uploads/{id}/parts/1") { Content = content };
            using var answer = await client.Http.SendAsync(request, Ct);
            answer.EnsureSuccessStatusCode();
        }
    }

    private static async Task<Guid> VideoOfAsync(HttpResponseMessage completed)
    {
        using (completed)
        {
            Assert.True(
                completed.StatusCode == HttpStatusCode.OK,
                $"{completed.StatusCode}: {await completed.Content.ReadAsStringAsync(Ct)}"
            );
            var body = await completed.JsonAsync();
            Assert.Equal(("a.mp4", "pending"), (body.GetProperty("filename").GetString(), body.GetProperty("status").GetString()));
            return body.GetProperty("id").GetGuid();
        }
    }

    private static async Task<List<Guid>> ListAsync(SessionClient client, string query)
    {
        using var answer = await client.Http.GetAsync($"/api/v1/uploads{query}", Ct);
        return [.. (await answer.JsonAsync()).GetProperty("uploads").EnumerateArray().Select(each => each.GetProperty("id").GetGuid())];
    }

    private async Task NothingStoredAsync(Guid id)
    {
        var (video, s3Upload) = (
            await Store.QueryAsync(
                "select v.id, v.s3_upload_id from videos v join upload_sessions s on s.video_id = v.id where s.id = $1",
                row => (row.GetGuid(0), row.GetString(1)),
                id
            )
        ).Single();
        Assert.Empty((await Store.Get<ObjectStore>().ListPartsAsync(ObjectKeys.Source(video), s3Upload, Ct))!);
        using var status = await Client.GetAsync(id);
        Assert.Empty((await status.JsonAsync()).GetProperty("parts").EnumerateArray());
    }

    private Task<List<int>> ExpireAsync(Guid id) =>
        Store.QueryAsync(
            """
            with s as (update upload_sessions set expires_at = now() - interval '1 s' where id = $1 returning video_id)
            update videos set upload_lease = now() - interval '1 s' from s where id = s.video_id and upload_lease is not null returning 1
            """,
            row => row.GetInt32(0),
            id
        );

    private Task<long> VideosAsync(SessionClient client) =>
        Store.ScalarAsync<long>("select count(*) from videos where owner_id = $1", client.UserId);

    private Task<Guid> VideoAsync(Guid session) => Store.ScalarAsync<Guid>("select video_id from upload_sessions where id = $1", session);
}
