using System.IO.Pipelines;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Live;
using Lifecycle.Store.Versions;
using Lifecycle.Store.Videos;
using Testing.Media;
using VideoPlatform.Management.AudioDescriptions;
using VideoPlatform.Management.Moderation;
using static Backup.Tests.Editing.DescribedVideo;

namespace Backup.Tests.Editing;

/// <summary>Uploaded audio descriptions with a real worker, and ffmpeg as the player.</summary>
public sealed class UploadedDescriptionTests(UploadedDescriptionTests.Working working) : IClassFixture<UploadedDescriptionTests.Working>
{
    private readonly Studio _studio = working.Studio;

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_description_follows_a_trim_and_stays_with_its_file()
    {
        var video = await UploadAsync(_studio);
        await video.DescribeAsync(await MixAsync("mp3", beepAt: 7));
        await video.BeepsAtAsync(7);
        Assert.Equal("1 current", await _studio.VersionsAsync(video.Id));
        var first = await video.TrackAsync();

        await video.ChangeAsync("PUT /trim", 202, new { start = 2.5, end = 12 });
        await _studio.SweepAsync(video.Id);
        await video.BeepsAtAsync(4.5);
        await _studio.StatusAsync(video.Id, $"segment/{first}-00001.m4s", 200);

        await ReplaceAsync();
        Assert.Equal(("", null), (await video.StatusesAsync(), await video.TrackAsync()));
        await _studio.SweepAsync(video.Id);
        await video.ChangeAsync("POST /versions/1/restore", 202);
        await video.BeepsAtAsync(7);
        Assert.Equal($"v4{first![2..]}", await video.TrackAsync());

        await ReplaceAsync();
        await _studio.ExpireAsync(TimeSpan.FromHours(-1));
        Assert.Equal("v5 source-", await _studio.SweepAsync(video.Id));
        Assert.Equal(0, await RowsAsync(video));

        async Task ReplaceAsync()
        {
            await _studio.ReplaceAsync(video.Id, await FilmAsync());
            await video.SettledAsync();
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Each_format_replaces_the_track_under_a_new_name_and_bad_input_keeps_it()
    {
        var video = await UploadAsync(_studio);
        HashSet<string?> names = [];
        foreach (
            var (format, beepAt, seconds) in new[] { ("m4a", 1, 14), ("wav", 3, 11), ("flac", 5, 17), ("aac", 7, 14), ("opus", 9, 14) }
        )
        {
            await video.DescribeAsync(await MixAsync(format, beepAt, seconds));
            await video.BeepsAtAsync(beepAt);
            Assert.True(names.Add(await video.TrackAsync()));
        }

        await FailsAsync(await MixAsync("flac", 1, seconds: 3), "The audio lasts 3 s, but the video 14 s.");
        await FailsAsync(await Sources.GetAsync("no-audio"), "The file has no audio.");
        await FailsAsync(await Sources.WriteAsync(new byte[40 << 20], "mp3"), "The file is not audio");
        await video.ChangeAsync("DELETE /audio-descriptions/en?pending=true", 204);
        await video.ChangeAsync("PUT /audio-descriptions/en", 400, Array.Empty<byte>());
        await video.ChangeAsync("PUT /audio-descriptions/e!", 400, new byte[1]);
        await video.ChangeAsync("PUT /audio-descriptions/en?start=NaN", 400, new byte[1]);
        await AnnounceAsync(2L << 30, "too-large");
        await _studio.Store.ExecuteAsync("insert into storage_quotas select owner_id, 500000000 from videos where id = $1", video.Id);
        await AnnounceAsync(500_000_001, "storage-quota-exceeded");
        await _studio.SweepAsync(video.Id);
        Assert.Equal("ready", await video.StatusesAsync());
        await video.BeepsAtAsync(9);

        var last = await video.TrackAsync();
        await video.ChangeAsync("DELETE /audio-descriptions/en", 204);
        await video.ChangeAsync("DELETE /audio-descriptions/en", 404);
        await _studio.StatusAsync(video.Id, $"segment/{last}-init.mp4", 404);
        Assert.Equal("v1 source", await _studio.SweepAsync(video.Id));

        async Task FailsAsync(string path, string reason)
        {
            await video.DescribeAsync(path);
            Assert.StartsWith($"ready, failed: {reason}", await video.StatusesAsync());
        }

        async Task AnnounceAsync(long bytes, string problem)
        {
            using HttpClient patient = new(new SocketsHttpHandler { Expect100ContinueTimeout = Timely.Within(60), UseProxy = false });
            using HttpRequestMessage request = new(
                HttpMethod.Put,
                $"{_studio.Owner.BaseAddress}api/v1/videos/{video.Id}/audio-descriptions/en"
            );
            request.Content = new StreamContent(Stream.Null) { Headers = { ContentLength = bytes } };
            request.Headers.ExpectContinue = true;
            request.Headers.Add("X-API-Key", _studio.ApiKey);
            using var response = await patient.SendAsync(request, Ct);
            Assert.Contains(problem, await response.Content.ReadAsStringAsync(Ct));
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_description_outlasts_a_repair_an_optimisation_a_backup_and_an_undone_deletion()
    {
        var video = await UploadAsync(_studio);
        await video.DescribeAsync(await MixAsync("flac", beepAt: 5));
        await _studio.AgeAsync(video.Id);
        await new RepairJobs(_studio.Store.Database).StartNextAsync(long.MaxValue, Ct);
        await video.SettledAsync();
        await video.ChangeAsync("POST /optimization", 202, new { normalize_loudness = true });
        Assert.StartsWith("v3-", await video.TrackAsync());
        await _studio.ExpireAsync(TimeSpan.FromHours(-1));
        await video.ChangeAsync("DELETE", 204);
        await _studio.SweepAsync(video.Id);
        await video.ChangeAsync("POST /restore", 200);

        var (platform, prefix) = (_studio.Platform, $"videos/{video.Id}/");
        await platform.SucceedAsync("backup", platform.Folder("backup"));
        var keys = await KeysAsync();
        await platform.Objects.DeleteAsync(keys, Ct);
        await platform.SucceedAsync("verify", "--repair", "--from", platform.Folder("backup"));
        Assert.Equal(keys, await KeysAsync());
        await video.BeepsAtAsync(5);

        var segment = $"segment/{await video.TrackAsync()}-00000.m4s";
        await video.ChangeAsync("PATCH", 200, new { visibility = "private" });
        await _studio.StatusAsync(video.Id, segment, 404);
        var token = await _studio.Owner.PostForJsonAsync($"/api/v1/videos/{video.Id}/playback-tokens", new { });
        await _studio.StatusAsync(video.Id, $"{segment}?token={token.GetProperty("token")}", 200);

        await _studio.Store.Get<VideoStore>().DeleteAsync(video.Id, Ct);
        Assert.Equal(("", 0), (await _studio.SweepAsync(video.Id), await RowsAsync(video)));

        ValueTask<List<string>> KeysAsync() =>
            platform.Objects.ListAsync(prefix, Ct).Select(each => each.Key).Where(key => key.Contains("described")).ToListAsync(Ct);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_description_of_a_trim_is_exported_and_is_withheld_while_the_video_shows_more()
    {
        await _studio.ChangeOwnerAsync();
        var (video, folder) = (await UploadAsync(_studio), Sources.NewFolder("export"));
        await video.ChangeAsync("PUT /trim", 202, new { start = 4 });
        await video.DescribeAsync(await MixAsync("flac", beepAt: 5));
        await video.BeepsAtAsync(1);
        await video.DescribeAsync(await MixAsync("flac", beepAt: 1, seconds: 12)); // could start with the trim, or with what it cuts off
        Assert.StartsWith("ready, failed: The audio lasts 12 s", await video.StatusesAsync());
        await RunToolAsync("audio-descriptions", "add", $"{video.Id}", "eng", await MixAsync("flac", beepAt: 5, seconds: 10));
        await video.BeepsAtAsync(5);
        await video.ChangeAsync("PUT /trim", 202, new { start = 2 });
        Assert.StartsWith("too_short", await video.StatusesAsync());
        Assert.Null(await video.TrackAsync());
        await video.ChangeAsync("PUT /trim", 202, new { start = 6 });

        await RunToolAsync("export", folder);
        await _studio.ChangeOwnerAsync();
        await RunToolAsync("upload", folder);
        var copy = Assert.Single(await _studio.Store.QueryAsync("select id from videos where id > $1", row => row.GetGuid(0), video.Id));
        await new DescribedVideo(_studio, copy).BeepsAtAsync(3);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_description_follows_cuts_and_one_that_was_made_for_them_is_exported_with_them()
    {
        await _studio.ChangeOwnerAsync();
        var (video, folder) = (await UploadAsync(_studio), Sources.NewFolder("export"));
        await video.DescribeAsync(await MixAsync("flac", beepAt: 9));
        await RunToolAsync("trim", $"{video.Id}", "--cut", "1.5-4");
        await video.SettledAsync();
        await video.BeepsAtAsync(6.5);
        await video.ChangeAsync("PUT /trim", 202, new { cuts = new[] { new { start = 2, end = 6 } } });
        await video.DescribeAsync(await MixAsync("flac", beepAt: 7, seconds: 10));
        await video.BeepsAtAsync(7);
        await RunToolAsync("trim", $"{video.Id}", "--no-cuts");
        Assert.StartsWith("too_short", await video.StatusesAsync());
        await RunToolAsync("trim", $"{video.Id}", "--cut", "2-6", "--cut", "7.5-8.5");

        await RunToolAsync("export", folder);
        await _studio.ChangeOwnerAsync();
        await RunToolAsync("upload", folder);
        var copy = Assert.Single(await _studio.Store.QueryAsync("select id from videos where id > $1", row => row.GetGuid(0), video.Id));
        await new DescribedVideo(_studio, copy).BeepsAtAsync(6);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_description_follows_a_transfer_and_a_file_that_the_new_quota_refuses_is_removed()
    {
        await _studio.ChangeOwnerAsync();
        var (store, video, from) = (_studio.Store, await UploadAsync(_studio), await NewestAccountAsync());
        var mix = await File.ReadAllBytesAsync(await MixAsync("flac", beepAt: 5), Ct);
        await video.ChangeAsync($"PUT /audio-descriptions/en?end={Seconds + 1}", 202, mix);
        var stored = await _studio.SweepAsync(video.Id);
        Pipe body = new();
        AudioDescriptionUploads uploads = new(store.Database, _studio.Platform.Objects);
        var receiving = uploads.ReceiveAsync(video.Id, new("de", null, 1, null), body.Reader.AsStream(), Ct);
        await Poll.UntilAsync(() => RowsAsync(video), rows => rows == 2, Timely.Within(20), "the reservation");

        await _studio.ChangeOwnerAsync();
        var to = await NewestAccountAsync();
        Assert.Equal(1, (await new VideoTransfers(store.Database, store.Get<ChannelStore>()).MoveBatchAsync(from, to, Ct))!.Transferred);
        await store.ExecuteAsync("insert into storage_quotas values ($1, 1)", to);
        await body.Writer.WriteAsync(new byte[1], Ct);
        await body.Writer.CompleteAsync();

        await Assert.ThrowsAsync<StorageQuotaException>(() => receiving);
        await store.ExecuteAsync("delete from storage_quotas where owner_id = $1", to);
        Assert.Equal(1, await RowsAsync(video));
        Assert.Equal(stored, await _studio.SweepAsync(video.Id));
        Assert.Equal(mix, await _studio.Owner.GetByteArrayAsync($"/api/v1/videos/{video.Id}/audio-descriptions/en", Ct));
        await video.BeepsAtAsync(5);

        Task<Guid> NewestAccountAsync() => _studio.Store.ScalarAsync<Guid>("select id from users order by created_at desc limit 1");
    }

    private Task<long> RowsAsync(DescribedVideo video) =>
        _studio.Store.ScalarAsync<long>("select count(*) from audio_descriptions where video_id = $1", video.Id);

    private async Task RunToolAsync(params string[] arguments)
    {
        await using var tool = _studio.StartTool(arguments);
        await tool.ExitedAsync().WaitAsync(Timely.Within(120), Ct);
        Assert.True(tool.ExitCode == 0, tool.Output);
    }

    public sealed class Working(Servers servers) : IAsyncLifetime
    {
        public Studio Studio { get; } = new(servers);

        public async ValueTask InitializeAsync()
        {
            await Studio.InitializeAsync();
            Studio.Platform.StartWorker(("Encoding:Preset", "veryfast"));
        }

        public ValueTask DisposeAsync() => Studio.DisposeAsync();
    }
}
