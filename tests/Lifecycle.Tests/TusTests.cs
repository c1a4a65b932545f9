using System.Net;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Lifecycle.Tests;

/// <summary>The rules of tus 1.0, with requests written by hand.</summary>
public sealed class TusTests(SharedStore shared) : TwoReplicaTests(shared, ("Uploads:MaxBytes", $"{64 << 20}"))
{
    [Fact]
    public async Task OPTIONS_tells_anybody_what_there_is_and_browsers_that_they_may()
    {
        using HttpRequestMessage question = new(HttpMethod.Options, "/files");
        using var answer = await First.Http.SendAsync(question, Ct);
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        Assert.Equal(
            (
                "1.0.0",
                "1.0.0",
                $"{64 << 20}",
                "creation,creation-with-upload,creation-defer-length,expiration,checksum,termination,concatenation",
                "md5,sha1,sha256"
            ),
            (
                answer.Header("Tus-Resumable"),
                answer.Header("Tus-Version"),
                answer.Header("Tus-Max-Size"),
                answer.Header("Tus-Extension"),
                answer.Header("Tus-Checksum-Algorithm")
            )
        );
        using HttpRequestMessage preflight = new(HttpMethod.Options, "/files")
        {
            Headers =
            {
                { "Origin", "https://example.com" },
                { "Access-Control-Request-Method", "POST" },
                { "Access-Control-Request-Headers", "upload-length" },
            },
        };
        using var allowed = await First.Http.SendAsync(preflight, Ct);
        Assert.Equal((HttpStatusCode.NoContent, "*"), (allowed.StatusCode, allowed.Header("Access-Control-Allow-Origin")));
        Assert.Contains("POST", allowed.Header("Access-Control-Allow-Methods"), StringComparison.Ordinal);
        Assert.Equal("upload-length", allowed.Header("Access-Control-Allow-Headers"));
        Assert.Contains("Location", allowed.Header("Access-Control-Expose-Headers"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_version_is_412_and_names_ours_and_every_answer_names_its_version()
    {
        using var other = await Client.TusAsync("POST", "/files", null, ("Tus-Resumable", "0.2.2"), ("Upload-Length", "1"));
        await other.ProblemAsync(412, "unknown-tus-version");
        Assert.Equal(("1.0.0", "1.0.0"), (other.Header("Tus-Version"), other.Header("Tus-Resumable")));
        using var none = await Client.Http.PostAsync("/files", null, Ct);
        Assert.Equal(HttpStatusCode.PreconditionFailed, none.StatusCode);
        using var get = await Client.TusAsync("GET", "/files", null);
        await get.ProblemAsync(405, "method-not-allowed");
        Assert.Equal("OPTIONS, POST", string.Join(", ", get.Content.Headers.Allow));
        Assert.Equal("1.0.0", get.Header("Tus-Resumable"));
    }

    [Fact]
    public async Task Without_an_account_it_is_401_and_another_s_upload_is_404()
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "/files")
        {
            Headers =
            {
                { "Tus-Resumable", "1.0.0" },
                { "Upload-Length", "1" },
                { "Origin", "https://example.com" },
            },
        };
        using var nobody = await First.Http.SendAsync(request, Ct);
        await nobody.ProblemAsync(401, "unauthorized");
        Assert.Equal("*", nobody.Header("Access-Control-Allow-Origin"));
        var path = await Client.CreateAsync(10);
        using var stranger = await Second.AccountAsync(Ct);
        foreach (var method in (string[])["HEAD", "PATCH", "DELETE"])
        {
            using var refused = await stranger.TusAsync(method, path, null);
            Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        }

        using var unknown = await Client.TusAsync("HEAD", "/files/nothing", null);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
        var session = await Client.OpenAsync(10);
        using var ofParts = await Client.TusAsync("HEAD", $"/files/{session}", null); // it belongs to the other protocol
        Assert.Equal(HttpStatusCode.NotFound, ofParts.StatusCode);
        using var ofTus = await Client.GetAsync(Guid.Parse(path["/files/".Length..]));
        Assert.Equal(HttpStatusCode.NotFound, ofTus.StatusCode);
    }

    [Theory]
    [InlineData("Upload-Length", "", 400, "malformed-header")]
    [InlineData("Upload-Length", "-1", 400, "malformed-header")]
    [InlineData("Upload-Length", "ten", 400, "malformed-header")]
    [InlineData("Upload-Length", "0", 400, "empty-file")]
    [InlineData("Upload-Length", "67108865", 413, "too-large")]
    [InlineData("Upload-Defer-Length", "1", 400, "malformed-header")]
    [InlineData("Upload-Metadata", "filename", 201, "")]
    [InlineData("Upload-Metadata", "filename YQ==,is_confidential,name Yg==", 201, "")]
    [InlineData("Upload-Metadata", "filename not/base64!", 400, "malformed-header")]
    [InlineData("Upload-Metadata", "filename YQ==,filename YQ==", 400, "malformed-header")]
    [InlineData("Upload-Metadata", "filename YQ== YQ==", 400, "malformed-header")]
    [InlineData("Upload-Metadata", ",", 400, "malformed-header")]
    [InlineData("Upload-Concat", "both", 400, "malformed-header")]
    [InlineData("Upload-Concat", "final;", 400, "malformed-header")]
    [InlineData("Upload-Concat", "final;/elsewhere/1", 400, "malformed-header")]
    [InlineData("Upload-Concat", "final;/files/0197a000-0000-7000-8000-000000000000", 400, "malformed-header")]
    [InlineData("Upload-Checksum", "crc32 AAAA", 400, "malformed-header")]
    [InlineData("Upload-Checksum", "sha1 AAAA", 400, "malformed-header")]
    public async Task A_creation_s_headers_are_read_strictly(string name, string value, int status, string code)
    {
        using var answer = await Client.TusAsync("POST", "/files", null, ("Upload-Length", "10"), (name, value));
        if (status == 201)
        {
            Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
            return;
        }

        await answer.ProblemAsync(status, code);
        Assert.Empty(await VideosAsync());
    }

    [Fact]
    public async Task An_upload_goes_from_creation_over_pieces_of_any_size_and_both_replicas_to_a_video()
    {
        var file = SessionClient.Random((2 * Part) + 777);
        var metadata = $"filename {Convert.ToBase64String(Encoding.UTF8.GetBytes("Füchse.mp4"))},filetype dmlkZW8vbXA0";
        using var created = await Client.TusAsync(
            "POST",
            "/files",
            null,
            ("Upload-Length", $"{file.Length}"),
            ("Upload-Metadata", metadata)
        );
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        var path = created.Headers.Location!.OriginalString;
        Assert.StartsWith("/files/", path, StringComparison.Ordinal);
        Assert.True(DateTimeOffset.Parse(created.Header("Upload-Expires")!) > TimeProvider.System.GetUtcNow().AddHours(23));
        var video = Guid.Parse(created.Header("X-Video-Id")!);

        var offset = 0;
        foreach (var bytes in (int[])[1, 0, 1000, Part, 3, Part - 500, 776])
        {
            if (offset + bytes > file.Length)
            {
                break;
            }

            var client = offset % 2 == 0 ? Client : Other;
            using var patched = await client.PatchAsync(path, offset, file[offset..(offset + bytes)]);
            Assert.Equal(HttpStatusCode.NoContent, patched.StatusCode);
            offset += bytes;
            Assert.Equal(($"{offset}", "1.0.0"), (patched.Header("Upload-Offset"), patched.Header("Tus-Resumable")));
            using var head = await Other.TusAsync("HEAD", path, null);
            Assert.Equal(
                ($"{offset}", $"{file.Length}", metadata, "no-store"),
                (head.Header("Upload-Offset"), head.Header("Upload-Length"), head.Header("Upload-Metadata"), head.Header("Cache-Control"))
            );
            Assert.NotNull(head.Header("Upload-Expires"));
        }

        Assert.Equal(
            1,
            (await ObjectsAsync(video)).Count(key => key.StartsWith(ObjectKeys.Video(video) + "tail/", StringComparison.Ordinal))
        );
        using var last = await Other.PatchAsync(path, offset, file[offset..]);
        Assert.Equal(
            (HttpStatusCode.NoContent, $"{file.Length}", $"{video}"),
            (last.StatusCode, last.Header("Upload-Offset"), last.Header("X-Video-Id"))
        );
        Assert.Null(last.Header("Upload-Expires"));
        Assert.Equal(
            ("UPLOADED", "Füchse.mp4"),
            (
                await Store.QueryAsync(
                    "select state, file_name from videos where id = $1",
                    row => (row.GetString(0), row.GetString(1)),
                    video
                )
            ).Single()
        );
        await Store.SourceIsAsync(video, file);
        Assert.Equal([ObjectKeys.Source(video)], await ObjectsAsync(video));
        Assert.Equal(file.Length, await Client.OffsetAsync(path));
        using var again = await Client.PatchAsync(path, file.Length, []);
        Assert.Equal(HttpStatusCode.NoContent, again.StatusCode);
        using var terminated = await Client.TusAsync("DELETE", path, null);
        await terminated.ProblemAsync(409, "state-conflict");
    }

    [Fact]
    public async Task A_creation_may_bring_the_first_bytes_or_all_of_them()
    {
        var file = SessionClient.Random(2000);
        using var half = await CreateWithAsync(file.Length, file[..1000]);
        Assert.Equal((HttpStatusCode.Created, "1000"), (half.StatusCode, half.Header("Upload-Offset")));
        Assert.Equal(1000, await Other.OffsetAsync(half.Headers.Location!.OriginalString));
        using var whole = await CreateWithAsync(file.Length, file);
        Assert.Equal((HttpStatusCode.Created, "2000"), (whole.StatusCode, whole.Header("Upload-Offset")));
        await Store.SourceIsAsync(Guid.Parse(whole.Header("X-Video-Id")!), file);

        using ByteArrayContent body = new(file);
        body.Headers.ContentType = new("text/plain");
        using var refused = await Client.TusAsync("POST", "/files", body, ("Upload-Length", "2000"));
        await refused.ProblemAsync(415, "unsupported-media-type");
    }

    [Fact]
    public async Task A_PATCH_needs_its_type_and_the_offset_and_no_more_than_the_rest()
    {
        var path = await Client.CreateAsync(10);
        using StringContent text = new("abc");
        using var type = await Client.TusAsync("PATCH", path, text, ("Upload-Offset", "0"));
        await type.ProblemAsync(415, "unsupported-media-type");
        using var before = await Client.PatchAsync(path, 1, [1]);
        await before.ProblemAsync(409, "offset-conflict");
        foreach (var offset in (string[])["-1", "x", ""])
        {
            using ByteArrayContent body = new([1]);
            body.Headers.ContentType = new("application/offset+octet-stream");
            using var bad = await Client.TusAsync("PATCH", path, body, ("Upload-Offset", offset));
            await bad.ProblemAsync(400, "malformed-header");
        }

        using var much = await Client.PatchAsync(path, 0, new byte[11]);
        await much.ProblemAsync(413, "too-large");
        using var chunked = await Client.PatchAsync(path, 0, new byte[11], ("Transfer-Encoding", "chunked"));
        await chunked.ProblemAsync(413, "too-large");
        Assert.Equal(0, await Client.OffsetAsync(path));
    }

    [Theory]
    [InlineData("md5")]
    [InlineData("sha1")]
    [InlineData("sha256")]
    public async Task A_PATCH_that_is_not_what_its_checksum_says_is_460_and_nothing_of_it_counts(string algorithm)
    {
        var file = SessionClient.Random(Part + 1000);
        var path = await Client.CreateAsync(file.Length);
        using var first = await Client.PatchAsync(path, 0, file[..10], ("Upload-Checksum", Checksum(algorithm, file[..10])));
        Assert.Equal(HttpStatusCode.NoContent, first.StatusCode);
        var wrong = (byte[])[.. file[10..^1], (byte)(file[^1] + 1)];
        using var refused = await Client.PatchAsync(path, 10, wrong, ("Upload-Checksum", Checksum(algorithm, file[10..])));
        await refused.ProblemAsync(460, "checksum-mismatch");
        Assert.Equal(10, await Other.OffsetAsync(path));
        using var chunked = await Client.PatchAsync(
            path,
            10,
            wrong,
            ("Upload-Checksum", Checksum(algorithm, file[10..])),
            ("Transfer-Encoding", "chunked")
        );
        await chunked.ProblemAsync(460, "checksum-mismatch");
        using var right = await Other.PatchAsync(path, 10, file[10..], ("Upload-Checksum", Checksum(algorithm, file[10..])));
        Assert.Equal(HttpStatusCode.NoContent, right.StatusCode);
        await Store.SourceIsAsync(Guid.Parse(right.Header("X-Video-Id")!), file);

        using var creation = await CreateWithAsync(10, file[..10], ("Upload-Checksum", Checksum(algorithm, file[1..11])));
        await creation.ProblemAsync(460, "checksum-mismatch");
        Assert.Equal(0, await Client.OffsetAsync(creation.Headers.Location!.OriginalString));
    }

    [Fact]
    public async Task A_terminated_upload_is_unknown_and_nothing_of_it_is_left()
    {
        var path = await Client.CreateAsync(2 * Part);
        using var patched = await Client.PatchAsync(path, 0, SessionClient.Random(Part + 10));
        Assert.Equal(HttpStatusCode.NoContent, patched.StatusCode);
        var videos = await VideosAsync();
        using var terminated = await Other.TusAsync("DELETE", path, null);
        Assert.Equal(HttpStatusCode.NoContent, terminated.StatusCode);
        foreach (var method in (string[])["HEAD", "PATCH", "DELETE"])
        {
            using var refused = await Client.TusAsync(method, path, null);
            Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        }

        await Shared.NothingLeftAsync(videos);
    }

    [Fact]
    public async Task An_expired_upload_is_unknown_and_nothing_of_it_is_left()
    {
        var path = await Client.CreateAsync(2 * Part);
        using var patched = await Client.PatchAsync(path, 0, SessionClient.Random(Part + 10));
        var videos = await VideosAsync();
        await Store.ExecuteAsync(
            """
            with s as (update upload_sessions set expires_at = now() where owner_id = $1 returning video_id)
            update videos set upload_lease = now() from s where id = s.video_id
            """,
            Client.UserId
        );
        using var refused = await Client.TusAsync("HEAD", path, null);
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        await Shared.NothingLeftAsync(videos);
    }

    [Fact]
    public async Task The_method_may_stand_in_a_header()
    {
        var path = await Client.CreateAsync(10);
        using ByteArrayContent body = new(new byte[5]);
        body.Headers.ContentType = new("application/offset+octet-stream");
        using var patched = await Client.TusAsync("POST", path, body, ("X-HTTP-Method-Override", "PATCH"), ("Upload-Offset", "0"));
        Assert.Equal((HttpStatusCode.NoContent, "5"), (patched.StatusCode, patched.Header("Upload-Offset")));
        using var head = await Client.TusAsync("GET", path, null, ("X-HTTP-Method-Override", "HEAD"));
        Assert.Equal("5", head.Header("Upload-Offset"));
        using var terminated = await Client.TusAsync("POST", path, null, ("X-HTTP-Method-Override", "delete"));
        Assert.Equal(HttpStatusCode.NoContent, terminated.StatusCode);
    }

    /// <summary>S3 copies the parts of 8 MiB that lie within one piece. The server sends the others.</summary>
    [Theory]
    [InlineData(new[] { Part, 3 * Part, 10 })]
    [InlineData(new[] { 1000, Part + 1, 10 })]
    [InlineData(new[] { 1 })]
    public async Task A_final_upload_is_its_pieces_in_order_and_the_pieces_are_no_videos(int[] sizes)
    {
        List<(string Path, byte[] Bytes)> pieces = [];
        foreach (var size in sizes)
        {
            var path = await Client.CreateAsync(size, ("Upload-Concat", "partial"));
            pieces.Add((path, SessionClient.Random(size)));
        }

        using var early = await FinalAsync(Client, pieces.Select(piece => piece.Path));
        await early.ProblemAsync(409, "upload-incomplete");
        foreach (var (path, bytes) in pieces)
        {
            using var patched = await Other.PatchAsync(path, 0, bytes);
            Assert.Equal(HttpStatusCode.NoContent, patched.StatusCode);
            Assert.Null(patched.Header("X-Video-Id"));
            using var head = await Client.TusAsync("HEAD", path, null);
            Assert.Equal(("partial", $"{bytes.Length}"), (head.Header("Upload-Concat"), head.Header("Upload-Offset")));
        }

        var parts = await VideosAsync();
        Assert.Equal(
            sizes.Length,
            await Store.ScalarAsync<long>(
                "select count(*) from videos where owner_id = $1 and is_partial and state = 'UPLOADING'",
                Client.UserId
            )
        );
        var byName = pieces.Select((piece, i) => i == 0 ? new Uri(First.Http.BaseAddress!, piece.Path).ToString() : piece.Path).ToList();
        var answers = await Task.WhenAll(FinalAsync(Client, byName), FinalAsync(Other, byName));
        Assert.All(answers, answer => Assert.Equal(HttpStatusCode.Created, answer.StatusCode));
        var final = Assert.Single(answers.Select(answer => answer.Headers.Location!.OriginalString).Distinct());
        var video = Guid.Parse(answers[0].Header("X-Video-Id")!);
        await Store.SourceIsAsync(video, [.. pieces.SelectMany(piece => piece.Bytes)]);

        using var made = await Other.TusAsync("HEAD", final, null);
        Assert.Equal(
            ($"{sizes.Sum()}", $"{sizes.Sum()}", $"final;{string.Join(' ', byName)}"),
            (made.Header("Upload-Offset"), made.Header("Upload-Length"), made.Header("Upload-Concat"))
        );
        using var more = await Client.PatchAsync(final, sizes.Sum(), []);
        await more.ProblemAsync(403, "forbidden");
        using var repeated = await FinalAsync(Client, byName); // as after a lost response
        Assert.Equal(final, repeated.Headers.Location!.OriginalString);
        Assert.Equal(sizes[0], await Client.OffsetAsync(pieces[0].Path));
        if (sizes.Length > 1)
        {
            using var other = await FinalAsync(Client, byName[1..]);
            await other.ProblemAsync(409, "state-conflict");
        }

        Array.ForEach(answers, answer => answer.Dispose());
        await Shared.NothingLeftAsync(parts);
        Assert.Equal([video], await VideosAsync());
        Assert.Equal(
            1,
            await Store.ScalarAsync<long>(
                "select count(*) from jobs j join videos v on v.id = j.video_id where v.owner_id = $1",
                Client.UserId
            )
        );
        Assert.Equal([ObjectKeys.Source(video)], await ObjectsAsync(video));
    }

    [Fact]
    public async Task A_final_upload_is_made_of_one_s_own_partial_uploads()
    {
        using var stranger = await First.AccountAsync(Ct);
        var foreign = await stranger.CreateAsync(1, ("Upload-Concat", "partial"));
        var whole = await Client.CreateAsync(1);
        foreach (var path in (string[])[foreign, whole, $"/files/{Guid.NewGuid()}"])
        {
            using var refused = await FinalAsync(Client, [path]);
            await refused.ProblemAsync(404, "unknown-upload");
        }
    }

    [Theory]
    [InlineData(1, 2, 400)]
    [InlineData(200, 1, 404)]
    [InlineData(201, 1, 400)]
    public async Task A_final_upload_names_each_piece_once_and_at_most_200(int pieces, int times, int status)
    {
        List<string> paths = [.. Enumerable.Range(0, pieces).Select(_ => $"/files/{Guid.NewGuid()}")];
        using var refused = await FinalAsync(Client, Enumerable.Repeat(paths, times).SelectMany(path => path));
        await refused.ProblemAsync(status, status == 400 ? "malformed-header" : "unknown-upload");
    }

    private static string Checksum(string algorithm, byte[] bytes) =>
        $"{algorithm} "
        + $"{Convert.ToBase64String(CryptographicOperations.HashData(new HashAlgorithmName(algorithm.ToUpperInvariant()), bytes))}";

    private static Task<HttpResponseMessage> FinalAsync(SessionClient client, IEnumerable<string> paths) =>
        client.TusAsync("POST", "/files", null, ("Upload-Concat", $"final;{string.Join(' ', paths)}"));

    private Task<HttpResponseMessage> CreateWithAsync(long length, byte[] bytes, params (string Name, string Value)[] headers)
    {
        ByteArrayContent body = new(bytes);
        body.Headers.ContentType = new("application/offset+octet-stream");
        return Client.TusAsync("POST", "/files", body, [("Upload-Length", $"{length}"), .. headers]);
    }

    private async Task<List<string>> ObjectsAsync(Guid video) =>
        await Store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(video), Ct).Select(entry => entry.Key).ToListAsync(Ct);

    /// <summary>The account's videos, including partial and unfinished uploads.</summary>
    private Task<List<Guid>> VideosAsync() =>
        Store.QueryAsync("select id from videos where owner_id = $1", row => row.GetGuid(0), Client.UserId);
}
