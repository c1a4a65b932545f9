using System.Text;
using System.Text.Json;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Versions;

namespace Backup.Tests.Editing;

/// <summary>Cuts from the middle of videos of 12 s, as the API and a viewer see them.</summary>
public sealed class CutTests(Studio studio) : IClassFixture<Studio>
{
    [Theory]
    [InlineData("""{"cuts":[{"start":8,"end":9},{"start":2.0004,"end":4},{"start":3,"end":5}]}""", "0- 2-5 8-9")]
    [InlineData("""{"cuts":[{"start":1,"end":2},{"start":2.009,"end":3},{"start":3.01,"end":4}]}""", "0- 1-3 3.01-4")]
    [InlineData("""{"cuts":[{"start":0.005,"end":2},{"start":10,"end":1e300}]}""", "0-12 0-2 10-12")]
    [InlineData("""{"start":4,"end":8,"cuts":[{"start":1,"end":2},{"start":7,"end":9}]}""", "4-8 1-2 7-9")]
    public async Task Cuts_are_ordered_and_joined(string body, string stored) =>
        Assert.Equal(stored, RangeOf(await studio.CallAsync(await studio.ReadyAsync(), "PUT /trim", 202, JsonElement.Parse(body))));

    [Theory]
    [InlineData("""[{"start":1,"end":2},{"start":5,"end":4}]""", "Cut 2 needs")]
    [InlineData("""[{"start":1,"end":1.0001}]""", "Cut 1 needs")]
    [InlineData("""[{"start":-1,"end":2}]""", "Cut 1 needs")]
    [InlineData("""[{"from":1,"end":2}]""", "Cut 1 needs")]
    [InlineData("[null]", "Cut 1 needs")]
    [InlineData("""[{"start":1500,"end":3000}]""", "after the end of the file")]
    [InlineData("""[{"start":0,"end":12}]""", "at least 0.5 s")]
    [InlineData("""[{"start":0,"end":6},{"start":6.4,"end":12}]""", "at least 0.5 s")]
    [InlineData("""{"start":1,"end":2}""", "a list of objects")]
    [InlineData("[[1,2]]", "a list of objects")]
    [InlineData("null", "Send start, end or cuts")]
    public async Task Bad_cuts_are_refused(string cuts, string reason)
    {
        var video = await studio.ReadyAsync();
        Assert.Contains(reason, $"{await studio.CallAsync(video, "PUT /trim", 400, new { cuts = JsonElement.Parse(cuts) })}");
        Assert.Equal("1 current", await studio.VersionsAsync(video));
    }

    [Fact]
    public void The_end_of_a_cue_beyond_a_join_does_not_keep_its_words_when_they_are_cut()
    {
        Cue[] spoken = [new(6000, 10_200, "The password")];

        var stored = spoken.InSourceOf(SourceRange.Whole with { Cuts = [new(10, 20)] });

        Assert.Empty(stored.ShownIn(SourceRange.Whole with { Cuts = [new(6, 20)] }));
    }

    [Fact]
    public async Task A_hundred_cuts_are_the_limit()
    {
        var video = await studio.ReadyAsync();
        var cuts = Enumerable.Range(1, 101).Select(i => new { start = i / 10.0, end = (i / 10.0) + 0.05 }).ToList();
        Assert.Contains("at most 100", $"{await studio.CallAsync(video, "PUT /trim", 400, new { cuts })}");
        await studio.CallAsync(video, "PUT /trim", 202, new { cuts = cuts[1..] });
        Assert.Equal(100, (await studio.PublishAsync()).Range.Cuts.Count);
    }

