using VideoPlatform.Management.Audit;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task Each_change_has_one_entry_and_a_refused_one_has_none()
    {
        await _store.ExecuteAsync("delete from audit_log");
        var video = At(await UploadAsync(_owner, 100, 201), "videoId");
        await SendAsync(_owner, "POST videos/batch", 200, new { ids = new[] { video }, set = new { visibility = "public" } });
        var job = At(await SendAsync(_owner, $"POST videos/{video}/transcode", 201, new { }), "id");
        await SendAsync(_owner, $"DELETE jobs/{job}", 409);
        await SendAsync(_owner, $"POST jobs/{job}/cancel");
        await SendAsync(_owner, $"DELETE jobs/{job}", 204);
        var webhook = await _owner.HookAsync($"{_host.Http.BaseAddress}", Ct, "job_failed");
        await SendAsync(_owner, $"PATCH webhooks/{webhook}", 200, new { is_active = false });
        await SendAsync(_owner, $"DELETE webhooks/{webhook}", 204);
        foreach (var (path, body) in ((string, object)[])[("signing-keys", new { name = "shop" }), ("upload-tokens", new { })])
        {
            await SendAsync(_owner, $"DELETE {path}/{At(await SendAsync(_owner, $"POST {path}", 201, body), "id")}", 204);
        }

        await SendAsync(_owner, $"DELETE videos/{video}", 204);
        await SendAsync(_owner, $"POST videos/{video}/restore");
        await SendAsync(_admin, $"POST videos/{video}/takedown", 204, _spam);
        await SendAsync(_owner, $"POST videos/{video}/restore", 403);

        Assert.Equal(
            "video.upload video.update job.create job.update job.delete webhook.create webhook.update webhook.delete signing_key.create "
                + "signing_key.revoke upload_token.create upload_token.revoke video.delete video.restore",
            await ActionsAsync($"actor={_owner.Id}")
        );
        var last = await SendAsync(_admin, $"GET audit?resource={video}&limit=1");
        string[] fields = ["actor_email", "address", "action", "details.reason"];
        Assert.Equal([ApiHost.AdminEmail, "127.0.0.1", "video.take_down", "Spam."], fields.Select(field => At(last, $"entries.0.{field}")));
        Assert.Equal("video.delete video.restore", await ActionsAsync($"action=video&limit=2&after={At(last, "next")}"));
        await SendAsync(_admin, "GET audit?since=yesterday", 400);

        await _store.ExecuteAsync("update audit_log set at = '2020-01-01 12:00Z' where action = 'job.create'");
        Assert.Equal("job.create", await ActionsAsync("since=2020-01-01&until=2020-01-02"));
        await _host.Get<AuditLog>().DeleteExpiredAsync(Ct);
        Assert.Equal("job.update job.delete", await ActionsAsync("action=job"));

        async Task<string> ActionsAsync(string query) =>
            string.Join(
                ' ',
                (await SendAsync(_admin, $"GET audit?{query}"))
                    .GetProperty("entries")
                    .EnumerateArray()
                    .Reverse()
                    .Select(entry => At(entry, "action"))
            );
    }

    [Fact]
    public async Task An_upload_with_a_token_is_listed_under_the_account_that_issued_it()
    {
        using var browser = _host.Client(At(await SendAsync(_owner, "POST upload-tokens", 201, new { }), "token"));
        var video = At(await UploadAsync(new(Guid.Empty, browser), 100, 201), "videoId");
        var found = await SendAsync(_admin, $"GET audit?actor={_owner.Id}");
        Assert.Equal((video, "upload_token"), (At(found, "entries.0.resource_id"), At(found, "entries.0.details.by")));
    }

    [Fact]
    public async Task A_change_whose_entry_cannot_be_written_does_not_happen()
    {
        var video = await ReadyAsync();
        await _store.ExecuteAsync($"alter table audit_log add check (resource_id <> '{video}') not valid");
        await SendAsync(_owner, $"DELETE videos/{video}", 500);
        await SendAsync(_owner, $"GET videos/{video}");
    }
}
