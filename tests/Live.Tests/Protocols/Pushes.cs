using System.Diagnostics;
using Live.Ingest.Rtmp;
using Testing.Media;

namespace Live.Tests.Protocols;

/// <summary>A program that runs until it ends or is disposed of.</summary>
internal sealed class OwnProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly Task<string[]> _output;

    public OwnProcess(ProcessStartInfo start)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = Process.Start(start)!;
        _output = Task.WhenAll(_process.StandardOutput.ReadToEndAsync(), _process.StandardError.ReadToEndAsync());
    }

    /// <summary>Stops it without closing its connections, as when its network is unavailable.</summary>
    public Task SuspendAsync() => Tool.CheckedAsync("bash", "-c", $"kill -STOP {_process.Id}");

    /// <returns>Everything that it has printed.</returns>
    public async Task<string> ExitedAsync() => string.Concat(await _output.WaitAsync(Timely.Within(60), Ct));

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        TestContext.Current.TestOutputHelper?.WriteLine(await ExitedAsync());
        _process.Dispose();
    }
}

/// <summary>Pushes tiny clips with ffmpeg, and checks what arrives with it.</summary>
internal static class Pushes
{
    public const string Avc = "-c:v libx264 -preset ultrafast -profile:v baseline -g 5";

    public static Task<string> ClipAsync(string codecs = $"{Avc} -c:a aac") =>
        Sources.ClipAsync("protocol", "mkv", Sources.Picture("25", 2, size: "160x90"), Sources.Sine(2), $"{codecs} -ac 2");

    /// <summary>Repeats the clip in real time, for two minutes at most.</summary>
    public static OwnProcess Loop(string clip, string output, string ffmpeg = "ffmpeg") =>
        new(new(ffmpeg, [.. "-v error -re -stream_loop 60 -i".Split(' '), clip, "-c", "copy", .. output.Split(' ')]));

    public static async Task<List<RtmpMessage>> NextTagsAsync(Rtmp.RtmpClient player)
    {
        List<RtmpMessage> tags = [];
        while (tags.Count(tag => tag.Type == RtmpType.Video) < 20)
        {
            tags.Add(await player.NextAsync(RtmpType.Audio, RtmpType.Video));
        }

        return tags;
    }

    public static async Task AssertDecodesAsync(IEnumerable<RtmpMessage> tags, string video, string audio)
    {
        var bytes = tags.SelectMany<RtmpMessage, byte>(tag =>
            [
                .. Rtmp.Messages.Hex($"{(int)tag.Type:X2} {tag.Body.Length:X6} {uint.RotateLeft(tag.Timestamp, 8):X8} 000000"),
                .. tag.Body.Span,
                .. Rtmp.Messages.BytesOf((uint)tag.Body.Length + 11),
            ]
        );
        await AssertDecodesAsync(await Sources.WriteAsync([.. "FLV"u8, 1, 5, 0, 0, 0, 9, 0, 0, 0, 0, .. bytes], "flv"), video, audio);
    }

    public static async Task AssertDecodesAsync(string file, string video, string audio)
    {
        const string Count = "-v error -count_frames -show_entries stream=codec_name,width,nb_read_frames -of csv=p=0";
        var tracks = await Tool.CheckedAsync("ffprobe", [.. Count.Split(' '), file]);
        Assert.Matches($@"{video},160,\d\d", tracks);
        Assert.Matches($@"{audio},\d\d", tracks);
    }
}
