using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests;

/// <summary>Clients without an account, which have only an upload token. <see cref="TwoReplicaTests.Client"/> is the account.</summary>
public sealed class UploadTokenTests(SharedStore shared) : TwoReplicaTests(shared, ("Uploads:MaxBytes", $"{64 << 20}"))
{
    private static readonly (string, string) _name = ("Upload-Metadata", "filename YS5tcDQ=");

    [Fact]
    public async Task A_form_makes_one_video_however_often_it_is_sent()
    {
        var token = await IssueAsync(new { title = " Jane's film ", visibility = "private" });
        var file = SessionClient.Random(1000);
        List<Guid> videos = [];
        for (var i = 0; i < 3; i++)
        {
            using var answer = await FormAsync(i == 1 ? Second : First, token, file);
            Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
            videos.Add((await answer.JsonAsync()).GetProperty("videoId").GetGuid());
        }

        Assert.Single(videos.Distinct());
        using var other = await FormAsync(First, token, SessionClient.Random(1000));
        await other.ProblemAsync(409, "upload-token-used");
        Assert.Equal(
            [(videos[0], "UPLOADED", "Jane's film", "private")],
            await Store.QueryAsync(
                "select id, state, title, privacy from videos where owner_id = $1",
                row => (row.GetGuid(0), row.GetString(1), row.GetString(2), row.GetString(3)),
                Client.UserId
            )
        );
        Assert.Equal(1, await Store.ScalarAsync<long>("select count(*) from jobs where video_id = $1", videos[0]));
    }

    [Fact]
    public async Task Parts_make_one_video_and_the_client_learns_no_more_than_it_has_sent()
    {
        var token = await IssueAsync();
        using var visitor = Visitor(token);
        var file = SessionClient.Random(Part + 10);
        var id = await visitor.OpenAsync(file.Length);
        await visitor.PartAsync(id, 1, file);
        using var again = Visitor(token, Second);
        Assert.Equal(id, await again.OpenAsync(file.Length)); // as after a reload of the page
        using var parts = await again.GetAsync(id);
        Assert.Equal(Part, (await parts.JsonAsync()).GetProperty("uploaded_bytes").GetInt64());
        await again.PartAsync(id, 2, file);
        using var first = await again.CompleteAsync(id);
        var video = await first.JsonAsync();
        Assert.Equal(["id", "filename", "size", "status"], video.EnumerateObject().Select(member => member.Name));
        await Store.SourceIsAsync(video.GetProperty("id").GetGuid(), file);
        using var second = await visitor.CompleteAsync(id);
        Assert.Equal(video.GetRawText(), (await second.JsonAsync()).GetRawText());
        Assert.Equal(id, await visitor.OpenAsync(file.Length));
        using var other = await visitor.InitiateAsync(new { filename = "a.mp4", total_size = 10 });
        await other.ProblemAsync(409, "upload-token-used");
        Assert.Equal(1, await VideosAsync());
    }

    /// <summary>The connection breaks, and the client forgets everything but its token and the file.</summary>
    [Fact]
    public async Task A_broken_tus_upload_is_continued_with_the_token_alone()
    {
        var token = await IssueAsync();
        var file = SessionClient.Random((2 * Part) + 777);
        using var visitor = Visitor(token);
        var path = await visitor.CreateAsync(file.Length, _name);
        using PushContent breaking = new(
            async stream =>
            {
                await stream.WriteAsync(file.AsMemory(0, Part + 1000), Ct);
                await stream.FlushAsync(Ct);
                await Poll.UntilAsync(
                    () => Store.ScalarAsync<long>("select received from upload_sessions where id = $1", IdOf(path)),
                    received => received == Part,
                    Within,
                    "the first part"
                );
                throw new IOException("The connection breaks.");
            },
            file.Length
        );
        await Assert.ThrowsAnyAsync<Exception>(() => visitor.PatchAsync(path, 0, breaking));

        using var again = Visitor(token, Second);
        using var found = await again.TusAsync("POST", "/files", null, ("Upload-Length", $"{file.Length}"), _name);
        Assert.Equal((HttpStatusCode.Created, path), (found.StatusCode, found.Headers.Location!.OriginalString));
        Assert.NotNull(found.Header("Upload-Offset"));
        var offset = await again.OffsetAsync(path);
        Assert.InRange(offset, Part, file.Length - 1);
        using var rest = await again.PatchAsync(path, offset, file[(int)offset..]);
        Assert.Equal(HttpStatusCode.NoContent, rest.StatusCode);
        await Store.SourceIsAsync(Guid.Parse(rest.Header("X-Video-Id")!), file);

        using var repeated = await again.TusAsync("POST", "/files", null, ("Upload-Length", $"{file.Length}"), _name);
        Assert.Equal((path, $"{file.Length}"), (repeated.Headers.Location!.OriginalString, repeated.Header("Upload-Offset")));
        using var other = await again.TusAsync("POST", "/files", null, ("Upload-Length", "10"), _name);
        await other.ProblemAsync(409, "upload-token-used");
        Assert.Equal(1, await VideosAsync());
    }

