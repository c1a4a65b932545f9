using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using Testing.Media;

namespace Lifecycle.Tests;

/// <summary><c>POST /api/v1/videos/upload</c>, which is <c>POST /upload</c> for accounts.</summary>
public sealed class VideoUploadTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Path = "/api/v1/videos/upload";

    [Fact]
    public async Task The_answer_is_the_video_as_far_as_it_is_known()
    {
        var host = await shared.HostAsync();
        var (_, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using var answer = await client.PostAsync(Path, Form("video", "my film.mp4"), Ct);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        var video = await answer.JsonAsync();
        Assert.Equal(
            ("my film.mp4", 4, "pending"),
            (video.GetProperty("filename").GetString(), video.GetProperty("size").GetInt32(), video.GetProperty("status").GetString())
        );
        Assert.All((string[])["duration", "width", "height", "codec", "bitrate"], unknown =>
            Assert.False(video.TryGetProperty(unknown, out _))
        );
        using var listed = await client.GetAsync($"/api/v1/videos/{video.GetProperty("id").GetGuid()}", Ct);
        Assert.Equal(HttpStatusCode.OK, listed.StatusCode);
    }

    /// <summary>Only parts of a long file are read. Its index can be at the end, in the middle or missing.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp4", "-qp 12")]
    [InlineData("mp4", "-qp 12 -movflags +faststart")]
    [InlineData("mkv", "-qp 12")]
    [InlineData("ts", "-qp 12")]
    [InlineData("mov", "-crf 40")]
    public async Task The_answer_has_what_the_file_says_of_itself(string extension, string encode)
    {
        var path = await Sources.ClipAsync(
            $"look{encode.Length}",
            extension,
            Sources.Picture("25", 2, ",noise=alls=60:allf=t", "640x360"),
            "",
            $"-c:v libx264 -preset ultrafast -pix_fmt yuv420p {encode}"
        );
        Assert.True(
            encode.Contains("crf", StringComparison.Ordinal) || new FileInfo(path).Length > 13 << 20,
            $"{new FileInfo(path).Length} bytes are fetched whole."
        );
        var host = await shared.HostAsync();
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using MultipartFormDataContent form = new() { { new StreamContent(File.OpenRead(path)), "video", $"film.{extension}" } };
        using var answer = await client.PostAsync(Path, form, Ct);
        var video = await answer.JsonAsync();
        Assert.Equal(
            (640, 360, "h264"),
            (video.GetProperty("width").GetInt32(), video.GetProperty("height").GetInt32(), video.GetProperty("codec").GetString())
        );
        Assert.Equal(2, video.GetProperty("duration").GetDouble(), 0.1);
        Assert.Equal(
            new FileInfo(path).Length * 8 / video.GetProperty("duration").GetDouble(),
            video.GetProperty("bitrate").GetInt64(),
            1.0
        );
    }

    /// <summary>The content decides, not the file's name.</summary>
    [Theory]
    [InlineData("%PDF-1.7\n\0\u0001", "a PDF document")]
    [InlineData("PK\u0003\u0004\0", "a ZIP archive")]
    [InlineData("Dear diary, today I renamed this.", "a text file")]
    public async Task What_is_no_video_is_415_also_in_the_first_part_of_a_resumable_upload(string content, string what)
    {
        var host = await shared.HostAsync();
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using var whole = await client.PostAsync(Path, Form("video", "film.mp4", content), Ct);
        await whole.ProblemAsync(415, "not-media");
        Assert.Equal($"The file is {what}.", (await whole.JsonAsync()).GetProperty("detail").GetString());
        using var opened = await client.PostAsJsonAsync(
            "/api/v1/uploads/initiate",
            new { filename = "film.mp4", total_size = content.Length },
            Ct
        );
        using var part = await client.PutAsync(
            $"/api/v1/uploads/{(await opened.JsonAsync()).GetProperty("id").GetGuid()}/parts/1",
            new StringContent(content),
            Ct
        );
        await part.ProblemAsync(415, "not-media");
        using var listed = await client.GetAsync("/api/v1/videos", Ct);
        Assert.Equal(0, (await listed.JsonAsync()).GetProperty("videos").GetArrayLength());
    }

    [Fact]
    public async Task An_account_the_field_and_the_digest_are_asked_for()
    {
        var host = await shared.HostAsync();
        using var stranger = await host.Http.PostAsync(Path, Form("video"), Ct);
        await stranger.ProblemAsync(401, "unauthorized");
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using var wrongField = await client.PostAsync(Path, Form("file"), Ct);
        await wrongField.ProblemAsync(400, "no-video");
        foreach (var (content, status) in ((string, int)[])[("\0ilm", 201), ("else", 400)])
        {
            using HttpRequestMessage request = new(HttpMethod.Post, Path) { Content = Form("video") };
            request.Content.Headers.TryAddWithoutValidation(
                "Content-Digest",
                $"sha-256=:{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(content)))}:"
            );
            using var answer = await client.SendAsync(request, Ct);
            Assert.Equal(status, (int)answer.StatusCode);
        }
    }

    [Theory]
    [InlineData("Idempotency-Key", "a key", false)]
    [InlineData("Content-Digest", "sha-256=:ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=:", true)]
    [InlineData("Content-Language", "en", false)]
    public async Task The_digest_is_left_to_a_worker_unless_the_client_sent_it(string header, string value, bool isComputed)
    {
        var host = await shared.HostAsync();
        using var form = Form("file", content: "abc");
        form.Headers.Add(header, value);
        using var answer = await host.Http.PostAsync("/upload", form, Ct);
        var video = (await answer.JsonAsync()).GetProperty("videoId").GetGuid();
        Assert.Equal(
            isComputed ? SHA256.HashData("abc"u8) : [],
            await shared.Store.ScalarAsync<byte[]>("select coalesce(source_sha256, '') from videos where id = $1", video)
        );
    }

    [Theory]
    [InlineData("source_sha256 = null")] // no worker has read the source
    [InlineData("source_sha256 = sha256('abc'), source_xxh128 = null")] // an older version has received it
    public async Task A_repeated_key_accepts_only_the_same_bytes_also_after_the_video_was_deleted(string hashes)
    {
        var host = await shared.HostAsync();
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        client.DefaultRequestHeaders.Add("Idempotency-Key", "the same");
        var video = await SendAsync();
        await shared.Store.ScalarAsync<int>($"update videos set {hashes} where id = $1 returning 1", video);
        await RepeatAsync();
        using var deleted = await client.DeleteAsync($"/api/v1/videos/{video}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        await RepeatAsync();

        async Task RepeatAsync()
        {
            Assert.Equal(video, await SendAsync());
            using var other = await client.PostAsync("/upload", Form("file", content: "abd"), Ct);
            await other.ProblemAsync(422, "idempotency-reused");
        }

        async Task<Guid> SendAsync()
        {
            using var answer = await client.PostAsync("/upload", Form("file", content: "abc"), Ct);
            Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
            return (await answer.JsonAsync()).GetProperty("videoId").GetGuid();
        }
    }

    /// <summary>The default outside Development.</summary>
    [Fact]
    public async Task Where_uploads_are_not_open_a_file_without_an_account_is_401_and_one_of_an_account_s_is_taken()
    {
        var host = await shared.HostAsync(("Access:OpenUpload", ""), ("environment", "Production"));
        using var stranger = await host.Http.PostAsync("/upload", Form("file"), Ct);
        await stranger.ProblemAsync(401, "unauthorized");
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using var taken = await client.PostAsync("/upload", Form("file"), Ct);
        Assert.Equal(HttpStatusCode.Created, taken.StatusCode);
    }

    [Fact]
    public async Task A_key_of_this_route_is_not_one_of_the_other()
    {
        var host = await shared.HostAsync();
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        client.DefaultRequestHeaders.Add("Idempotency-Key", "the same");
        using var here = await client.PostAsync(Path, Form("video"), Ct);
        using var there = await client.PostAsync("/upload", Form("file"), Ct);
        Assert.Equal((201, 201), ((int)here.StatusCode, (int)there.StatusCode));
        Assert.NotEqual((await here.JsonAsync()).GetProperty("id").GetGuid(), (await there.JsonAsync()).GetProperty("videoId").GetGuid());
        using var other = await client.PostAsync(Path, Form("video", content: "\0another"), Ct);
        await other.ProblemAsync(422, "idempotency-reused");
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_store_that_is_away_is_503_here_and_500_at_the_old_route()
    {
        await using TcpProxy proxy = new(shared.Store.Storage.Host, shared.Store.Storage.Port);
        await using var host = await ApiHost.StartAsync(shared.Store, shared.Store.StorageAt(proxy.Port));
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        proxy.Cut();
        using var here = await client.PostAsync(Path, Form("video"), Ct);
        await here.ProblemAsync(503, "unavailable");
        Assert.True(here.Headers.RetryAfter!.Delta > TimeSpan.Zero);
        using var there = await client.PostAsync("/upload", Form("file"), Ct);
        await there.ProblemAsync(500, "storage-failure");
    }

    private static MultipartFormDataContent Form(string field, string name = "a.mp4", string content = "\0ilm") =>
        new() { { new ByteArrayContent(Encoding.UTF8.GetBytes(content)), field, name } };
}
