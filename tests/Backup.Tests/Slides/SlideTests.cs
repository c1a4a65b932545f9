using System.IO.Compression;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Backup.Tests.Editing;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Slides;
using Lifecycle.Store.Tasks;
using Testing.Media;

namespace Backup.Tests.Slides;

/// <summary>What becomes of slides. The tests play the worker, whose pictures contain the slides' headings.</summary>
public sealed class SlideTests(Studio studio) : IClassFixture<Studio>
{
    private static readonly Slide[] _found =
    [
        new(0, 1, 4, "Osmosis\nWater <b> & salt"),
        new(4, 7, 8, "Marks\nAda fails"),
        new(8, 9, 12, "Turgor\nPlants stand"),
    ];

    private TaskOutcomes Outcomes => studio.Store.Get<TaskOutcomes>();

    [Fact]
    public async Task Viewers_and_searches_get_only_slides_that_were_approved_and_not_removed()
    {
        var (video, ids) = await FoundAsync();
        Assert.Equal(("", ""), (await ShownAsync(video), await MomentsAsync(video, "salt")));
        await studio.StatusAsync(video, $"slides/{ids[0]}", 404);

        await studio.CallAsync(video, "POST /slides/approve", 409, new { ids = (Guid[])[ids[0], Guid.NewGuid()] });
        await studio.CallAsync(video, "POST /slides/approve", 400, new { ids = Array.Empty<Guid>() });
        await studio.CallAsync(video, "POST /slides/approve", 200, new { ids = ids[..2] });
        Assert.Equal("0 Osmosis, 4 Marks", await ShownAsync(video));
        Assert.Equal(("0 Water <b> & [salt]", "4 [Ada] fails"), (await MomentsAsync(video, "salt"), await MomentsAsync(video, "ada")));
        Assert.Equal("", await MomentsAsync(video, "turgor"));
        Assert.Equal("Marks", await studio.Viewer.GetStringAsync($"/stream/{video}/slides/{ids[1]}", Ct));

        await studio.CallAsync(video, $"DELETE /slides/{ids[1]}", 204);
        await studio.CallAsync(video, "POST /captions/clear", 204);
        Assert.Equal(("0 Osmosis", ""), (await ShownAsync(video), await MomentsAsync(video, "ada")));
        Assert.Equal("0 [Osmosis]", await MomentsAsync(video, "osmosis"));
        await studio.StatusAsync(video, $"slides/{ids[1]}", 404);
        await studio.CallAsync(video, $"GET /slides/{ids[1]}/picture", 404);

        await studio.CallAsync(video, "DELETE /slides", 204);
        Assert.Equal((0, ""), (await CountAsync(video), await MomentsAsync(video, "osmosis")));
    }

    [Fact]
    public async Task A_heading_is_among_the_moments_however_often_its_word_came_before()
    {
        var video = await studio.ReadyAsync();
        await studio.CallAsync(video, "PATCH", 200, new { visibility = "public" });
        await RequestAsync(video);
        var body = string.Concat(Enumerable.Repeat("\nXylem carries water", 20));
        Slide[] slides = [.. Enumerable.Range(0, 6).Select(at => new Slide(at, at, at + 1, at < 5 ? $"Part {at}{body}" : "Xylem"))];
        await Outcomes.CompleteSlidesAsync(await ClaimAsync(), null, [.. slides.Select(slide => new PicturedSlide(slide, [1]))], 12, 1, Ct);
        await studio.CallAsync(video, "POST /slides/approve", 200, new { ids = await IdsAsync(video) });

        Assert.Equal("0 [Xylem] carries water, 1 [Xylem] carries water, 5 [Xylem]", await MomentsAsync(video, "xylem"));
    }

    [Fact]
    public async Task A_private_video_s_pictures_need_its_token_and_no_other_video_opens_them()
    {
        var (video, ids) = await ApprovedAsync();
        var other = await studio.ReadyAsync();
        await studio.CallAsync(video, "PATCH", 200, new { visibility = "private" });
        var token = (await studio.CallAsync(video, "POST /playback-tokens", 201, new { })).GetProperty("token");

        await studio.StatusAsync(video, $"slides/{ids[0]}", 404);
        await studio.StatusAsync(other, $"slides/{ids[0]}", 404);
        await studio.CallAsync(other, $"DELETE /slides/{ids[0]}", 404);
        var shown = await studio.Owner.GetFromJsonAsync<JsonElement>($"/api/v1/public/videos/{video}?token={token}", Ct);
        var address = new Uri(shown.GetProperty("slides")[0].GetProperty("picture").GetString()!).PathAndQuery;
        using var picture = await studio.Viewer.GetAsync(address, Ct);
        Assert.Equal(("Osmosis", true), (await picture.Content.ReadAsStringAsync(Ct), picture.Headers.CacheControl?.NoStore));
    }

