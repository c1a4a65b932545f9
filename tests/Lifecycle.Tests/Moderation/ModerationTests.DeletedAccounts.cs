using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Moderation;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task Deleting_an_account_during_its_private_broadcast_publishes_neither_stream_nor_recording()
    {
        var (id, video) = ("board-meeting", Guid.CreateVersion7());
        await InsertStreamAsync(id, video, isOver: false);
        await _store.ExecuteAsync("""update streams set metadata = '{"visibility":"private"}', playback_at = now(), workflow_due = null""");

        await SendAsync(_admin, $"DELETE users/{_owner.Id}", 204);
        await _host.Get<ClosedAccounts>().PassAsync(Ct);
        Assert.True(await _store.ScalarAsync<bool>("select playback_at is null from streams"));
        await RecordAsync(id, video);
        await SendAsync(_stranger, $"GET public/videos/{video}", 404);

        await RemoveOwnerAsync();
        Assert.Equal("DELETED", await _store.ScalarAsync<string>("select state from videos where id = $1", video));
    }

    [Fact]
    public async Task A_deleted_account_transfers_nothing_and_leaves_no_report_takedown_or_quota()
    {
        var (reported, removed) = (await ReadyAsync(), await ReadyAsync());
        await SendAsync(_member, $"POST videos/{reported}/reports", 204, _spam);
        await SendAsync(_admin, $"POST videos/{removed}/takedown", 204, _spam);
        await SendAsync(_admin, $"PUT users/{_owner.Id}/storage-quota", 204, new { bytes = 1000 });

        await SendAsync(_admin, $"DELETE users/{_owner.Id}", 204);
        Assert.Null(await _host.Get<VideoTransfers>().MoveBatchAsync(_owner.Id, _member.Id, Ct)); // the next batch of a running transfer
        await RemoveOwnerAsync();

        Assert.Equal("[]", At(await SendAsync(_admin, "GET reports"), "reports"));
        Assert.Empty(await ListedAsync(_admin, "videos?status=taken_down"));
        await SendAsync(_admin, $"POST videos/{removed}/restore", 404);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from storage_quotas"));
    }

    private async Task RemoveOwnerAsync()
    {
        await _host.Get<ClosedAccounts>().PassAsync(Ct);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from users where id = $1", _owner.Id));
    }
}
