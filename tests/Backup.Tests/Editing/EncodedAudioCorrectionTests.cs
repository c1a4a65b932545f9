using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Lifecycle.Store.Versions;
using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Corrects audio with a real worker, and listens to the default track on one loudspeaker.</summary>
[Trait("Category", "Thorough")]
public sealed class EncodedAudioCorrectionTests(UploadedDescriptionTests.Working working) : IClassFixture<UploadedDescriptionTests.Working>
{
    private const string Voice = "0.1*sin(880*PI*t)";

    private readonly Studio _studio = working.Studio;

    [Fact]
    public async Task Channels_that_cancel_stay_corrected_through_other_edits_until_that_is_undone()
    {
        var file = await ClipAsync($"{Voice}|-{Voice}");
        var video = await Studio.SendFormAsync(_studio.Owner, file, "talk.mkv");
        await AssertHeardAsync(video, 1, "audio_channels_cancel");

        await _studio.CallAsync(video, "PUT /audio-correction", 202);
        await AssertHeardAsync(video, 2);
        await _studio.CallAsync(video, "PUT /trim", 202, new { start = 1, remove_older = true });
        await AssertHeardAsync(video, 3);
        await _studio.CallAsync(video, "DELETE /trim", 202); // from the file, because no kept version shows all of it
        await AssertHeardAsync(video, 4);
        await _studio.AgeAsync(video);
        await new RepairJobs(_studio.Store.Database).StartNextAsync(long.MaxValue, Ct);
        await AssertHeardAsync(video, 5);
        await _studio.CallAsync(video, "POST /optimization", 202, new { normalize_loudness = true });
        await AssertHeardAsync(video, 6);

        await _studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { });
        var done = await Poll.UntilAsync(
            async () => (await _studio.CallAsync(video, "GET", 200)).GetProperty("downloads"),
            downloads => downloads.GetArrayLength() == 1,
            Timely.Within(120),
            "the transcode"
        );
        Assert.True(await IsAudibleAsync(done[0].GetProperty("url").GetString()!));

        await _studio.CallAsync(video, "DELETE /audio-correction", 202);
        await AssertHeardAsync(video, 7, "audio_channels_cancel");
        Assert.Equal(0, (await _studio.CallAsync(video, "GET", 200)).GetProperty("downloads").GetArrayLength());
        Assert.Equal(SHA256.HashData(file), SHA256.HashData(await _studio.Owner.GetByteArrayAsync($"/api/v1/videos/{video}/source", Ct)));
    }

    [Fact]
    public async Task The_tool_makes_the_track_with_sound_the_default_without_encoding_and_moves_that_with_an_export()
    {
        var video = await Studio.SendFormAsync(_studio.Owner, await ClipAsync("0|0", Voice), "screen.mkv");
        await AssertHeardAsync(video, 1, "default_audio_silent");
        Assert.Contains($"vp correct-audio {video}", await RunToolAsync("show", $"{video}"), StringComparison.Ordinal);

        Assert.Contains("The audio is corrected.", await RunToolAsync("correct-audio", $"{video}"), StringComparison.Ordinal);
        await AssertHeardAsync(video, 2);
        await Poll.UntilAsync(
            async () => (await _studio.Viewer.GetStringAsync($"/stream/{video}/manifest", Ct)).Split('\n'),
            lines =>
                lines
                    .Single(line => line.Contains("DEFAULT=YES", StringComparison.Ordinal))
                    .Contains("v2-audio-2", StringComparison.Ordinal),
            Timely.Within(30),
            "the second track as the default"
        );

        var folder = Sources.NewFolder("export");
        await RunToolAsync("export", folder);
        await RunToolAsync("correct-audio", $"{video}", "--undo");
        await AssertHeardAsync(video, 3, "default_audio_silent");
        const string Encoded =
            "select count(*) from tasks t join jobs j on j.id = job_id where j.video_id = $1 and version > 1 and t.kind <> 'plan'";
        Assert.Equal(0, await _studio.Store.ScalarAsync<long>(Encoded, video));

        await RunToolAsync("upload", Directory.GetFiles(folder, "screen*.mkv").Single(), "--again");
        await AssertHeardAsync(await _studio.Store.ScalarAsync<Guid>("select id from videos order by created_at desc limit 1"), 2);
    }

    /// <summary>Waits for a version. It must be audible unless it has this warning.</summary>
    private async Task AssertHeardAsync(Guid video, int version, params string[] warnings)
    {
        await Poll.UntilAsync(
            () => _studio.VersionsAsync(video),
            seen => seen.StartsWith($"{version} current", StringComparison.Ordinal),
            Timely.Within(120),
            $"version {version}"
        );
        var found = (await _studio.CallAsync(video, "GET", 200)).GetProperty("warnings").EnumerateArray();
        Assert.Equal(warnings, found.Select(warning => warning.GetProperty("code").GetString()));
        Assert.Equal(warnings.Length == 0, await IsAudibleAsync($"/api/v1/videos/{video}/download"));
    }

    private async Task<bool> IsAudibleAsync(string address)
    {
        var path = await Sources.WriteAsync(await _studio.Owner.GetByteArrayAsync(address, Ct), "mp4");
        var mono = await Sources.MakeAsync("mono", "raw", ["-i", path, "-map", "0:a:0", "-ac", "1", "-f", "f32le"]);
        return Math.Sqrt(MemoryMarshal.Cast<byte, float>(await File.ReadAllBytesAsync(mono, Ct)).ToArray().Average(each => each * each))
            > 0.03;
    }

    private async Task<string> RunToolAsync(params string[] arguments)
    {
        await using var tool = _studio.StartTool(arguments);
        await tool.ExitedAsync().WaitAsync(Timely.Within(120), Ct);
        Assert.True(tool.ExitCode == 0, tool.Output);
        return tool.Output;
    }

    /// <param name="tracks">The channels of each audio track.</param>
    private static async Task<byte[]> ClipAsync(params string[] tracks)
    {
        string[] inputs = [Sources.Picture("10", 3, size: "160x90"), .. tracks.Select(channels => $"aevalsrc={channels}:s=48000:d=3")];
        var options = $"{string.Join(' ', inputs.Select((_, i) => $"-map {i}"))} -c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a flac";
        return await File.ReadAllBytesAsync(
            await Sources.MakeAsync("faulty-audio", "mkv", [.. Sources.Inputs(inputs), .. options.Split(' ')]),
            Ct
        );
    }
}