    [Fact]
    public async Task A_trim_moves_slides_and_hides_those_whose_content_it_cuts_off_until_it_is_undone()
    {
        var (video, ids) = await ApprovedAsync();
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 2, end = 6 }); // Marks is complete only at 7
        await studio.PublishAsync();
        Assert.Equal(("0 Osmosis", ""), (await ShownAsync(video), await MomentsAsync(video, "ada")));
        await studio.StatusAsync(video, $"slides/{ids[1]}", 404);

        await studio.CallAsync(video, "PUT /trim", 202, new { start = 5 });
        await studio.PublishAsync();
        Assert.Equal(("0 Marks, 3 Turgor", "3 [Turgor]"), (await ShownAsync(video), await MomentsAsync(video, "turgor")));

        await studio.CallAsync(video, "PUT /trim", 202, new { start = 0, cuts = new[] { new { start = 6, end = 9 } } });
        await studio.PublishAsync();
        Assert.Equal(("0 Osmosis, 6 Turgor", ""), (await ShownAsync(video), await MomentsAsync(video, "ada")));
        await studio.StatusAsync(video, $"slides/{ids[1]}", 404);

        await studio.CallAsync(video, "DELETE /trim", 202);
        await studio.PublishAsync();
        Assert.Equal("0 Osmosis, 4 Marks, 8 Turgor", await ShownAsync(video));
    }

    [Fact]
    public async Task Slides_stay_with_their_file_and_are_deleted_with_it()
    {
        var (video, _) = await ApprovedAsync();
        await studio.ReplaceAsync(video);
        await studio.PublishAsync();
        Assert.Equal(("", ""), (await ShownAsync(video), await MomentsAsync(video, "ada")));
        Assert.Equal("queued", (await studio.CallAsync(video, "GET /slides", 200)).GetProperty("status").GetString());

        await studio.CallAsync(video, "POST /versions/1/restore", 202);
        await studio.PublishAsync();
        Assert.Equal("4 [Ada] fails", await MomentsAsync(video, "ada"));

        using var replacer = await studio.ReplacerAsync(video, removesOlder: true);
        await Studio.SendFormAsync(replacer.Http, SessionClient.Random(300), "third.mp4");
        await studio.PublishAsync();
        await studio.SweepAsync(video);
        Assert.Equal(0, await CountAsync(video));
    }

    [Fact]
    public async Task Slides_return_from_the_trash_and_end_with_it()
    {
        var (video, ids) = await ApprovedAsync();
        await studio.CallAsync(video, "DELETE", 204);
        await studio.StatusAsync(video, $"slides/{ids[0]}", 404);
        Assert.Equal("", await MomentsAsync(video, "ada"));

        await studio.CallAsync(video, "POST /restore", 200);
        Assert.Equal("4 [Ada] fails", await MomentsAsync(video, "ada"));

        await studio.CallAsync(video, "DELETE", 204);
        await studio.Store.ExecuteAsync("delete from restorable_videos where video_id = $1", video);
        Assert.Equal(0, await CountAsync(video));
    }

    [Fact]
    public async Task A_search_needs_a_worker_with_Tesseract_and_one_that_is_cancelled_stores_nothing()
    {
        var video = await studio.ReadyAsync();
        await studio.Store.ExecuteAsync("update slide_readers set last_seen = now() - interval '11 minutes'");
        Assert.False((await studio.CallAsync(video, "GET /slides", 200)).GetProperty("can_find").GetBoolean());
        Assert.Contains("Tesseract", $"{await studio.CallAsync(video, "POST /slides", 409)}", StringComparison.Ordinal);

        await RequestAsync(video);
        await RequestAsync(video);
        Assert.Null(await studio.ClaimAsync());
        var task = await ClaimAsync();
        Assert.Null(await ClaimAsync());
        await studio.ReplaceAsync(video);
        await studio.PublishAsync();
        await Outcomes.CompleteSlidesAsync(task, null, [new(_found[0], [1])], 12, 1, Ct);

        Assert.Equal(0, await CountAsync(video));
    }

    [Fact]
    public async Task A_slide_that_is_removed_while_it_continues_in_the_next_piece_stays_removed()
    {
        var video = await studio.ReadyAsync();
        await RequestAsync(video);
        await Outcomes.CompleteSlidesAsync(await ClaimAsync(), null, [new(_found[1], [1])], 8, 0.5, Ct);
        var (task, first) = (await ClaimAsync(), (await IdsAsync(video))[0]);
        await studio.CallAsync(video, $"DELETE /slides/{first}", 204);
        await Outcomes.CompleteSlidesAsync(task, first, [new(_found[1] with { End = 9 }, [1]), new(_found[2], [2])], 12, 1, Ct);

        Assert.Equal("8", task.EarlierOutput);
        Assert.Equal(
            _found[2].Text,
            await studio.Store.ScalarAsync<string>("select string_agg(text, '') from slides where video_id = $1", video)
        );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_tool_approves_makes_chapters_and_exports()
    {
        await studio.ChangeOwnerAsync();
        var (video, ids) = await FoundAsync();
        var folder = Sources.NewFolder("export");
        await studio.CallAsync(video, "POST /slides/chapters", 409);

        await RunAsync("slides", "delete", $"{video}", $"{ids[1]}");
        Assert.Matches("yes +Turgor", await RunAsync("slides", "approve", $"{video}", "--all"));
        Assert.Matches("(?s)0 +Osmosis.*8 +Turgor", await RunAsync("slides", "chapters", $"{video}"));
        await RunAsync("export", folder);
        await using (var zip = await ZipFile.OpenReadAsync(Assert.Single(Directory.GetFiles(folder, "*.slides.zip")), Ct))
        {
            Assert.Equal(["slides.json", $"{ids[0]}.jpg", $"{ids[2]}.jpg"], zip.Entries.Select(entry => entry.Name));
        }

        Assert.Contains("queued", await RunAsync("slides", "find", $"{video}"), StringComparison.Ordinal);
        await RunAsync("export", folder);
        Assert.Empty(Directory.GetFiles(folder, "*.zip"));
        Assert.Equal("", await MomentsAsync(video, "turgor"));
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        await using var tool = studio.StartTool(arguments);
        await tool.ExitedAsync();
        Assert.True(tool.ExitCode == 0, tool.Output);
        return tool.Output;
    }

    private async Task RequestAsync(Guid video)
    {
        await new SlideJobs(studio.Store.Database).AnnounceReaderAsync(Ct);
        await studio.CallAsync(video, "POST /slides", 202);
    }

    private async Task<ClaimedTask> ClaimAsync()
    {
        ClaimRoom room = new(1, 1, int.MaxValue) { FreeForIdleWork = 1, Encoders = [SlideJobs.Capability] };
        return (await studio.Store.Get<TaskQueue>().ClaimAsync("worker-0", room, Ct)).Task!;
    }

    private async Task<(Guid Video, Guid[] Ids)> FoundAsync()
    {
        var video = await studio.ReadyAsync();
        await studio.CallAsync(video, "PATCH", 200, new { visibility = "public" });
        await RequestAsync(video);
        PicturedSlide[] found = [.. _found.Select(slide => new PicturedSlide(slide, Encoding.UTF8.GetBytes(slide.Heading)))];
        await Outcomes.CompleteSlidesAsync(await ClaimAsync(), null, found, 12, 1, Ct);
        await Outcomes.CompleteJobAsync(await ClaimAsync(), Ct);
        return (video, await IdsAsync(video));
    }

    private async Task<(Guid Video, Guid[] Ids)> ApprovedAsync()
    {
        var (video, ids) = await FoundAsync();
        await studio.CallAsync(video, "POST /slides/approve", 200, new { ids });
        return (video, ids);
    }

    private async Task<Guid[]> IdsAsync(Guid video) =>
        [
            .. (await studio.CallAsync(video, "GET /slides", 200))
                .GetProperty("slides")
                .EnumerateArray()
                .Select(each => each.GetProperty("id").GetGuid()),
        ];

    private Task<int> CountAsync(Guid video) =>
        studio.Store.ScalarAsync<int>("select count(*)::int from slides where video_id = $1", video);

    private async Task<string> ShownAsync(Guid video) =>
        (await studio.Owner.GetFromJsonAsync<JsonElement>($"/api/v1/public/videos/{video}", Ct)).TryGetProperty("slides", out var slides)
            ? string.Join(", ", slides.EnumerateArray().Select(each => $"{each.GetProperty("start")} {each.GetProperty("heading")}"))
            : "";

    /// <summary>Fails if the search finds the video without a moment.</summary>
    private async Task<string> MomentsAsync(Guid video, string words) =>
        string.Join(
                ", ",
                from found in (await studio.Owner.GetFromJsonAsync<JsonElement>($"/api/v1/public/videos?q={words}", Ct))
                    .GetProperty("videos")
                    .EnumerateArray()
                where found.GetProperty("id").GetGuid() == video
                from moment in found.GetProperty("moments").EnumerateArray()
                where moment.GetProperty("on_slide").GetBoolean()
                select $"{moment.GetProperty("start")} {moment.GetProperty("text")}"
            )
            .Replace('\u0002', '[')
            .Replace('\u0003', ']');
}
