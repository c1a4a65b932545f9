using System.Text.Json;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Fact]
    public async Task Custom_chapters_come_before_the_description_s_and_these_before_the_file_s()
    {
        var video = await LectureAsync();
        Assert.Equal("0 Opening, 60 Questions", await ChaptersAsync(video));
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { description = "0:00 A\r\n0:30 B\r\n9:00 After the end" });
        Assert.Equal("0 A, 30 B", await ChaptersAsync(video));
        await SendAsync(
            _owner,
            $"PUT videos/{video}/chapters",
            200,
            JsonElement.Parse("""{"chapters":[{"start":9.5,"title":"Y"},{"start":2,"title":"X"}]}""")
        );
        Assert.Equal("2 X, 9.5 Y", await ChaptersAsync(video));
        await SendAsync(_owner, $"PUT videos/{video}/chapters", 200, new { text = "" });
        Assert.Equal("", await ChaptersAsync(video));
        await SendAsync(_member, $"DELETE videos/{video}/chapters", 404);
        await SendAsync(_owner, $"DELETE videos/{video}/chapters", 204);
        Assert.Equal("description", At(await SendAsync(_owner, $"GET videos/{video}/chapters"), "origin"));
    }

    [Fact]
    public async Task Chapters_of_each_origin_follow_a_trim()
    {
        var video = await LectureAsync();
        await TrimAsync(10);
        Assert.Equal("0 Opening, 50 Questions", await ChaptersAsync(video));

        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { description = "0:00 A\n0:05 B\n0:30 C" });
        Assert.Equal("0 A, 5 B, 30 C", await ChaptersAsync(video));
        await TrimAsync(20);
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { description = "0:00 A\n0:05 B\n0:30 Corrected" });
        Assert.Equal("0 B, 20 Corrected", await ChaptersAsync(video));
        Assert.Equal("-10", At(await SendAsync(_stranger, $"GET public/videos/{video}"), "description_shift"));

        await SendAsync(_owner, $"PUT videos/{video}/chapters", 200, new { text = "0:00 X\n0:07 Y" });
        await TrimAsync(0);
        Assert.Equal("20 X, 27 Y", await ChaptersAsync(video));

        await TrimAsync(30);
        await SendAsync(_owner, $"PUT videos/{video}/chapters", 200, new { text = "0:00 Corrected" });
        await TrimAsync(0);
        Assert.Equal("20 X, 27 Corrected", await ChaptersAsync(video));

        Task TrimAsync(double start) => _store.ExecuteAsync("update video_versions set range_start = $2 where video_id = $1", video, start);
    }

    [Fact]
    public async Task Chapters_stay_where_viewers_saw_them_when_a_trimmed_video_gets_another_file()
    {
        var video = await LectureAsync();
        await SendAsync(_owner, $"PUT videos/{video}/chapters", 200, new { text = "0:00 Trimmed off\n0:50 X\n1:10 Y" });
        await _store.ExecuteAsync("update video_versions set range_start = 60 where video_id = $1", video);
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { description = "0:00 A\n0:05 B" });

        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0a video"u8.ToArray()), "file", "cut.mp4" } };
        var token = await SendAsync(_owner, "POST upload-tokens", 201, new { replaces = video });
        using var sent = await _host.Http.PostAsync(At(token, "upload_url"), form, Ct);
        sent.EnsureSuccessStatusCode();
        await _store.FinishAsync(await _store.ClaimAsync());

        Assert.Equal("0 X, 10 Y", await ChaptersAsync(video));
        await SendAsync(_owner, $"DELETE videos/{video}/chapters", 204);
        Assert.Equal("0 A, 5 B", await ChaptersAsync(video));
    }

    [Fact]
    public async Task Wrong_chapters_are_refused_with_their_place()
    {
        var video = await LectureAsync();
        (string Body, string Reason)[] cases =
        [
            ("{}", "either chapters or text"),
            ("""{"text":"0:00 A\n\n1.30 B"}""", "Line 3"),
            ("""{"text":"0:00 A\n2:00 B"}""", "Chapter 2 needs a start within the video's 100 seconds"),
            ("""{"text":"0:10 A\n0:10 B"}""", "Chapter 2 has the same start"),
            ("""{"chapters":[{"title":"A"}]}""", "Chapter 1 needs a start"),
            ("""{"chapters":[null]}""", "Chapter 1 needs a title"),
        ];
        foreach (var (body, reason) in cases)
        {
            Assert.Contains(reason, At(await SendAsync(_owner, $"PUT videos/{video}/chapters", 400, JsonElement.Parse(body)), "detail"));
        }

        Assert.Equal("0 Opening, 60 Questions", await ChaptersAsync(video));
    }

    private async Task<Guid> LectureAsync()
    {
        const string Media = """{"durationSeconds":100,"chapters":[{"start":0,"title":"Opening"},{"start":60,"title":"Questions"}]}""";
        var video = await ReadyAsync("unlisted");
        await _store.ExecuteAsync("update video_versions set media = $2::jsonb where video_id = $1", video, Media);
        return video;
    }

    private async Task<string> ChaptersAsync(Guid video)
    {
        var chapters = (await SendAsync(_stranger, $"GET public/videos/{video}")).GetProperty("chapters").EnumerateArray();
        return string.Join(", ", chapters.Select(each => $"{At(each, "start")} {At(each, "title")}"));
    }
}
