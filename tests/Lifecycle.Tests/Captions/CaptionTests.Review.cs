using Lifecycle.Tests.Access;
using VideoPlatform.Management.Videos;

namespace Lifecycle.Tests.Captions;

public sealed partial class CaptionTests
{
    private const string Position = "GPS (11.5000, 48.1000, 12)";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Flight_data_is_withheld_until_its_owner_publishes_it(bool isFromBeforeUpgrade)
    {
        await PublishAsync(6);
        await SendAsync($"en?screen={!isFromBeforeUpgrade}", Srt(Position, Position));
        await SendAsync("de?screen=true", Srt("Wir", "sind", "hier"));
        await (isFromBeforeUpgrade ? UpgradeAsync() : Task.CompletedTask);

        var video = await _owner.ExpectAsync($"GET videos/{_video}", null, "200");
        Assert.Equal("flight_data_withheld", video.GetProperty("warnings")[0].Field("code"));
        Assert.Equal("de", Assert.Single(video.GetProperty("captions").EnumerateArray()).Field("language"));
        Assert.Equal("en", (await _owner.ExpectAsync($"GET {Captions}", null, "200")).GetProperty("withheld")[0].Field("language"));
        Assert.Empty(await FindAsync("gps"));
        using var viewer = LocalClient.Create((await apis.GetAsync("Streaming.Api")).Address);
        Assert.StartsWith("404", (await viewer.TryAsync($"GET /stream/{_video}/segment/v1-captions-en.vtt", null)).Outcome);

        await _owner.ExpectAsync($"POST {Captions}/en/approve", null, "204");
        video = await _owner.ExpectAsync($"GET videos/{_video}", null, "200");
        Assert.Equal(("[]", 2), (video.Field("warnings"), video.GetProperty("captions").GetArrayLength()));
        Assert.Equal(["a@0@2"], await FindAsync("gps"));
    }

    [Fact]
    public async Task Captions_that_replace_flight_data_do_not_keep_what_a_trim_hid_of_it()
    {
        await SendAsync("en?screen=true", Srt(Position, Position));
        await PublishAsync(6);
        await _owner.ExpectAsync($"PUT videos/{_video}/trim", new { start = 2 }, "202");
        await PublishAsync(4);
        await PutAsync("words");
        Assert.Equal(
            "WEBVTT\n\n00:00:02.000 --> 00:00:04.000\nwords\n\n",
            await _owner.GetStringAsync($"{Captions}/en?untrimmed=true", Ct)
        );
    }

    [Fact]
    public async Task An_upgrade_renews_words_and_duration_and_an_old_tag_stays_reachable()
    {
        await PublishAsync(4);
        await PutAsync("ที่บ้าน");
        await _store.ExecuteAsync("delete from spoken_words");
        await _store.ExecuteAsync("update captions set language = 'bul'");

        await UpgradeAsync();

        Assert.Equal(["a@0"], await FindAsync("บ้าน"));
        Assert.Equal("4", (await _owner.ExpectAsync($"GET videos/{_video}", null, "200")).Field("duration"));
        await _owner.ExpectAsync($"DELETE {Captions}/bul", null, "204");
    }

    [Fact]
    public async Task Viewers_get_each_rolling_line_once_from_a_track_of_an_earlier_release()
    {
        await PublishAsync(6);
        await PutAsync("a", "b", "c");
        await _store.ExecuteAsync(@"update captions set texts = array['a', e'a\nb', e'b\nc'] where video_id = $1", _video);

        using var viewer = LocalClient.Create((await apis.GetAsync("Streaming.Api")).Address);
        var track = await viewer.GetStringAsync($"/stream/{_video}/segment/v1-captions-en.vtt", Ct);
        Assert.Equal(["a", "b", "c"], track.Split('\n').Where(line => line.Length == 1));
    }

    [Fact]
    public async Task A_track_is_automatic_until_it_is_approved()
    {
        await SendAsync("en?automatic=true", Srt("a"));
        Assert.Equal("automatic English (automatic)", await TrackAsync());
        await _owner.ExpectAsync($"POST {Captions}/en/approve", null, "204");
        Assert.Equal("owner English", await TrackAsync());
        await _owner.ExpectAsync($"POST {Captions}/de/approve", null, "404 unknown-captions");

        async Task<string> TrackAsync()
        {
            var track = (await _owner.ExpectAsync($"GET {Captions}", null, "200")).GetProperty("captions")[0];
            return $"{track.Field("origin")} {track.Field("label")}";
        }
    }

    [Fact]
    public async Task The_language_of_the_video_decides_an_unclear_code_page()
    {
        await _owner.ExpectAsync($"PATCH videos/{_video}", new { language = "uk" }, "200");
        using ByteArrayContent file = new([.. "00:00:01,000 --> 00:00:02,000\n"u8, 0xEC, 0xE8, 0xF0]);
        using var stored = await _owner.PutAsync($"{Captions}/und", file, Ct);
        Assert.Contains("мир", await stored.Content.ReadAsStringAsync(Ct));
    }

    private async Task SendAsync(string target, string file)
    {
        using var response = await _owner.PutAsync($"{Captions}/{target}", new StringContent(file), Ct);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Repeats what the migration does to rows, and waits for the new index.</summary>
    private async Task UpgradeAsync()
    {
        var path = Repository.PathOf("libraries/Lifecycle.Store/Database/Migrations/056_moved_libraries.sql");
        var lines = await File.ReadAllLinesAsync(path, Ct);
        await _store.ExecuteAsync(string.Join('\n', lines.Where(line => !line.StartsWith("alter", StringComparison.Ordinal))));
        await _store.Get<Reindexing>().FillAsync(Ct);
        await Poll.UntilAsync(() => _store.ScalarAsync<bool>("select not exists (table unindexed_videos)"), Timely.Within(30), "the index");
    }
}
