using System.Text.Json;
using Lifecycle.Store.Objects;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Imports;

public sealed partial class ImportTests(ImportHost shared, Servers servers) : IClassFixture<ImportHost>, IAsyncLifetime
{
    private const int PartBytes = 8 << 20;
    private const string Tagged = "ETag: \"one\"";

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(60);
    private static readonly byte[] _small = FileOf(20_000, 1);
    private static readonly byte[] _large = FileOf(PartBytes + 1000, 2);

    private TestAccount _owner = null!;

    public async ValueTask InitializeAsync() => _owner = await TestAccount.RegisterAsync(shared.Host, Ct);

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_file_behind_redirects_becomes_a_video_and_the_credentials_stay_with_their_origin()
    {
        await using FileServer other = new(async request =>
        {
            await request.SendAsync("103 Early Hints|Link: </a>");
            await request.SendRestAsync("Content-Disposition: attachment; filename*=UTF-8''..%2FVorlesung%20%C3%BC.mp4", _small);
        });
        await using FileServer first = new(request =>
            request.SendAsync($"302 Found|Set-Cookie: a=hush|Location: {(request.Number == 1 ? "/next" : other.Url())}")
        );

        var import = await EndedAsync(await BeginAsync(first.Url("/get?signature=hush", "me:hush%21@127.0.0.1")), "completed");

        await shared.Store.SourceIsAsync(import.GetProperty("video_id").GetGuid(), _small);
        var video = await _owner.GetAsync($"/api/v1/videos/{import.Field("video_id")}", Ct);
        Assert.Equal(
            ("pending", "Vorlesung ü.mp4", "private"),
            (video.Field("status"), video.Field("filename"), video.Field("visibility"))
        );
        Assert.Equal(["Basic bWU6aHVzaCE=", "Basic bWU6aHVzaCE="], first.Requests.Select(request => request.Header("Authorization")));
        Assert.Null(Assert.Single(other.Requests).Header("Authorization"));
        var rows = await shared.Store.QueryAsync("select i::text from imports i union all select a::text from audit_log a", row =>
            row.GetString(0)
        );
        Assert.DoesNotContain(
            "hush",
            string.Join('\n', [$"{import}", .. rows, .. shared.Log.All, .. other.Requests.Single().Lines]),
            StringComparison.Ordinal
        );
        Assert.True(await shared.Store.ScalarAsync<bool>("select url is null from imports where owner_id = $1", _owner.Id));
        await _owner.Http.ExpectAsync($"DELETE imports/{import.Field("id")}", null, "409 state-conflict");
    }

    [Fact]
    public async Task A_host_that_is_not_allowed_gets_no_connection_not_even_by_a_redirect()
    {
        await using FileServer refused = new(request => request.SendRestAsync(Tagged, _small));
        await using FileServer allowed = new(request => request.SendAsync($"307 Moved|Location: {refused.Url(host: "localhost")}"));

        await FailsAsync(refused.Url(host: "localhost"), "not public");
        await FailsAsync(allowed.Url(), "not public");
        foreach (var url in (string[])[refused.Url(host: "[::ffff:127.0.0.1]"), refused.Url().Replace("http", "ftp"), "talk.mp4"])
        {
            await _owner.Http.ExpectAsync("POST imports", new { url }, "400 invalid-field");
        }

        Assert.Empty(refused.Requests);
    }

    [Theory]
    [InlineData("404 Not Found", 0, 1, "status 404")]
    [InlineData("503 Later", 0, 6, "status 503")]
    [InlineData("302 Found|Location: /again", 0, 6, "more than 5 times")]
    [InlineData("302 Found|Location: data:,video", 0, 1, "not http")]
    [InlineData("302 Found", 0, 1, "not http")]
    [InlineData("200 OK|Content-Length: 0", 0, 1, "empty")]
    [InlineData("200 OK|Content-Encoding: gzip", 100, 1, "compressed")]
    [InlineData("200 OK|Content-Length: 30000", 20_000, 6, "before the end")]
    [InlineData("200 OK|Content-Length: 100", 200, 1, "more than the 100 bytes")]
    [InlineData("200 OK|Content-Length: 100000", 200_000, 1, "more than the 100,000 bytes")]
    [InlineData("200 OK|Content-Length: 9223372036854775807", 100, 1, "at most")]
    [InlineData("200 OK", ImportHost.MaxBytes + 1, 1, "at most")]
    public async Task A_bad_response_ends_the_import_with_its_reason(string head, int bytes, int requests, string reason)
    {
        await using FileServer server = new(request => request.SendAsync(head, FileOf(bytes, 3)));
        await FailsAsync(server.Url(), reason);
        Assert.Equal(requests, server.Requests.Count);
    }

    [Fact]
    public async Task A_web_page_is_refused_and_webhooks_hear_of_it()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await _owner.HookAsync(receiver.Url(), Ct, "import_failed");
        await using FileServer server = new(request => request.SendAsync("200 OK", "<!doctype html><html>Sign in</html>"u8.ToArray()));

        await FailsAsync(server.Url(), "the video file itself");