    [Fact]
    public async Task What_a_request_omits_is_kept_and_an_empty_list_or_a_deletion_undoes_cuts()
    {
        var video = await studio.ReadyAsync();
        await CutAsync(video, 4, 6);
        Assert.Equal("1- 4-6", RangeOf(await studio.CallAsync(video, "PUT /trim", 202, new { start = 1 }))); // while they are being made
        await studio.PublishAsync();
        Assert.Equal("0-3 4-6", await ChangeAsync("PUT /trim", new { end = 3 }));
        Assert.Equal("2- 4-6", await ChangeAsync("PUT /trim", new { start = 2 }));
        Assert.Equal("2-", await ChangeAsync("PUT /trim", new { cuts = Array.Empty<int>() }));
        Assert.Equal("1- 4-6", await ChangeAsync("POST /versions/3/restore"));
        Assert.Equal("0-", await ChangeAsync("DELETE /trim"));

        async Task<string> ChangeAsync(string route, object? body = null)
        {
            await studio.CallAsync(video, route, 202, body);
            await studio.PublishAsync();
            return RangeOf(await studio.CallAsync(video, "GET /versions", 200));
        }
    }

    [Fact]
    public async Task Later_jobs_have_the_cuts_need_a_worker_that_knows_them_and_reuse_no_version_that_lacks_frames()
    {
        const string Base = "select base_version from jobs where video_id = $1 order by sequence desc limit 1";
        var video = await studio.ReadyAsync();
        await CutAsync(video, 4, 6);
        await studio.PublishAsync();
        Assert.Equal(5, await studio.Store.ScalarAsync<int>("select format from used_features where name = 'cuts'"));

        await studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { });
        await studio.CallAsync(video, "POST /archive", 202);
        await new VersionStore(studio.Store.Database).EncodeAgainAsync(video, Ct);
        const string Jobs = """
            select count(distinct j.kind) filter (where range_cuts = '{4,6}' and $2 = any(t.needs)) || ' of ' || count(distinct j.kind)
            from jobs j join tasks t on t.job_id = j.id where j.video_id = $1 and j.version not in (1, 2)
            """;
        Assert.Equal("3 of 3", await studio.Store.ScalarAsync<string>(Jobs, video, WorkerFeatures.Cuts));

