using System.Text;

namespace Backup.Tests.Editing;

/// <summary>Tests who can still get what an edit has cut off.</summary>
public sealed class CutOffTests(Studio studio) : IClassFixture<Studio>
{
    private const string Old = "segment/v1-360p-00000.m4s";
    private const string New = "segment/v2-360p-00000.m4s";

    private static readonly object[] _cuts = [new { start = 4, end = 5 }];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_version_that_was_private_is_closed_to_later_tokens_and_to_the_public(bool cuts)
    {
        var video = await studio.ReadyAsync();
        await studio.CallAsync(video, "PATCH", 200, new { visibility = "private" });
        var earlier = await QueryAsync();
        await studio.CallAsync(video, "PUT /trim", 202, cuts ? new { cuts = _cuts } : new { start = 4 });
        await studio.PublishAsync();
        var later = await QueryAsync();

        await studio.StatusAsync(video, New + later, 200);
        await studio.StatusAsync(video, Old + later, 404);
        await studio.StatusAsync(video, Old + earlier, 200);
        await studio.CallAsync(video, "PATCH", 200, new { visibility = "public" });
        await studio.StatusAsync(video, New, 200);
        await studio.StatusAsync(video, Old, 404);
        Assert.Contains(New, await studio.Viewer.GetStringAsync($"/stream/{video}/manifest/360p", Ct));

        async Task<string> QueryAsync() =>
            $"?token={(await studio.CallAsync(video, "POST /playback-tokens", 201, new { })).GetProperty("token")}";
    }

    [Theory]
    [InlineData("trim", "v2 source")]
    [InlineData("cut", "v2 source")]
    [InlineData("same trim again", "v2 source")]
    [InlineData("replace", "v2 source-")]
    public async Task An_edit_can_remove_older_versions_and_transcodes(string edit, string objects)
    {
        var video = await studio.ReadyAsync();
        await studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { priority = 0 });
        using var replacer = await studio.ReplacerAsync(video, removesOlder: true);
        await (
            edit == "replace" ? (Task)Studio.SendFormAsync(replacer.Http, [1, 2, 3], "b.mp4")
            : edit == "cut" ? studio.CallAsync(video, "PUT /trim", 202, new { cuts = _cuts, remove_older = true })
            : studio.CallAsync(video, "PUT /trim", 202, new { start = 4, remove_older = edit == "trim" })
        );
        await studio.PublishAsync(() => studio.StatusAsync(video, Old, 200));
        if (edit == "same trim again")
        {
            await studio.CallAsync(video, "PUT /trim", 202, new { start = 4, remove_older = true });
        }

        await studio.StatusAsync(video, Old, 404);
        Assert.Equal(("2 current", objects), (await studio.VersionsAsync(video), await studio.SweepAsync(video)));
        Assert.Equal(0, await studio.Store.ScalarAsync<long>("select count(*) from jobs where video_id = $1 and version = 0", video));
    }

    [Fact]
    public async Task A_cue_of_which_little_remains_is_listed_but_neither_shown_nor_found_and_returns_whole()
    {
        const string File = "WEBVTT\n\n00:00:00.500 --> 00:00:04.200\nQuixotina\n\n00:00:07.000 --> 00:00:10.500\nFarewell\n\n";
        var video = await studio.ReadyAsync();
        var track = $"/api/v1/videos/{video}/captions/en";
        await PutAsync(File);
        var cues = (await studio.CallAsync(video, "GET /trim/cues?start=4&end=10", 200)).GetProperty("cues").EnumerateArray();
        Assert.Equal(["Quixotina False", "Farewell True"], cues.Select(cue => $"{cue.GetProperty("text")} {cue.GetProperty("shown")}"));
        Assert.Contains($"{video}", await studio.Owner.GetStringAsync("/api/v1/videos?q=quixotina", Ct));

        await studio.CallAsync(video, "PUT /trim", 202, new { start = 4, end = 10 });
        await studio.PublishAsync();

        var shown = await studio.Viewer.GetStringAsync($"/stream/{video}/segment/v2-captions-en.vtt", Ct);
        Assert.Equal("WEBVTT\n\n00:00:03.000 --> 00:00:06.000\nFarewell\n\n", shown);
        Assert.DoesNotContain($"{video}", await studio.Owner.GetStringAsync("/api/v1/videos?q=quixotina", Ct));
        await PutAsync(shown);
        Assert.Equal(File, await studio.Owner.GetStringAsync($"{track}?untrimmed=true", Ct));

        async Task PutAsync(string text) =>
            (await studio.Owner.PutAsync(track, new StringContent(text, Encoding.UTF8), Ct)).EnsureSuccessStatusCode().Dispose();
    }
}
