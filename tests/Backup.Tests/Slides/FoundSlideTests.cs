using Backup.Tests.Editing;
using Lifecycle.Store.Slides;
using Testing.Media;

namespace Backup.Tests.Slides;

/// <summary>Finds slides with a real worker and Tesseract.</summary>
[Trait("Category", "Thorough")]
public sealed class FoundSlideTests(Studio studio, Servers servers) : IClassFixture<Studio>
{
    /// <summary>The second slide gets a bullet in the second piece. A camera runs in the corner.</summary>
    private static readonly string _lecture = string.Join(
        ',',
        "color=white:640x360:r=5:d=21,drawbox=h=70:c=navy:t=fill",
        Line("Osmosis", 18, 0, 6),
        Line("Water follows salt", 120, 0, 6),
        Line("Turgor", 18, 6, 16),
        Line("Plants stand upright", 120, 6, 16),
        Line("Leaves wilt without it", 170, 12, 16),
        Line("Questions", 18, 16, 21),
        "null[slides];testsrc2=120x68:r=5:d=21,noise=alls=80:allf=t[camera];[slides][camera]overlay=510:282"
    );

    [Fact]
    [Trait("Ffmpeg", "Sample")]
    public async Task A_new_upload_s_slides_are_read_across_pieces_and_come_back_from_a_backup()
    {
        var earlier = await studio.ReadyAsync();
        studio.Platform.StartWorker(("Slides:NewUploads", "true"), ("Slides:PieceSeconds", "10"), ("Slides:Languages", "eng"));
        await Poll.UntilAsync(() => new SlideJobs(studio.Store.Database).HasReaderAsync(Ct), Timely.Within(60), "a worker with Tesseract");
        var (video, film) = (await UploadAsync(_lecture), await UploadAsync("testsrc2=320x180:r=5:d=6,noise=alls=60:allf=t"));

        const string Found = """
            select string_agg(starts_at || ' ' || replace(text, e'\n', ': '), '; ' order by starts_at) from slides where video_id = $1
            """;
        const string Expected = "0 Osmosis: Water follows salt; 6 Turgor: Plants stand upright: Leaves wilt without it; 16 Questions";
        Assert.Equal(Expected, await studio.Store.ScalarAsync<string>(Found, video));
        Assert.Equal(0, (await studio.CallAsync(film, "GET /slides", 200)).GetProperty("slides").GetArrayLength());
        Assert.Equal("none", await StatusAsync(earlier));
        var first = (await studio.CallAsync(video, "GET /slides", 200)).GetProperty("slides")[0].GetProperty("id");
        var picture = await studio.Owner.GetByteArrayAsync($"/api/v1/videos/{video}/slides/{first}/picture", Ct);
        Assert.Equal(
            ["mjpeg,480,270"],
            await Tool.ProbeAsync(await Sources.WriteAsync(picture, "jpg"), "v", "stream=codec_name,width,height")
        );

        await studio.Platform.SucceedAsync("backup", studio.Platform.Folder("backup"));
        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);
        await target.SucceedAsync("restore", studio.Platform.Folder("backup"));
        Assert.Equal(Expected, await target.Store.ScalarAsync<string>(Found, video));
        Assert.Equal(picture, await target.Store.ScalarAsync<byte[]>("select picture from slides where starts_at = 0"));
    }

    private static string Line(string text, int top, int start, int end) =>
        $"drawtext=text='{text}':x=40:y={top}:fontsize={(top < 70 ? "36:fontcolor=white" : "24")}:enable='gte(t,{start})*lt(t,{end})'";

    private async Task<string?> StatusAsync(Guid video) =>
        (await studio.CallAsync(video, "GET /slides", 200)).GetProperty("status").GetString();

    private async Task<Guid> UploadAsync(string picture)
    {
        var clip = await Sources.ClipAsync("lecture", "mp4", picture, "", "-c:v libx264 -preset ultrafast -pix_fmt yuv420p");
        var video = await Studio.SendFormAsync(studio.Owner, await File.ReadAllBytesAsync(clip, Ct), "lecture.mp4");
        await Poll.UntilAsync(() => StatusAsync(video), status => status == "completed", Timely.Within(90), "the end of the search");
        return video;
    }
}
