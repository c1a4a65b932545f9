using Npgsql;
using VideoPlatform.Management.Moderation;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_an_admin_undoes_a_takedown(bool wasDeletedFirst)
    {
        var video = await ReadyAsync();
        var job = At(await SendAsync(_owner, $"POST videos/{video}/transcode", 201, new { }), "id");
        var token = At(await SendAsync(_owner, $"POST videos/{video}/playback-tokens", 201, new { download = true }), "token");
        if (wasDeletedFirst)
        {
            await SendAsync(_owner, $"DELETE videos/{video}", 204);
        }

        await SendAsync(_admin, $"POST videos/{video}/takedown", 400, new { reason = " " });
        await SendAsync(_admin, $"POST videos/{video}/takedown", 204, _spam);
        Assert.Equal("Spam.", At(await SendAsync(_owner, $"GET videos/{video}/takedown"), "reason"));
        Assert.Equal("Spam.", At(await SendAsync(_owner, "GET videos?status=taken_down"), "videos.0.takedown.reason"));
        Assert.EndsWith("Spam.", At(await SendAsync(_owner, $"POST videos/{video}/restore", 403), "detail"), StringComparison.Ordinal);
        var batch = await SendAsync(_owner, "POST videos/batch", 200, new { ids = new[] { video }, action = "restore" });
        Assert.Equal("403", At(batch, "results.0.status"));
        string[] closed =
        [
            $"PATCH videos/{video}",
            $"DELETE videos/{video}",
            $"POST videos/{video}/playback-tokens",
            $"POST videos/{video}/transcode",
            $"PUT videos/{video}/edge",
            $"POST jobs/{job}/resume",
            $"GET jobs/{job}/output?token={token}",
            $"GET public/videos/{video}?token={token}",
        ];
        foreach (var request in closed)
        {
            await SendAsync(_owner, request, 404, new { });
        }

        await SendAsync(_member, $"GET videos/{video}/takedown", 404);
        await SendAsync(_member, $"POST videos/{video}/restore", 404);
        Assert.Empty(await ListedAsync(_member, $"videos?status=taken_down&owner={_owner.Id}"));
        var byOlderRelease = await Assert.ThrowsAsync<PostgresException>(() => _store.ExecuteAsync("update videos set state = 'READY'"));
        Assert.Equal("videos_takedown", byOlderRelease.ConstraintName);

        await SendAsync(_admin, $"POST videos/{video}/restore");
        await SendAsync(_stranger, $"GET public/videos/{video}");
        await SendAsync(_admin, $"DELETE videos/{video}", 204);
        await SendAsync(_owner, $"POST videos/{video}/restore", 403);
    }

    [Fact]
    public async Task A_report_waits_until_it_is_dismissed_or_its_video_is_taken_down()
    {
        var (video, hidden) = (await ReadyAsync(), await ReadyAsync("private"));
        await SendAsync(_member, $"POST videos/{hidden}/reports", 404, _spam);
        await SendAsync(_member, $"POST videos/{video}/reports", 400, new { reason = new string('x', 1001) });
        foreach (var viewer in new[] { _stranger, _stranger, _member, _member })
        {
            await SendAsync(viewer, $"POST videos/{video}/reports", 204, _spam);
        }

        var first = await SendAsync(_admin, "GET reports?limit=1");
        Assert.Equal(($"{_owner.Id}", $"{_member.Id}"), (At(first, "reports.0.owner.id"), At(first, "reports.0.reporter.id")));
        Assert.Equal(1, (await SendAsync(_admin, $"GET reports?after={At(first, "next")}")).GetProperty("reports").GetArrayLength());
        await SendAsync(_admin, $"DELETE reports/{At(first, "reports.0.id")}", 204);
        await SendAsync(_admin, $"DELETE reports/{At(first, "reports.0.id")}", 404);
        await SendAsync(_admin, $"POST videos/{video}/takedown", 204, _spam);
        Assert.Equal("[]", At(await SendAsync(_admin, "GET reports"), "reports"));
    }

    [Fact]
    public async Task Reports_are_bounded_for_each_viewer_and_each_video()
    {
        var videos = await _store.QueryAsync(
            "insert into videos (id, state) select gen_random_uuid(), 'FAILED' from generate_series(0, $1) returning id",
            row => row.GetGuid(0),
            ReportStore.MaxPerReporter
        );
        foreach (var video in videos)
        {
            await SendAsync(_member, $"POST videos/{video}/reports", video == videos[^1] ? 429 : 204, _spam);
        }

        for (var viewer = 0; viewer < ReportStore.MaxPerVideo; viewer++)
        {
            await _host.Get<ReportStore>().AddAsync(videos[0], $"{viewer}", null, "Spam.", Ct);
        }

        Assert.Equal(
            ReportStore.MaxPerVideo,
            await _store.ScalarAsync<long>("select count(*) from reports where video_id = $1", videos[0])
        );
    }

    [Fact]
    public async Task A_transfer_moves_videos_with_their_search_and_usage()
    {
        var (video, deleted) = (await ReadyAsync("private"), await ReadyAsync());
        await SendAsync(_owner, $"DELETE videos/{deleted}", 204);
        var token = At(await SendAsync(_owner, $"POST videos/{video}/playback-tokens", 201, new { }), "token");
        await _store.ExecuteAsync(
            "insert into videos (id, state, owner_id) select gen_random_uuid(), 'FAILED', $1 from generate_series(1, $2)",
            _owner.Id,
            VideoTransfers.Batch
        );
        var (transfer, to) = ($"POST users/{_owner.Id}/transfer", At(await SendAsync(_member, "GET auth/me"), "email"));
        await SendAsync(_admin, transfer, 400, new { to = "unknown@example.com" });
        await SendAsync(_admin, transfer, 400, new { to = _owner.Id });
        await SendAsync(_admin, $"PUT users/{_member.Id}/storage-quota", 204, new { bytes = 9 });
        await SendAsync(_admin, transfer, 507, new { to });
        await SendAsync(_admin, $"PUT users/{_member.Id}/storage-quota", 204, new { });
        Assert.Equal(
            """{"transferred":202,"complete":true,"playlists":0,"channels":0}""",
            (await SendAsync(_admin, transfer, 200, new { to })).ToString()
        );

        Assert.Empty(await ListedAsync(_admin, $"videos?owner={_owner.Id}&sort=title"));
        Assert.Equal(to, At(await SendAsync(_admin, $"GET videos?owner={to}"), "videos.0.owner.email"));
        Assert.Equal([video], await ListedAsync(_member, "videos?q=zebra&sort=title"));
        await SendAsync(_owner, $"GET public/videos/{video}?token={token}", 404);
        await SendAsync(_member, $"POST videos/{deleted}/restore");
        Assert.Equal("0", At(await SendAsync(_owner, "GET usage"), "bytes.total"));
    }
}
