using Lifecycle.Store.Live;
using Live.Api.Ingest;
using Live.Tests.Rtmp;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;
using VideoPlatform.Data;

namespace Live.Tests;

/// <summary>The callbacks of the RTMP server, and when they are answered.</summary>
public sealed class IngestCallbackTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private static readonly TimeSpan _letInWithin = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task A_broadcaster_is_answered_when_a_worker_listens()
    {
        var (id, other) = (await AwaitedAsync(), await AwaitedAsync());
        var publish = AskAsync("publish", id, await live.Host.KeyAsync(id));
        Assert.Equal(204, await AskAsync("play", other, PlayKey(other)));
        Assert.Equal(403, await AskAsync("play", id, await live.Host.KeyAsync(id)));
        Assert.False(publish.IsCompleted);

        Assert.Equal(204, await AskAsync("play", id, PlayKey(id)));
        Assert.Equal(204, await publish);

        // A second worker takes over. The stream has a listener until both have left.
        Assert.Equal(204, await AskAsync("play", id, PlayKey(id)));
        await AskAsync("play_done", id, PlayKey(id));
        Assert.Equal(204, await AskAsync("publish", id, await live.Host.KeyAsync(id)));
        await AskAsync("play_done", id, PlayKey(id));
        publish = AskAsync("publish", id, await live.Host.KeyAsync(id));
        Assert.Equal(204, await AskAsync("publish", other, await live.Host.KeyAsync(other)));
        Assert.False(publish.IsCompleted);
        Assert.Equal(204, await AskAsync("play", id, PlayKey(id)));
        Assert.Equal(204, await publish);
    }

    [Fact]
    public async Task The_ingest_admits_a_broadcaster_and_a_worker_each_by_its_own_key()
    {
        var id = await AwaitedAsync();
        var (push, pull) = ($"{id}?key={await live.Host.KeyAsync(id)}", $"{id}?key={PlayKey(id)}");
        await using var ingest = await IngestHost.StartAsync($"LiveApi={live.Host.Http.BaseAddress!.Authority}");
        using var refusedPlayer = await ingest.RequestAsync("play", push, "NetStream.Play.Failed");
        using var refusedPublisher = await ingest.RequestAsync("publish", pull, "NetStream.Publish.Denied");

        using var worker = await ingest.PlayAsync(pull);
        using var broadcaster = await ingest.PublishAsync(push);
        await broadcaster.SendAsync(Messages.Video(0), Messages.Command("deleteStream"));
        Messages.AssertSame([Messages.Video(0)], await worker.BroadcastAsync());
    }

    [Fact]
    public async Task A_broadcaster_is_disconnected_when_its_stream_fails()
    {
        var id = await AwaitedAsync();
        await using var ingest = await IngestHost.StartAsync($"LiveApi={live.Host.Http.BaseAddress!.Authority}", "CheckSeconds=0.1");
        using var worker = await ingest.PlayAsync($"{id}?key={PlayKey(id)}");
        using var broadcaster = await ingest.PublishAsync($"{id}?key={await live.Host.KeyAsync(id)}");
        var key = await live.Host.KeyAsync(id);
        Assert.Equal(204, await AskAsync("publish_check", id, key));

        Assert.Equal(200, (await live.Host.PutAsync(Requests.Status(id, "FAILED"))).Status);

        await broadcaster.ClosedAsync();
        await ingest.LoggedAsync("The stream has failed");
        Assert.Equal(403, await AskAsync("publish", id, key));
    }

    [Fact]
    public async Task A_broadcaster_stays_connected_while_its_checks_get_errors()
    {
        await using var ingest = await IngestHost.StartAsync("CheckSeconds=0.1");
        using var broadcaster = await ingest.PublishAsync();
        ingest.BeforeResponse = context => Task.FromResult(context.Response.StatusCode = 503);
        ingest.Callbacks.Clear();
        await Poll.UntilAsync(() => ingest.Callbacks.Count > 2, IngestHost.Within, "three checks");
        await broadcaster.PingAsync();
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Without_a_worker_a_broadcaster_is_let_in_all_the_same()
    {
        var id = await AwaitedAsync();
        Assert.Equal(204, await AskAsync("publish", id, await live.Host.KeyAsync(id)).WaitAsync(_letInWithin, Ct));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_slow_database_shortens_the_wait_for_a_worker()
    {
        var id = await AwaitedAsync();
        var key = await live.Host.KeyAsync(id);
        await using var slow = await live.Store.Database.BeginAsync(Ct);
        await StreamTransitions.LockAsync(slow, id, Ct);

        var publish = AskAsync("publish", id, key);
        await slow.Connection.ExecuteAsync("select pg_sleep(8)", [], Ct);
        await slow.CommitAsync(Ct);

        Assert.Equal(204, await publish.WaitAsync(Timely.Within(3), Ct)); // less than the whole wait of 10 s
    }

    [Fact]
    public async Task Who_pushes_again_after_what_could_not_be_shown_gets_a_slot_again()
    {
        var id = await AwaitedAsync();
        await live.Store.ExecuteAsync("update live_sessions set state = 'parked' where stream_id = $1", id);
        Assert.Equal(204, await AskAsync("play", id, PlayKey(id)));
        Assert.Equal(204, await AskAsync("publish", id, await live.Host.KeyAsync(id)));
        Assert.Equal("reserved", await live.Store.ScalarAsync<string>("select state from live_sessions where stream_id = $1", id));
    }

    [Fact]
    public async Task Who_has_the_wrong_key_or_no_session_does_not_wait()
    {
        var id = await AwaitedAsync();
        Assert.Equal(403, await AskAsync("publish", id, PlayKey(id)).WaitAsync(Timely.Within(3), Ct));
        var unknown = Requests.NewId();
        Assert.Equal(
            403,
            await AskAsync("publish", unknown, live.Host.Get<StreamKeys>().KeyOf(unknown, null)).WaitAsync(Timely.Within(3), Ct)
        );
    }

    [Fact]
    public async Task A_reused_id_gets_another_key_and_a_key_of_an_earlier_release_opens_only_its_own_stream()
    {
        var id = await AwaitedAsync();
        var former = await live.Host.KeyAsync(id);
        var unsalted = StreamMac.Of(live.Host.Get<IOptions<AccountOptions>>().Value.KeysFor("stream-key")[0], id);
        await live.Store.ExecuteAsync("update streams set key_salt = null where id = $1", id);
        await AskAsync("play", id, PlayKey(id));
        Assert.Equal((unsalted, 204), (await live.Host.KeyAsync(id), await AskAsync("publish", id, unsalted)));

        await live.Store.ExecuteAsync("delete from streams where id = $1", id);
        await live.Host.PostAsync(Requests.Stream(id));
        await live.Store.UntilAsync(id, "PROVISIONING AwaitLifecycleConfirmation");
        await AskAsync("play", id, PlayKey(id));
        Assert.Equal((403, 403), (await AskAsync("publish", id, former), await AskAsync("publish", id, unsalted)));
        Assert.Equal(204, await AskAsync("publish", id, await live.Host.KeyAsync(id)));
    }

    [Theory]
    [InlineData("application/x-www-form-urlencoded", "app=live&call=publish&name=my-one&key=%ff%00")]
    [InlineData("application/x-www-form-urlencoded", "app=live&call=publish&name=my-one?%00&key=x")]
    [InlineData("application/x-www-form-urlencoded", "many")]
    [InlineData("multipart/form-data; boundary=x", "--y\r\nno form")]
    [InlineData("multipart/form-data", "no boundary")]
    [InlineData("text/plain", "app=live")]
    public async Task What_is_no_form_is_refused(string type, string body)
    {
        var text = body == "many" ? string.Join('&', Enumerable.Range(0, 1100).Select(field => $"a{field}=")) : body;
        foreach (var call in (string[])["publish", "play"])
        {
            using ByteArrayContent content = new(System.Text.Encoding.UTF8.GetBytes(text));
            content.Headers.TryAddWithoutValidation("Content-Type", type);
            using var answer = await live.Host.Http.PostAsync(new Uri($"/ingest/{call}", UriKind.Relative), content, Ct);
            Assert.Equal(403, (int)answer.StatusCode);
        }
    }

    private string PlayKey(string id) => live.Host.Get<PlayKeys>().KeyOf(id);

    /// <summary>Creates a stream that waits for its encoder.</summary>
    private async Task<string> AwaitedAsync()
    {
        var id = Requests.NewId();
        Assert.Equal(202, (await live.Host.PostAsync(Requests.Stream(id))).Status);
        await live.Store.UntilAsync(id, "PROVISIONING AwaitLifecycleConfirmation");
        return id;
    }

    private async Task<int> AskAsync(string call, string id, string key)
    {
        using FormUrlEncodedContent form = new(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["app"] = "live",
                ["call"] = call,
                ["name"] = id,
                ["key"] = key,
            }
        );
        using var answer = await live.Host.Http.PostAsync(new Uri($"/ingest/{call.Replace('_', '-')}", UriKind.Relative), form, Ct);
        return (int)answer.StatusCode;
    }
}