        var delivery = Assert.Single(await receiver.WaitAsync(1));
        Assert.Equal(
            ("import.failed", "talk.mp4"),
            (delivery.Event, JsonElement.Parse(delivery.Text).GetProperty("data").Field("filename"))
        );
    }

    [Fact]
    public async Task A_repeated_request_makes_one_video_and_quotas_apply()
    {
        await using FileServer server = new(request =>
            request.SendAsync(request.Number == 2 ? "200 OK|Content-Length: 20000" : "200 OK", _small)
        );
        _owner.Http.DefaultRequestHeaders.Add("Idempotency-Key", "once");
        var id = Assert.Single((await Task.WhenAll(BeginAsync(server.Url()), BeginAsync(server.Url()))).Distinct());
        await EndedAsync(id, "completed");
        Assert.Equal(id, await BeginAsync(server.Url()));
        await _owner.Http.ExpectAsync("POST imports", new { url = server.Url("/other") }, "422 idempotency-reused");
        Assert.Single(server.Requests);
        _owner.Http.DefaultRequestHeaders.Remove("Idempotency-Key");

        await shared.Store.ExecuteAsync("insert into storage_quotas values ($1, 30000)", _owner.Id);
        await FailsAsync(server.Url(), "its quota is 30,000"); // declared
        await FailsAsync(server.Url(), "its quota is 30,000"); // counted
        await shared.Store.ExecuteAsync("update users set daily_quota = 1 where id = $1", _owner.Id);
        await _owner.Http.ExpectAsync("POST imports", new { url = server.Url() }, "429 quota-exceeded");
    }

    [Fact]
    public async Task Imports_that_were_queued_together_stop_at_the_daily_bytes()
    {
        TaskCompletionSource queued = new();
        await using FileServer server = new(async request =>
        {
            await queued.Task.WaitAsync(request.Stop);
            await request.SendAsync("200 OK", FileOf(100_000, 5));
        });
        var (first, second) = (await BeginAsync(server.Url()), await BeginAsync(server.Url()));
        queued.SetResult();

        await EndedAsync(first, "completed");
        Assert.Equal("The daily quota of 100000 bytes is used up.", (await EndedAsync(second, "failed")).Field("reason"));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_running_import_shows_its_progress_and_a_cancellation_or_suspension_leaves_nothing()
    {
        await using FileServer server = new(SendSomeAndHangAsync);
        var (running, waiting) = (await BeginAsync(server.Url()), await BeginAsync(server.Url()));
        await _owner.Http.ExpectAsync("POST imports", new { url = server.Url() }, "429 too-many-requests");
        Assert.Equal("50000", (await UntilAsync(running, import => import.Field("received_bytes") == "20000")).Field("total_size"));
        var listed = (await _owner.GetAsync("/api/v1/imports", Ct)).GetProperty("imports").EnumerateArray();
        Assert.Equal(["queued", "fetching"], listed.Select(import => import.Field("status"))); // half of the places are for others
        await (await TestAccount.RegisterAsync(shared.Host, Ct)).Http.ExpectAsync($"DELETE imports/{running}", null, "404 unknown-import");

        await _owner.Http.ExpectAsync($"DELETE imports/{running}", null, "204");
        await _owner.Http.ExpectAsync($"DELETE imports/{running}", null, "204");
        await EndedAsync(running, "cancelled");
        await UntilAsync(waiting, import => import.Field("received_bytes") == "20000");
        await shared.Store.ExecuteAsync("update users set disabled_at = now() where id = $1", _owner.Id);

        await Poll.UntilAsync(
            () => shared.Store.ScalarAsync<bool>("select count(*) = 0 from videos where owner_id = $1", _owner.Id),
            _within,
            "cleanup"
        );
        foreach (
            var video in await shared.Store.QueryAsync("select video_id from imports where owner_id = $1", row => row.GetGuid(0), _owner.Id)
        )
        {
            Assert.Empty(await shared.Store.Get<ObjectStore>().ListUploadsAsync($"videos/{video}/", Ct));
        }

        Assert.Equal(2, server.Requests.Count);
    }

    private static byte[] FileOf(int length, int seed)
    {
        var bytes = new byte[length];
        new Random(seed).NextBytes(bytes.AsSpan(Math.Min(length, 16)));
        return bytes;
    }

    private async Task<string> BeginAsync(string url) =>
        (await _owner.Http.ExpectAsync("POST imports", new { url, visibility = "private" }, "202")).Field("id");

    private Task<JsonElement> UntilAsync(string id, Func<JsonElement, bool> accept) =>
        Poll.UntilAsync(() => _owner.GetAsync($"/api/v1/imports/{id}", Ct), accept, _within, "the import");

    private async Task<JsonElement> EndedAsync(string id, string status)
    {
        var import = await UntilAsync(id, each => each.Field("status") is not ("queued" or "fetching"));
        Assert.True(import.Field("status") == status, $"{import}");
        return import;
    }

    private async Task FailsAsync(string url, string reason) =>
        Assert.Contains(reason, (await EndedAsync(await BeginAsync(url), "failed")).Field("reason"), StringComparison.Ordinal);
}
