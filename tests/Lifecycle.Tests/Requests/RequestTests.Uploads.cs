using System.Net.Http.Json;
using System.Text;

namespace Lifecycle.Tests.Requests;

/// <summary>The fields of each way to upload.</summary>
public sealed partial class RequestTests
{
    private static readonly byte[] _file = [.. "\0no video"u8];

    public static TheoryData<string> TokenWays => ["form", "parts", "tus"];

    [Theory]
    [MemberData(nameof(TokenWays))]
    [InlineData("transcoding")]
    [InlineData("concatenation")]
    public async Task Every_way_to_upload_describes_the_video(string way)
    {
        var (id, ignored) = await UploadAsync(
            _owner.Http,
            way,
            "Title=Dr. Who",
            "description=Été",
            "tags=Sea, sun",
            "colour=red",
            "visibility=PRIVATE"
        );
        Assert.Equal(("""Dr. Who Été ["sea","sun"] private""", "colour"), (await FieldsAsync(id), ignored));
        Assert.Equal(["Dr. Who"], await TitlesAsync("q=ete&tag=sun&visibility=private"));

        using var refused = await BeginAsync(_owner.Http, way, "visibility=hidden");
        await refused.ProblemAsync(400, "invalid-field");
    }

    [Theory]
    [MemberData(nameof(TokenWays))]
    public async Task The_holder_of_an_upload_token_can_fill_in_and_narrow_but_not_widen(string way)
    {
        Assert.Equal(
            ("""T D ["t"] private""", "title, description, tags, visibility"),
            await WithAsync(
                new
                {
                    title = "T",
                    description = "D",
                    tags = "t",
                    visibility = "private",
                },
                "unlisted"
            )
        );
        Assert.Equal(("""a b ["c"] unlisted""", "visibility"), await WithAsync(new { }, "public"));
        Assert.Equal(("""a b ["c"] private""", null), await WithAsync(new { visibility = "public" }, "private"));

        async Task<(string, string?)> WithAsync(object token, string visibility)
        {
            using var holder = _host.Client(Pick(await _owner.Http.PostForJsonAsync("/api/v1/upload-tokens", token), "token"));
            var (id, ignored) = await UploadAsync(holder, way, "title=a", "description=b", "tags=c", $"visibility={visibility}");
            return (await FieldsAsync(id), ignored);
        }
    }

    [Theory]
    [InlineData("tus", "name=Dr. Who", "Dr. Who []", null)]
    [InlineData("tus", "name=AC/DC 2.0", "AC/DC 2.0 []", null)]
    [InlineData("tus", "fileName=St. Anne's.MOV|filetype=video/quicktime", "St. Anne's []", null)]
    [InlineData("tus", "filename=a.mp4|name=Edited.mp4", "Edited []", null)]
    [InlineData("form", """title=|tags[]=a|tags[]=b|tags=["c,d"]""", """a ["a","b","c,d"]""", null)]
    [InlineData("form", "title=one|TITLE=two|description=\u0002", "one []", "TITLE, description")]
    [InlineData("v-stack", "title=Mr. X|tags=a", """Mr. X ["a"]""", null)]
    public async Task Titles_and_tags_arrive_whole(string way, string fields, string stored, string? named)
    {
        var (id, ignored) = await UploadAsync(_owner.Http, way, fields.Split('|'));
        Assert.Equal((stored, named), (await FieldsAsync(id, "title tags"), ignored));
    }

    [Theory]
    [InlineData("v-stack", true, "title=a|visibility=private", "storage nodes")]
    [InlineData("form", false, "visibility=private|title=a", "only with an account")]
    [InlineData("form", true, "visibility=public|Visibility=private", "twice")]
    public async Task A_video_that_cannot_be_private_is_not_stored(string way, bool hasAccount, string fields, string reason)
    {
        const string Count = "select count(*) from video_order";
        var before = await _store.ScalarAsync<long>(Count);
        using var response = await BeginAsync(hasAccount ? _owner.Http : _host.Http, way, fields.Split('|'));
        Assert.Contains(reason, Pick(await response.ProblemAsync(400, "invalid-field"), "detail"), StringComparison.Ordinal);
        Assert.Equal(before, await _store.ScalarAsync<long>(Count));
    }

