using VideoPlatform.Client;

namespace Worker.Tests.CommandLine;

/// <summary>Uploads of unknown length, with Upload.Api and a worker in processes of their own.</summary>
[Trait("Category", "Long")]
public sealed class StreamedUploadTests(Servers servers)
{
    [Theory]
    [InlineData("-c:v libvpx -g 50 -c:a libopus -live 1 -f webm")]
    [InlineData("-c:v libx264 -profile:v baseline -g 50 -c:a libopus -live 1 -f matroska")]
    [InlineData("-c:v libx264 -profile:v baseline -g 50 -c:a aac -movflags frag_keyframe+empty_moov+default_base_moof -f mp4")]
    public async Task A_recording_survives_a_kill_plays_with_a_torn_end_and_is_continued(string format)
    {
        var file = await File.ReadAllBytesAsync(await ClipAsync(format), Ct);
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        var api = await platform.StartApiAsync();
        await Task.WhenAll(platform.RegisterAsync(), platform.StartWorkerAsync());
        using SessionClient client = new(new(platform.Url), platform.Key, Guid.Empty);
        VideoPlatformClient videos = new(new Uri(platform.Url), platform.Key);
        var recording = await DeferredUpload.CreateAsync(client, DeferredUpload.Recording);
        var torn = (file.Length * 5 / 8) + 1;
        foreach (var bytes in file[..torn].Chunk(torn / 20))
        {
            await recording.SendAsync(bytes);
        }

        await api.KillAsync();
        await platform.StartApiAsync();
        Assert.Equal($"200 {torn} deferred", await recording.HeadAsync());
        await recording.AbandonAsync(platform.Store);

        Assert.InRange((await videos.WaitForVideoAsync(recording.Video, Ct)).Duration!.Value, 3.9, 6);
        await (await DeferredUpload.CreateAsync(client, recording.Continued)).EndAsync(file[torn..]);
        await Poll.UntilAsync(
            async () => (await videos.GetVideoAsync(recording.Video, Ct)).Duration,
            seconds => seconds is > 7.9 and < 8.2,
            Timely.Within(60),
            "the whole recording"
        );
    }

    [Fact]
    public async Task The_tool_uploads_its_standard_input()
    {
        await using ToolPlatform platform = new(await servers.CreateStoreAsync(Ct));
        await platform.StartApiAsync();
        await platform.RegisterAsync();

        var video = Assert.Single(await platform.ListAsync(0, "upload", "-", "--title", "Piped")).GetProperty("id").GetGuid();

        await platform.Store.SourceIsAsync(video, System.Text.Encoding.ASCII.GetBytes($"{ToolPlatform.Password}\n"));
        Assert.Contains("title=Piped", await platform.ReadLibraryAsync());
        await platform.RunAsync(2, "upload", "-", "--dry-run");
    }

    private static Task<string> ClipAsync(string format) =>
        Sources.MakeAsync(
            "recording",
            "bin",
            [.. Sources.Inputs(Sources.Picture("25", 8, size: "160x90"), Sources.Sine(8)), .. format.Split(' ')]
        );
}
