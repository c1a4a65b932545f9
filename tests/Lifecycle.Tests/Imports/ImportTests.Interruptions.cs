using Lifecycle.Contracts;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Uploads;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;
using Upload.Api.Imports;

namespace Lifecycle.Tests.Imports;

public sealed partial class ImportTests
{
    private const string Changed = "Wed, 01 Jan 2025 00:00:00 GMT";
    private const string Dated = $"Last-Modified: {Changed}|Date: Thu, 02 Jan 2025 00:00:00 GMT";

    [Theory]
    [InlineData(Tagged, Tagged, true, "0 8", "\"one\"")]
    [InlineData(Tagged, "ETag: \"two\"", false, "0 8", "\"one\"", Traits = ["Category", "Long"])]
    [InlineData(Tagged, "ETag: \"two\"", true, "0 8 0", "\"one\"")] // the server ignores If-Range
    [InlineData(Dated, Dated, true, "0 8", Changed, Traits = ["Category", "Long"])]
    [InlineData("ETag: W/\"one\"", "ETag: W/\"one\"", true, "0 0", null, Traits = ["Category", "Long"])]
    public async Task A_broken_transfer_continues_only_if_the_file_is_unchanged(
        string before,
        string after,
        bool sendsRange,
        string offsetsMiB,
        string? ifRange
    )
    {
        var current = before == after ? _large : FileOf(_large.Length, 4);
        await using FileServer server = new(request =>
            request.Number == 1 ? SendOnePartAsync(request, before)
            : sendsRange ? request.SendRestAsync(after, current)
            : request.SendAsync($"200 OK|{after}", current)
        );

        var video = (await EndedAsync(await BeginAsync(server.Url()), "completed")).GetProperty("video_id").GetGuid();

        await shared.Store.SourceIsAsync(video, current);
        Assert.Equal(offsetsMiB, string.Join(' ', server.Requests.Select(request => request.Offset >> 20)));
        Assert.Equal(ifRange, server.Requests.ElementAt(1).Header("If-Range"));
        Assert.Empty(await shared.Store.Get<ObjectStore>().ListUploadsAsync(ObjectKeys.Video(video), Ct));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_silent_or_trickling_server_loses_the_attempt_and_a_slow_one_does_not()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var host = await ApiHost.StartAsync(
            store,
            [.. ImportHost.Settings, ("Imports:TimeoutSeconds", "3"), ("Uploads:MinBytesPerSecond", "100")]
        );
        _owner = await TestAccount.RegisterAsync(host, Ct);
        await using FileServer server = new(async request =>
        {
            await (request.Number == 1 ? Task.CompletedTask : request.SendAsync("200 OK|Content-Length: 20000"));
            foreach (var piece in request.Number < 3 ? [] : _small.Chunk(request.Number == 3 ? 1 : 500))
            {
                await request.Connection.WriteAsync(piece, request.Stop);
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, request.Stop);
            }

            await request.HangAsync();
        });

        await store.SourceIsAsync(
            (await EndedAsync(await BeginAsync(server.Url()), "completed")).GetProperty("video_id").GetGuid(),
            _small
        );
        Assert.Equal(4, server.Requests.Count);
    }

    [Fact]
    public async Task A_replica_that_stops_hands_its_import_over_immediately()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using FileServer server = new(SendSomeAndHangAsync);
        await using (var api = await ApiHost.StartAsync(store, ImportHost.Settings))
        {
            _owner = await TestAccount.RegisterAsync(api, Ct);
            await UntilAsync(await BeginAsync(server.Url()), import => import.Field("received_bytes") == "20000");
        }

        Assert.True(await store.ScalarAsync<bool>("select state = 'queued' and due <= now() and attempts = 0 from imports"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task After_a_kill_another_replica_continues_and_the_old_lease_writes_nothing()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var api = await ApiHost.StartAsync(store, [.. ImportHost.Settings, ("Imports:MaxConcurrent", "0")]);
        _owner = await TestAccount.RegisterAsync(api, Ct);
        await using FileServer server = new(async request =>
        {
            await (request.Number == 1 ? SendOnePartAsync(request, Tagged) : request.SendRestAsync(Tagged, _large));
            await request.HangAsync();
        });
        var id = await BeginAsync(server.Url());
        var leases = api.Get<ImportLeases>();
        var stale = (await leases.ClaimAsync([], Ct))!;
        Assert.Null(await leases.ClaimAsync([], Ct));
        await store.ExecuteAsync("update imports set due = now()");

        await using ProductProcess killed = new(
            typeof(Upload.Api.UploadApi).Assembly.Location,
            ["--urls=http://127.0.0.1:0", "--Leases:Seconds=5", $"--Accounts:Secret={ApiHost.Secret}"],
            [.. store.SettingsOf("upload_api"), .. ImportHost.Settings]
        );
        await UntilAsync(id, import => import.Field("received_bytes") != "0");
        var upload = await store.ScalarAsync<string>("select s3_upload_id from videos");
        await Poll.UntilAsync(
            async () => await store.Get<ObjectStore>().ListPartsAsync(ObjectKeys.Source(stale.VideoId), upload, Ct) is [_],
            _within,
            "a part"
        );
        await killed.KillAsync();

        Assert.False(await leases.RenewAsync(stale, 1, Ct));
        Assert.False(await leases.BeginAsync(stale, new("other", 1, null, null), 0, null, Ct));
        Assert.Equal(TransitionOutcome.Missing, await api.Get<UploadStore>().BytesSentAsync(stale.VideoId, stale.Token, 1, new(null), Ct));
        await leases.FailAsync(stale, "Too late.", Ct);
        await using var successor = await ApiHost.StartAsync(store, ImportHost.Settings);
        await EndedAsync(id, "completed");
        await store.SourceIsAsync(stale.VideoId, _large);
        Assert.Equal([0, PartBytes], server.Requests.Select(request => request.Offset));
    }

    private static Task SendOnePartAsync(Exchange request, string validator) =>
        request.SendAsync($"200 OK|{validator}|Content-Length: {_large.Length}", _large.AsMemory(0, PartBytes + 100));

    private static async Task SendSomeAndHangAsync(Exchange request)
    {
        await request.SendAsync("200 OK|Content-Length: 50000", _small);
        await request.HangAsync();
    }
}