    /// <summary>The body of a repeated creation has the file's first bytes, which must not be appended to what is there.</summary>
    [Fact]
    public async Task A_repeated_creation_with_bytes_appends_none_of_them()
    {
        var token = await IssueAsync();
        using var visitor = Visitor(token);
        var file = SessionClient.Random(2000);
        string? path = null;
        for (var i = 0; i < 2; i++)
        {
            using ByteArrayContent body = new(file[..1000]);
            body.Headers.ContentType = new("application/offset+octet-stream");
            using var created = await visitor.TusAsync("POST", "/files", body, ("Upload-Length", "2000"), _name);
            Assert.Equal((HttpStatusCode.Created, "1000"), (created.StatusCode, created.Header("Upload-Offset")));
            path ??= created.Headers.Location!.OriginalString;
            Assert.Equal(path, created.Headers.Location!.OriginalString);
        }

        using var rest = await visitor.PatchAsync(path!, 1000, file[1000..]);
        await Store.SourceIsAsync(Guid.Parse(rest.Header("X-Video-Id")!), file);
    }

    [Fact]
    public async Task An_upload_that_has_begun_is_finished_after_the_token_expires_and_no_other_begins()
    {
        var file = SessionClient.Random(2000);
        foreach (var isTus in (bool[])[true, false])
        {
            var token = await IssueAsync();
            using var visitor = Visitor(token);
            var path = isTus ? await visitor.CreateAsync(file.Length, _name) : "";
            var id = isTus ? Guid.Empty : await visitor.OpenAsync(file.Length);
            if (isTus)
            {
                using var half = await visitor.PatchAsync(path, 0, file[..1000]);
                Assert.Equal(HttpStatusCode.NoContent, half.StatusCode);
            }

            await Store.ExecuteAsync("update upload_tokens set expires_at = now() - interval '1 s' where owner_id = $1", Client.UserId);
            using var other = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "10"), _name);
            await other.ProblemAsync(409, "upload-token-used");
            if (isTus)
            {
                Assert.Equal(path, await visitor.CreateAsync(file.Length, _name));
                Assert.Equal(1000, await visitor.OffsetAsync(path));
                using var rest = await visitor.PatchAsync(path, 1000, file[1000..]);
                await Store.SourceIsAsync(Guid.Parse(rest.Header("X-Video-Id")!), file);
            }
            else
            {
                await visitor.PartAsync(id, 1, file);
                using var completed = await visitor.CompleteAsync(id);
                await Store.SourceIsAsync((await completed.JsonAsync()).GetProperty("id").GetGuid(), file);
            }
        }

        var unused = await IssueAsync();
        await Store.ExecuteAsync(
            "update upload_tokens set expires_at = now(), kept_until = now() where owner_id = $1 and video_id is null",
            Client.UserId
        );
        using var form = await FormAsync(First, unused, file);
        await form.ProblemAsync(401, "unauthorized");
        using var late = Visitor(unused);
        using var creation = await late.TusAsync("POST", "/files", null, ("Upload-Length", "10"));
        await creation.ProblemAsync(401, "unauthorized");
    }

    /// <summary>The token expires while the first client is still sending.</summary>
    [Fact]
    public async Task While_one_client_sends_a_form_another_is_423_and_the_first_finishes_after_the_expiry()
    {
        var token = await IssueAsync();
        TaskCompletionSource rest = new();
        using PushContent slow = new(async stream =>
        {
            await stream.WriteAsync(
                Encoding.ASCII.GetBytes("--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.mp4\"\r\n\r\nhalf"),
                Ct
            );
            await stream.FlushAsync(Ct);
            await rest.Task;
            await stream.WriteAsync(Encoding.ASCII.GetBytes(" a video\r\n--b--\r\n"), Ct);
        });
        slow.Headers.ContentType = MediaTypeHeaderValue.Parse("multipart/form-data; boundary=b");
        var sending = First.Http.PostAsync($"/upload?token={token}", slow, Ct);
        await Poll.UntilAsync(VideosAsync, videos => videos == 1, Within, "the first client's upload");
        using var form = await FormAsync(Second, token, SessionClient.Random(10));
        await form.ProblemAsync(423, "upload-locked");
        Assert.NotNull(form.Headers.RetryAfter);
        using var visitor = Visitor(token, Second);
        using var tus = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "10"), _name);
        await tus.ProblemAsync(423, "upload-locked");
        await Store.ExecuteAsync("update upload_tokens set expires_at = now(), kept_until = now() where owner_id = $1", Client.UserId);
        rest.SetResult();
        using var sent = await sending;
        Assert.Equal(HttpStatusCode.Created, sent.StatusCode);
        Assert.Equal(1, await VideosAsync());
    }

    [Fact]
    public async Task Of_many_clients_with_one_token_and_different_files_one_makes_a_video()
    {
        var token = await IssueAsync();
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(i => FormAsync(i % 2 == 0 ? First : Second, token, SessionClient.Random(1000 + i)))
        );
        Assert.Single(answers, answer => answer.StatusCode == HttpStatusCode.Created);
        Assert.All(answers, answer =>
            Assert.True(
                answer.StatusCode is HttpStatusCode.Created or HttpStatusCode.Conflict or HttpStatusCode.Locked,
                $"{answer.StatusCode}"
            )
        );
        Array.ForEach(answers, answer => answer.Dispose());
        Assert.Equal(1, await VideosAsync());
        Assert.Equal(
            1,
            await Store.ScalarAsync<long>(
                "select count(*) from jobs j join videos v on v.id = j.video_id where v.owner_id = $1",
                Client.UserId
            )
        );
    }

    /// <summary>Two clients create tus uploads of different files and send them. The later creation replaces the earlier one.</summary>
    [Fact]
    public async Task An_interrupted_upload_is_replaced_by_another_file_and_nothing_of_it_is_left()
    {
        var token = await IssueAsync();
        using var first = Visitor(token);
        using var second = Visitor(token, Second);
        var old = await first.CreateAsync(2 * Part, _name);
        using var begun = await first.PatchAsync(old, 0, SessionClient.Random(Part + 10));
        Assert.Equal(HttpStatusCode.NoContent, begun.StatusCode);
        var replaced = Guid.Parse(begun.Header("X-Video-Id")!);

        var file = SessionClient.Random(1000);
        var path = await second.CreateAsync(file.Length, _name);
        foreach (var method in (string[])["HEAD", "PATCH", "DELETE"])
        {
            using var refused = await first.TusAsync(method, old, null);
            Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        }

        using var sent = await second.PatchAsync(path, 0, file);
        Assert.Equal(HttpStatusCode.NoContent, sent.StatusCode);
        await Shared.NothingLeftAsync(replaced);
        Assert.Equal(1, await VideosAsync());
    }

    [Fact]
    public async Task A_failed_or_cancelled_upload_leaves_the_token_for_another_try()
    {
        var token = await IssueAsync();
        using StringContent cut = new("--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.mp4\"\r\n\r\nhalf");
        cut.Headers.ContentType = MediaTypeHeaderValue.Parse("multipart/form-data; boundary=b");
        using var failed = await First.Http.PostAsync($"/upload?token={token}", cut, Ct);
        await failed.ProblemAsync(400, "malformed-body");
        using var visitor = Visitor(token);
        var path = await visitor.CreateAsync(10, _name);
        using var terminated = await visitor.TusAsync("DELETE", path, null);
        Assert.Equal(HttpStatusCode.NoContent, terminated.StatusCode);
        var id = await visitor.OpenAsync(10);
        using var aborted = await visitor.AbortAsync(id);
        Assert.Equal(HttpStatusCode.NoContent, aborted.StatusCode);
        using var sent = await FormAsync(Second, token, SessionClient.Random(10));
        Assert.Equal(HttpStatusCode.Created, sent.StatusCode);
        Assert.Equal(1, await VideosAsync());
    }

    [Fact]
    public async Task The_bound_on_bytes_holds_for_every_protocol()
    {
        var token = await IssueAsync(new { max_bytes = 1000 });
        using var visitor = Visitor(token);
        using var form = await FormAsync(First, token, SessionClient.Random(1001));
        await form.ProblemAsync(413, "too-large");
        using var parts = await visitor.InitiateAsync(new { filename = "a.mp4", total_size = 1001 });
        Assert.Equal(
            "The file can have at most 1000 bytes.",
            (await parts.ProblemAsync(413, "too-large")).GetProperty("detail").GetString()
        );
        using var tus = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "1001"), _name);
        await tus.ProblemAsync(413, "too-large");
        var path = await visitor.CreateAsync(1000, _name);
        using var more = await visitor.PatchAsync(path, 0, new byte[1001], ("Transfer-Encoding", "chunked"));
        await more.ProblemAsync(413, "too-large");
        using var sent = await FormAsync(First, token, SessionClient.Random(1000));
        Assert.Equal(HttpStatusCode.Created, sent.StatusCode);
    }

    [Fact]
    public async Task The_account_s_quota_counts_for_every_protocol()
    {
        var (first, second) = (await IssueAsync(), await IssueAsync());
        await Store.ExecuteAsync("update users set daily_quota = 1 where id = $1", Client.UserId);
        using var sent = await FormAsync(First, first, SessionClient.Random(10));
        Assert.Equal(HttpStatusCode.Created, sent.StatusCode);
        using var visitor = Visitor(second);
        using var form = await FormAsync(First, second, SessionClient.Random(10));
        await form.ProblemAsync(429, "quota-exceeded");
        using var parts = await visitor.InitiateAsync(new { filename = "a.mp4", total_size = 10 });
        await parts.ProblemAsync(429, "quota-exceeded");
        using var tus = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "10"), _name);
        await tus.ProblemAsync(429, "quota-exceeded");
    }

    /// <summary>Not even uploads of the account that issued the token, or of another of its tokens.</summary>
    [Fact]
    public async Task Every_other_upload_is_404()
    {
        using var visitor = Visitor(await IssueAsync());
        using var neighbour = Visitor(await IssueAsync());
        using var stranger = await Second.AccountAsync(Ct);
        var own = await visitor.CreateAsync(10, _name);
        foreach (var client in (SessionClient[])[Client, neighbour, stranger])
        {
            var path = await client.CreateAsync(10, _name);
            foreach (var method in (string[])["HEAD", "PATCH", "DELETE"])
            {
                using var refused = await visitor.TusAsync(method, path, null);
                Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
            }

            var id = await client.OpenAsync(10);
            foreach (
                var request in (Func<Task<HttpResponseMessage>>[])
                    [
                        () => visitor.GetAsync(id),
                        () => visitor.PutAsync(id, "1", SessionClient.Random(10)),
                        () => visitor.CompleteAsync(id),
                        () => visitor.AbortAsync(id),
                    ]
            )
            {
                using var refused = await request();
                await refused.ProblemAsync(404, "unknown-upload");
            }
        }

        Assert.Equal(0, await visitor.OffsetAsync(own));
        using var partial = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "10"), ("Upload-Concat", "partial"));
        await partial.ProblemAsync(403, "forbidden");
    }

    /// <summary>A guessed key of the owner must not lead to the owner's upload.</summary>
    [Fact]
    public async Task The_owner_s_Idempotency_Keys_mean_nothing_with_a_token()
    {
        var file = new { filename = "a.mp4", total_size = 10 };
        using var owners = await Client.InitiateAsync(file, "holiday");
        using var visitor = Visitor(await IssueAsync());
        using var visitors = await visitor.InitiateAsync(file, "holiday");
        Assert.Equal(HttpStatusCode.Created, visitors.StatusCode);
        Assert.NotEqual((await owners.JsonAsync()).GetProperty("id").GetGuid(), (await visitors.JsonAsync()).GetProperty("id").GetGuid());
    }

    /// <summary>docs/administering/routes.tsv lists every route and who can use it.</summary>
    [Fact]
    public async Task A_token_is_no_credential_on_any_other_route()
    {
        var token = await IssueAsync();
        using var visitor = Visitor(token);
        var rows = RouteTable.Read().Where(row => row.Service == "Upload.Api" && row.Who is "an account" or "an admin").ToList();
        Assert.True(rows.Count > 40);
        Assert.Contains(rows, row => row is { Method: "GET", Path: "/api/v1/uploads" });
        Assert.Contains(rows, row => row is { Method: "POST", Path: "/api/v1/upload-tokens" });
        foreach (var row in rows.Append(new("Upload.Api", "POST", "/upload/{videoId}", "", "yes")))
        {
            var path = string.Join('/', row.Path.Split('/').Select(part => part.StartsWith('{') ? $"{Guid.NewGuid()}" : part));
            using HttpRequestMessage request = new(new(row.Method), $"{path}?token={token}");
            using var answer = await visitor.Http.SendAsync(request, Ct);
            Assert.True(answer.StatusCode == HttpStatusCode.Unauthorized, $"{row.Method} {row.Path}: {answer.StatusCode}");
        }

        using var wrong = await FormAsync(First, $"{token}x", SessionClient.Random(10)); // although everyone can upload to this host
        await wrong.ProblemAsync(401, "unauthorized");
    }

    [Fact]
    public async Task A_token_outlives_the_login_that_issued_it_and_ends_with_the_account()
    {
        var (_, login) = await First.RegisterAsync(Ct);
        using var account = First.Client(login);
        var (first, second) = (await IssueAsync(by: account), await IssueAsync(by: account));
        using var visitor = Visitor(second, Second);
        var path = await visitor.CreateAsync(10, _name);
        using var loggedOut = await account.PostAsync("/api/v1/auth/logout", null, Ct);
        using var sent = await FormAsync(Second, first, SessionClient.Random(10));
        Assert.Equal(HttpStatusCode.Created, sent.StatusCode);

        var owner = await Store.ScalarAsync<Guid>("select owner_id from upload_sessions where id = $1", IdOf(path));
        Assert.True(await First.Get<UserRights>().CloseAsync(owner, Ct));
        using var patched = await visitor.PatchAsync(path, 0, new byte[10]);
        await patched.ProblemAsync(401, "unauthorized");
        using var form = await FormAsync(Second, second, SessionClient.Random(10));
        await form.ProblemAsync(401, "unauthorized");
    }

    [Fact]
    public async Task A_revoked_token_ends_its_unfinished_upload_and_leaves_a_finished_video()
    {
        var (used, open) = (await IssueAsync(), await IssueAsync());
        using var sent = await FormAsync(First, used, SessionClient.Random(10));
        var video = (await sent.JsonAsync()).GetProperty("videoId").GetGuid();
        using var visitor = Visitor(open);
        var path = await visitor.CreateAsync(2 * Part, _name);
        using var patched = await visitor.PatchAsync(path, 0, SessionClient.Random(Part + 1));
        var unfinished = Guid.Parse(patched.Header("X-Video-Id")!);
        using var stranger = await First.AccountAsync(Ct);
        foreach (var id in await Store.QueryAsync("select id from upload_tokens where owner_id = $1", row => row.GetGuid(0), Client.UserId))
        {
            using var foreign = await stranger.Http.DeleteAsync($"/api/v1/upload-tokens/{id}", Ct);
            await foreign.ProblemAsync(404, "unknown-upload-token");
            using var revoked = await Other.Http.DeleteAsync($"/api/v1/upload-tokens/{id}", Ct);
            Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
            using var again = await Client.Http.DeleteAsync($"/api/v1/upload-tokens/{id}", Ct);
            await again.ProblemAsync(404, "unknown-upload-token");
        }

        using var refused = await visitor.TusAsync("HEAD", path, null);
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);
        await Shared.NothingLeftAsync(unfinished);
        Assert.Equal("UPLOADED", await Store.ScalarAsync<string>("select state from videos where id = $1", video));
    }

    [Fact]
    public async Task A_list_has_the_tokens_that_can_still_make_a_video_without_their_secrets()
    {
        List<string> tokens = [];
        for (var i = 0; i < 4; i++)
        {
            tokens.Add(await IssueAsync(new { title = $"{i}", max_bytes = 100 + i }));
        }

        using var used = await FormAsync(First, tokens[1], SessionClient.Random(10));
        using var visitor = Visitor(tokens[2]);
        await visitor.CreateAsync(10, _name);
        using var first = await Client.Http.GetAsync("/api/v1/upload-tokens?limit=2", Ct);
        var page = await first.JsonAsync();
        using var second = await Other.Http.GetAsync($"/api/v1/upload-tokens?after={page.GetProperty("next").GetString()}", Ct);
        var rest = await second.JsonAsync();
        Assert.False(rest.TryGetProperty("next", out _));
        Assert.Equal(
            ["3", "2", "0"],
            page.GetProperty("upload_tokens")
                .EnumerateArray()
                .Concat(rest.GetProperty("upload_tokens").EnumerateArray())
                .Select(token => token.GetProperty("title").GetString())
        );
        Assert.DoesNotContain("vpu_", page.GetRawText() + rest.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"max_bytes":0}""")]
    [InlineData("""{"max_bytes":67108865}""")]
    [InlineData("""{"expires_in":59}""")]
    [InlineData("""{"expires_in":604801}""")]
    [InlineData("""{"title":" "}""")]
    [InlineData("""{"title":"a\u0000b"}""")]
    [InlineData("""{"visibility":"secret"}""")]
    public async Task A_token_out_of_bounds_is_refused(string body)
    {
        using StringContent content = new(body, new MediaTypeHeaderValue("application/json"));
        using var answer = await Client.Http.PostAsync("/api/v1/upload-tokens", content, Ct);
        await answer.ProblemAsync(400, "invalid-field");
    }

    [Fact]
    public async Task Without_a_body_a_token_has_the_defaults_and_ready_made_addresses()
    {
        using var answer = await Client.Http.PostAsync("/api/v1/upload-tokens", null, Ct);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        var body = await answer.JsonAsync();
        var origin = First.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);
        Assert.Equal(
            (64 << 20, $"{origin}/upload?token={body.GetProperty("token").GetString()}", $"{origin}/files"),
            (body.GetProperty("max_bytes").GetInt64(), body.GetProperty("upload_url").GetString(), body.GetProperty("tus_url").GetString())
        );
        Assert.InRange(
            body.GetProperty("expires_at").GetDateTimeOffset(),
            TimeProvider.System.GetUtcNow().AddMinutes(58),
            TimeProvider.System.GetUtcNow().AddMinutes(62)
        );
    }

    [Fact]
    public async Task Tokens_are_limited_and_their_bytes_do_not_count_as_requests()
    {
        var host = await Shared.HostAsync(("Uploads:MaxTokens", "2"), ("ratelimit:requestsPerSecond", "0.01"), ("ratelimit:burst", "4"));
        using var account = await host.AccountAsync(Ct);
        var token = await IssueAsync(by: account.Http);
        await IssueAsync(by: account.Http);
        using var third = await account.Http.PostAsync("/api/v1/upload-tokens", null, Ct);
        await third.ProblemAsync(429, "too-many-requests");
        using var visitor = Visitor(token, host);
        visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-For", "203.0.113.77"); // the other tests need their address's limit
        var path = await visitor.CreateAsync(10, _name);
        for (var i = 0; i < 10; i++)
        {
            using var patched = await visitor.PatchAsync(path, i, [0]);
            Assert.Equal(HttpStatusCode.NoContent, patched.StatusCode);
        }
    }

    /// <summary>A preflight never has the credential. It announces the header, or has the token in the address.</summary>
    [Theory]
    [InlineData("POST", "/files", "authorization,tus-resumable,upload-length", true)]
    [InlineData("PATCH", "/files/1", "Tus-Resumable, Authorization", true)]
    [InlineData("PATCH", "/files/1", "tus-resumable,x-api-key", false)]
    [InlineData("PUT", "/api/v1/uploads/1/parts/1", "authorization", true)]
    [InlineData("POST", "/upload", "authorization", true)]
    [InlineData("POST", "/upload?token=vpu_a", "", true)]
    [InlineData("POST", "/upload/1?token=vpu_a", "", false)]
    [InlineData("POST", "/upload", "", false)]
    [InlineData("POST", "/api/v1/upload-tokens", "authorization", false)]
    [InlineData("DELETE", "/api/v1/videos/1", "authorization", false)]
    public async Task Pages_of_any_origin_can_upload_with_a_credential_and_do_nothing_else(
        string method,
        string path,
        string headers,
        bool isAllowed
    )
    {
        using HttpRequestMessage preflight = new(HttpMethod.Options, path)
        {
            Headers = { { "Origin", "https://anywhere.example" }, { "Access-Control-Request-Method", method } },
        };
        if (headers.Length > 0)
        {
            preflight.Headers.Add("Access-Control-Request-Headers", headers);
        }

        using var answer = await First.Http.SendAsync(preflight, Ct);
        Assert.Equal(
            isAllowed,
            answer.IsSuccessStatusCode
                && answer.Header("Access-Control-Allow-Origin") == "*"
                && answer.Header("Access-Control-Allow-Methods")?.Split(", ").Contains(method) == true
        );
    }

    [Fact]
    public async Task A_page_of_any_origin_reads_the_answers_to_its_upload()
    {
        var token = await IssueAsync();
        using var visitor = Visitor(token);
        visitor.Http.DefaultRequestHeaders.Add("Origin", "https://anywhere.example");
        using var created = await visitor.TusAsync("POST", "/files", null, ("Upload-Length", "10"), _name);
        using var initiated = await visitor.InitiateAsync(new { filename = "a.mp4", total_size = 10 });
        using HttpRequestMessage form = new(HttpMethod.Post, $"/upload?token={token}")
        {
            Headers = { { "Origin", "https://anywhere.example" } },
            Content = new MultipartFormDataContent { { new ByteArrayContent(SessionClient.Random(10)), "file", "a.mp4" } },
        };
        using var sent = await First.Http.SendAsync(form, Ct);
        Assert.All((HttpResponseMessage[])[created, initiated, sent], answer =>
            Assert.Equal((HttpStatusCode.Created, "*"), (answer.StatusCode, answer.Header("Access-Control-Allow-Origin")))
        );
        Assert.Contains("Location", created.Header("Access-Control-Expose-Headers"), StringComparison.Ordinal);
    }

    private static Guid IdOf(string path) => Guid.Parse(path["/files/".Length..]);

    private static async Task<HttpResponseMessage> FormAsync(ApiHost host, string token, byte[] file)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent(file), "file", "a.mp4" } };
        return await host.Http.PostAsync($"/upload?token={token}", form, Ct);
    }

    /// <summary>Issues a token, by default for <see cref="TwoReplicaTests.Client"/>.</summary>
    private async Task<string> IssueAsync(object? request = null, HttpClient? by = null)
    {
        using var answer = await (by ?? Client.Http).PostAsJsonAsync("/api/v1/upload-tokens", request ?? new { }, Ct);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        return (await answer.JsonAsync()).GetProperty("token").GetString()!;
    }

    private SessionClient Visitor(string token, ApiHost? host = null) =>
        SessionClient.WithUploadToken((host ?? First).Http.BaseAddress!, token);

    /// <summary>The number of the account's videos, including unfinished uploads.</summary>
    private Task<long> VideosAsync() => Store.ScalarAsync<long>("select count(*) from videos where owner_id = $1", Client.UserId);
}