        await studio.CallAsync(video, "DELETE /versions/1", 200);
        await CutAsync(video, 3, 7);
        Assert.Equal(2, await studio.Store.ScalarAsync<int?>(Base, video));
        await CutAsync(video, 5, 7);
        Assert.Null(await studio.Store.ScalarAsync<int?>(Base, video));
    }

    [Fact]
    public async Task Cues_follow_a_cut_are_corrected_across_it_and_return_when_it_is_undone()
    {
        const string File = "1-2 Before|2-4.2 Across|4.2-7.5 Quixotina|8-9 After";
        var video = await studio.ReadyAsync();
        await PutAsync(File);
        var cues = (await studio.CallAsync(video, "GET /trim/cues?cuts=4-7,10-11", 200)).GetProperty("cues").EnumerateArray();
        Assert.Equal(["Across True", "Quixotina False"], cues.Select(cue => $"{cue.GetProperty("text")} {cue.GetProperty("shown")}"));
        await studio.CallAsync(video, "GET /trim/cues?cuts=4-x", 400);

        await CutAsync(video, 4, 7);
        await studio.PublishAsync();

        const string Shown = "1-2 Before|2-4 Across|5-6 After";
        await studio.StatusAsync(video, "segment/v2-captions-en.vtt", 200);
        Assert.Equal(WebVttOf(Shown), await studio.Viewer.GetStringAsync($"/stream/{video}/segment/v2-captions-en.vtt", Ct));
        Assert.DoesNotContain($"{video}", await studio.Owner.GetStringAsync("/api/v1/videos?q=quixotina", Ct));
        Assert.Empty((await studio.CallAsync(video, "GET /trim/cues?cuts=", 200)).GetProperty("cues").EnumerateArray());
        await PutAsync(Shown);
        Assert.Equal(WebVttOf(File), await GetAsync("?untrimmed=true"));

        await PutAsync("3.5-4.5 Joined");
        Assert.Equal(WebVttOf("3.5-4.5 Joined"), await GetAsync(""));
        Assert.Equal(WebVttOf("3.5-4 Joined|4-4.2 Across|4.2-7.5 Quixotina|7-7.5 Joined"), await GetAsync("?untrimmed=true"));

        Task<string> GetAsync(string query) => studio.Owner.GetStringAsync($"/api/v1/videos/{video}/captions/en{query}", Ct);

        async Task PutAsync(string text)
        {
            using StringContent content = new(WebVttOf(text), Encoding.UTF8);
            (await studio.Owner.PutAsync($"/api/v1/videos/{video}/captions/en", content, Ct)).EnsureSuccessStatusCode().Dispose();
        }

        static string WebVttOf(string text) =>
            "WEBVTT\n\n"
            + string.Concat(
                from cue in text.Split('|')
                let words = cue.Split('-', ' ')
                select $"00:00:{double.Parse(words[0]):00.000} --> 00:00:{double.Parse(words[1]):00.000}\n{words[2]}\n\n"
            );
    }

    [Fact]
    public async Task Chapters_within_a_cut_outlast_a_correction_of_the_others()
    {
        var video = await studio.ReadyAsync();
        await studio.CallAsync(video, "PUT /chapters", 200, new { text = "0:00 A\n0:04 B\n0:06 C\n0:10 D" });
        await CutAsync(video, 3, 7);
        await studio.PublishAsync();
        Assert.Equal("0 A, 3 C, 6 D", await ChaptersAsync(video));

        await studio.CallAsync(video, "PUT /chapters", 200, new { text = "0:00 A\n0:03 Third\n0:07 D" });

        Assert.Equal("0 A, 4 B, 6 Third, 11 D", await ChaptersAsync(video, "?untrimmed=true"));
    }

    [Fact]
    public async Task Timestamps_of_a_description_mean_the_video_that_they_were_written_for()
    {
        var video = await studio.ReadyAsync();
        await studio.CallAsync(video, "PATCH", 200, new { description = "0:00 A\n0:02 B\n0:10 C" });
        await CutAsync(video, 3, 7);
        await studio.PublishAsync();
        Assert.Equal("0 A, 2 B, 6 C", await ChaptersAsync(video));
        var shifts = (await studio.CallAsync(video, "GET /chapters", 200)).GetProperty("description_shifts");
        Assert.Equal("""[{"from":0,"seconds":0},{"from":7,"seconds":-4}]""", $"{shifts}");

        await studio.CallAsync(video, "PATCH", 200, new { description = "0:00 A\n0:02 B\n0:05 C" });
        Assert.Equal("0 A, 2 B, 5 C", await ChaptersAsync(video));
        await studio.CallAsync(video, "DELETE /trim", 202);
        await studio.PublishAsync();
        Assert.Equal("0 A, 2 B, 9 C", await ChaptersAsync(video));
    }

    private static string RangeOf(JsonElement list)
    {
        var version = list.GetProperty("versions")[0];
        JsonElement[] ranges = [version, .. version.TryGetProperty("cuts", out var cuts) ? cuts.EnumerateArray().ToArray() : []];
        return string.Join(
            ' ',
            ranges.Select(each => $"{each.GetProperty("start")}-{(each.TryGetProperty("end", out var end) ? end : null)}")
        );
    }

    private Task<JsonElement> CutAsync(Guid video, double start, double end) =>
        studio.CallAsync(video, "PUT /trim", 202, new { cuts = new[] { new { start, end } } });

    private async Task<string> ChaptersAsync(Guid video, string query = "") =>
        string.Join(
            ", ",
            (await studio.CallAsync(video, $"GET /chapters{query}", 200))
                .GetProperty("chapters")
                .EnumerateArray()
                .Select(each => $"{each.GetProperty("start")} {each.GetProperty("title")}")
        );
}
