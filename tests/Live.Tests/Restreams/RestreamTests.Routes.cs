using System.Net.Http.Json;
using System.Text;
using Lifecycle.Store.Database;
using Lifecycle.Store.Live;
using Live.Api.Restreaming;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;
using VideoPlatform.ServiceDefaults;

namespace Live.Tests.Restreams;

/// <summary>No ingest runs for these streams, so no address is connected to.</summary>
public sealed partial class RestreamTests
{
    private const string Url = "rtmp://localhost/live";

    [Fact]
    public async Task Of_concurrent_requests_five_succeed_and_only_the_owner_sees_or_changes_the_targets()
    {
        var (owner, other) = (await TargetOwner.OfStreamAsync(live), await TargetOwner.OfStreamAsync(live));
        var created = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => owner.SendAsync("POST", "", new { url = Url, key = "k" })));
        Assert.Equal([201, 201, 201, 201, 201, 409, 409, 409], created.Select(each => each.Status).Order());
        var id = $"{created.First(each => each.Status == 201).Json.GetProperty("id")}";

        var stranger = owner with { Token = other.Token };
        Answer[] refused =
        [
            await stranger.SendAsync("GET"),
            await stranger.SendAsync("POST", "", new { url = Url, key = "k" }),
            await stranger.SendAsync("DELETE", id),
            await other.SendAsync("PATCH", id, new { enabled = false }),
            await other.SendAsync("DELETE", id),
        ];
        Assert.All(refused, answer => Assert.Equal(404, answer.Status));
        Assert.Equal(["url is not expected."], (await owner.SendAsync("PATCH", id, new { url = Url })).Issues);
        Assert.Equal(
            $$"""{"id":"{{id}}","name":"localhost","url":"{{Url}}","enabled":false,"status":"disabled"}""",
            (await owner.SendAsync("PATCH", id, new { enabled = false })).Text
        );
        Assert.Equal(204, (await owner.SendAsync("DELETE", id)).Status);
        await owner.AddAsync(Url);
        Assert.Equal(
            ["restream.create", "restream.update", "restream.delete"],
            await live.Store.QueryAsync("select action from audit_log where resource_id = $1 order by id", row => row.GetString(0), id)
        );
    }

    [Theory]
    [InlineData("""{"url":"rtmp://127.0.0.1/live","key":"k"}""", "url contains an address that is not public")]
    [InlineData("""{"url":"rtmps://[::ffff:127.0.0.1]/live","key":"k"}""", "url contains an address that is not public")]
    [InlineData("""{"url":"http://localhost/live","key":"k"}""", "url must be like")]
    [InlineData("""{"url":"rtmp://me:secret@localhost/live","key":"k"}""", "url must be like")]
    [InlineData("""{"url":"rtmp://localhost","key":"k"}""", "url must be like")]
    [InlineData("""{"url":7,"key":"k"}""", "url must be a string")]
    [InlineData("""{"url":"rtmp://localhost/live","key":""}""", "key is required")]
    [InlineData("""{"url":"rtmp://localhost/live","key":"k","name":"\u0000"}""", "name must not contain control")]
    [InlineData("""{"url":"rtmp://localhost/live","key":"k","enabled":1}""", "enabled must be")]
    public async Task An_invalid_target_is_refused_with_the_reason(string body, string reason)
    {
        var answer = await (await TargetOwner.OfStreamAsync(live)).SendAsync("POST", "", body);
        Assert.Equal(400, answer.Status);
        Assert.StartsWith(reason, Assert.Single(answer.Issues), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_key_is_encrypted_follows_the_secret_and_is_given_only_to_an_ingest()
    {
        const string NewSecret = "the next secret for tests, as long as it has to be";
        var owner = await TargetOwner.OfStreamAsync(live);
        var id = Guid.Parse(await owner.AddAsync(Url, "their-key"));
        Assert.DoesNotContain("their-key", Encoding.Latin1.GetString(await StoredAsync()), StringComparison.Ordinal);
        Assert.StartsWith("Forbidden", await OrdersAsync(owner.Id, IngestCredential.MediaMtx), StringComparison.Ordinal);
        Assert.Contains("their-key", await OrdersAsync(owner.Id, IngestCredential.Restreams), StringComparison.Ordinal);

        await KeysOf($"{NewSecret}|{live.Host.Get<IOptions<AccountOptions>>().Value.Secret}").RenewAllAsync(Ct);
        Assert.Equal("their-key", KeysOf(NewSecret).Decrypt(id, await StoredAsync()));
        Assert.Equal("OK []", await OrdersAsync(owner.Id, IngestCredential.Restreams));
        await owner.UntilAsync($"{id}", "\"retrying\",\"error\":\"The key was encrypted under another");

        await live.Store.ExecuteAsync("update restream_targets set reported_at = now() - interval '31 s' where id = $1", id);
        await owner.UntilAsync($"{id}", "\"idle\"");

        Task<byte[]> StoredAsync() => live.Store.ScalarAsync<byte[]>("select encrypted_key from restream_targets where id = $1", id);
        RestreamKeys KeysOf(string secret) =>
            new(live.Host.Get<LifecycleDatabase>(), Options.Create(new AccountOptions { Secret = secret }));
    }

    private async Task<string> OrdersAsync(string streamId, IngestCredential credential)
    {
        using var body = JsonContent.Create(new { streamId, reports = Array.Empty<object>() });
        body.Headers.Add(IngestCredential.Header, credential.Of(LiveHost.PlaySecret));
        using var response = await live.Host.Http.PostAsync("/ingest/restreams", body, Ct);
        return $"{response.StatusCode} {await response.Content.ReadAsStringAsync(Ct)}";
    }
}