    [Fact]
    public async Task A_key_does_not_repeat_a_session_with_other_fields()
    {
        _owner.Http.DefaultRequestHeaders.Add("Idempotency-Key", "one");
        using var first = await BeginAsync(_owner.Http, "parts", "tags=a");
        using var same = await BeginAsync(_owner.Http, "parts", "tags=a");
        using var other = await BeginAsync(_owner.Http, "parts", "tags=a", "visibility=private");
        Assert.Equal(first.Headers.Location, same.Headers.Location);
        await other.ProblemAsync(422, "idempotency-reused");
    }

    [Theory]
    [InlineData("POST", "/upload", 400, "no-file")]
    [InlineData("PUT", "/upload", 405, "method-not-allowed")]
    public async Task The_uploader_s_errors_have_a_detail(string method, string path, int status, string code)
    {
        using var response = await _host.Http.SendAsync(new HttpMethod(method), path);
        Assert.NotEmpty(Pick(await response.ProblemAsync(status, code), "detail"));
    }

    private static async Task<(string Id, string? Ignored)> UploadAsync(HttpClient client, string way, params string[] fields)
    {
        using var response = await BeginAsync(client, way, fields);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Ct));
        if (client.DefaultRequestHeaders.Authorization is not null) // such requests are open to pages of any origin
        {
            Assert.Contains(Ignored, response.Header("Access-Control-Expose-Headers"), StringComparison.Ordinal);
        }

        if (way == "parts")
        {
            using var part = await client.PutAsync($"{response.Headers.Location}/parts/1", new ByteArrayContent(_file), Ct);
            return (Pick(await client.PostForJsonAsync($"{response.Headers.Location}/complete", null), "id"), response.Header(Ignored));
        }

        return (
            response.Header("X-Video-Id") ?? $"{(await response.JsonAsync()).EnumerateObject().First().Value}",
            response.Header(Ignored)
        );
    }

    /// <param name="fields">As name=value. In a form, the last one follows the file.</param>
    private static async Task<HttpResponseMessage> BeginAsync(HttpClient client, string way, params string[] fields)
    {
        var pairs = fields.Select(field => field.Split('=', 2)).Select(pair => (Name: pair[0], Value: pair[1])).ToList();
        var metadata = (
            "Upload-Metadata",
            string.Join(',', pairs.Select(pair => $"{pair.Name} {Convert.ToBase64String(Encoding.UTF8.GetBytes(pair.Value))}"))
        );
        if (way == "parts")
        {
            pairs.AddRange([("fileName", "a.mp4"), ("totalSize", $"{_file.Length}")]);
            return await client.PostAsJsonAsync("/api/v1/uploads/initiate", pairs.ToDictionary(), Ct);
        }

        if (way == "tus")
        {
            return await TusAsync(client, metadata);
        }

        if (way == "concatenation")
        {
            using var piece = await TusAsync(client, ("Upload-Concat", "partial"));
            return await client.SendAsync(
                HttpMethod.Post,
                "/files",
                ("Tus-Resumable", "1.0.0"),
                ("Upload-Concat", $"final;{piece.Headers.Location}"),
                metadata
            );
        }

        using MultipartFormDataContent form = [];
        pairs[..^1].ForEach(pair => form.Add(new StringContent(pair.Value), pair.Name));
        form.Add(new ByteArrayContent(_file), way == "form" ? "file" : "video", "a.mp4");
        form.Add(new StringContent(pairs[^1].Value), pairs[^1].Name);
        return await client.PostAsync(way == "transcoding" ? "/api/v1/videos/upload" : "/upload", form, Ct);
    }

    private static async Task<HttpResponseMessage> TusAsync(HttpClient client, (string Name, string Value) header)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "/files")
        {
            Headers =
            {
                { "Tus-Resumable", "1.0.0" },
                { "Upload-Length", $"{_file.Length}" },
                { header.Name, header.Value },
            },
            Content = new ByteArrayContent(_file) { Headers = { ContentType = new("application/offset+octet-stream") } },
        };
        return await client.SendAsync(request, Ct);
    }
}
