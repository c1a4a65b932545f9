using System.Buffers.Binary;
using System.Text;
using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live.Spooling;

/// <summary>A broadcast at 6 Mbit/s. Each frame has its number in an SEI message, and filler data, so that it is cheap to decode.</summary>
internal sealed class NumberedFrames(List<FlvTag> clip, int seconds)
{
    public const int PerSecond = 25;

    private const int ClipSeconds = 8; // a whole number of AAC frames
    private const string Mark = "numbered frame #";

    private static readonly byte[] _filler = UnitOf([12, .. Enumerable.Repeat<byte>(0xFF, 6_000_000 / 8 / PerSecond), 0x80]);

    public int Count => seconds * PerSecond;

    /// <summary>The frames that were handed to the encoder's connection.</summary>
    public int Sent { get; private set; }

    public static async Task<NumberedFrames> OfAsync(int seconds) =>
        new(await FlvFiles.ReadAsync(await LiveSources.PushAsync($"{PerSecond}", ClipSeconds, "-s", "160x90")), seconds);

    public static async Task<List<int>> InAsync(string recording)
    {
        var video = Path.ChangeExtension(recording, "h264");
        await Tool.CheckedAsync("ffmpeg", $"-y -v error -i {recording} -an -c copy -bsf:v filter_units=remove_types=12 {video}".Split(' '));
        return [.. (await File.ReadAllTextAsync(video, Encoding.Latin1)).Split(Mark).Skip(1).Select(rest => int.Parse(rest.AsSpan(0, 8)))];
    }

    public IEnumerable<(uint DueMilliseconds, FlvTag Tag)> Tags(bool isRealTime = true)
    {
        var frames = clip.Where(tag => tag is { Type: not FlvTag.Metadata, Body: [_, 1, ..], Milliseconds: < ClipSeconds * 1000 });
        var looped = Enumerable.Range(0, seconds).SelectMany(round => frames.Later(round * ClipSeconds * 1000));
        foreach (var tag in clip.Where(tag => tag.Body is [_, 0, ..]).Concat(looped).TakeWhile(_ => Sent < Count))
        {
            var isFrame = tag is { Type: FlvTag.Picture, Body: [_, 1, ..] };
            var number = UnitOf([6, 5, 24, .. Encoding.ASCII.GetBytes($"{Mark}{Sent:D8}"), 0x80]);
            yield return (
                isRealTime ? tag.Milliseconds : 0,
                isFrame ? tag with { Body = [.. tag.Body[..5], .. number, .. tag.Body[5..], .. _filler] } : tag
            );
            Sent += isFrame ? 1 : 0;
        }
    }

    public Task UntilSentAsync(int second) =>
        Poll.UntilAsync(() => Sent >= second * PerSecond, Timely.Within(60 + second), $"second {second}");

    private static byte[] UnitOf(byte[] content)
    {
        byte[] unit = [0, 0, 0, 0, .. content];
        BinaryPrimitives.WriteInt32BigEndian(unit, content.Length);
        return unit;
    }
}
