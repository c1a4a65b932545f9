using System.Buffers.Binary;
using System.Globalization;
using System.Text.RegularExpressions;
using VideoPlatform.Media;

namespace Media.Tests;

/// <summary>Encodes the kinds of file that failed elsewhere. Plain ffmpeg plays each result, and the test checks video and audio.</summary>
public sealed partial class ReportedFileTests
{
    private static readonly Dictionary<string, Answer> _answers = new(StringComparer.Ordinal)
    {
        ["c-10ch.mov"] = new(3, 75, "320x180") { IsHeard = true },
        ["c-preview-first.mov"] = new(5, 125, "320x180"),
        ["d-image.avif"] = new("an AVIF image"),
        ["d-jump-back.ts"] = new(12, 300, "320x180") { IsHeard = true },
        ["d-still1.mp4"] = new(40, 0, "320x180") { IsHeard = true },
        ["d-titles2.mkv"] = new(4, 0, "320x180") { Sounds = 3 },
        ["d-trunc-fmp4.mp4"] = new(31.2, 780, "320x180"),
        ["d-wrongdur.mkv"] = new(12, 300, "320x180") { IsHeard = true },
        ["dv-ntsc-interlaced.avi"] = new(0.5, 0, "720x480") { InterlacedFrom = 0 },
        ["f-mixed-interlace.ts"] = new(14, 0, "320x240") { InterlacedFrom = 7 },
        ["f-p3.mp4"] = new(2, 0, "320x180") { Converted = "colorspace=all=bt709" },
        ["g-cenc.mp4"] = new("encrypted (DRM)"),
        ["g-outlier.mkv"] = new(5, 0, "320x180"),
        ["h264-b2.avi"] = new(4, 100, "320x180") { IsHeard = true },
        ["hole.mp4"] = new(24, 590, "320x180"),
        ["late-video.mkv"] = new(10, 200, "320x180") { IsHeard = true },
        ["layout-change.ts"] = new(12, 300, "320x180") { IsHeard = true, Tones = [(2, 440), (6, 660), (10, 440)] },
        ["mid-gop.ts"] = new(28, 500, "320x180"),
        ["pf-gray.mp4"] = new(2, 0, "320x180") { Luma = (41, 210) }, // blue and yellow. The file has them in full range, as 29 and 226
        ["rate-change.ts"] = new(8, 200, "320x180") { IsHeard = true, Tones = [(2, 440), (6, 660)] },
        ["raw-bgr24.avi"] = new(1, 10, "160x90") { Converted = "null" },
        ["res-change.ts"] = new(12, 300, "1280x720") { LastShape = "960:720:160:0" },
    };

    public static TheoryData<string> Names => [.. _answers.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Category", "Long")]
    public async Task Each_looks_and_sounds_as_it_should_or_is_refused_with_its_reason(string name)
    {
        var (file, answer) = (await ReportedFiles.MakeAsync(name), _answers[name]);
        var encoding = Pipeline.RunAsync(file, new());
        if (answer.Refusal is { } reason)
        {
            Assert.Contains(reason, (await Assert.ThrowsAsync<MediaUnusableException>(() => encoding)).Message, StringComparison.Ordinal);
            return;
        }

        var video = await encoding;
        video.AssertPassed();
        var faults = await FaultsAsync(file, answer, await HlsVideo.OpenAsync(new(video.Master)));
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private static async Task<List<string>> FaultsAsync(string source, Answer answer, HlsVideo played)
    {
        List<string> faults = [];
        void Expect(bool holds, string fault) => faults.AddRange(holds ? [] : [fault]);
        foreach (var track in played.Tracks)
        {
            Expect(Math.Abs(track.Seconds - answer.Seconds) < 0.25, $"{track.Name} lasts {track.Seconds} s");
            var messages = (
                await Tool.RunAsync(
                    "ffmpeg",
                    ["-v", "warning", .. track.Input, .. "-fps_mode passthrough -enc_time_base:v 1/90000 -f null -".Split(' ')]
                )
            ).Messages;
            Expect(messages.Length == 0, $"{track.Name}: {messages}");
        }

        var picture = played.Video.First();
        Expect(picture.Attributes["RESOLUTION"] == answer.Size, picture.Attributes["RESOLUTION"]);
        var frames = (await Tool.ProbeAsync(picture.Input, "v:0", "packet=pts")).Count;
        var filled = picture.Seconds * double.Parse(picture.Attributes["FRAME-RATE"], CultureInfo.InvariantCulture); // with repeats
        Expect(answer.Frames == 0 || (frames >= answer.Frames && frames <= Math.Max(answer.Frames, filled + 1)), $"{frames} frames");

        if (answer.InterlacedFrom is { } from)
        {
            var found = Fields().Matches(await SeeAsync(picture, $"select='gte(t,{from})',idet"))[^1];
            var combed =
                int.Parse(found.Groups["top"].Value, CultureInfo.InvariantCulture)
                + int.Parse(found.Groups["bottom"].Value, CultureInfo.InvariantCulture);
            Expect(combed * 2 < int.Parse(found.Groups["progressive"].Value, CultureInfo.InvariantCulture), found.Value);
        }

        if (answer.Luma is { } luma)
        {
            var levels = Luma()
                .Matches(await SeeAsync(picture, "signalstats,metadata=print"))
                .ToLookup(
                    match => match.Groups["end"].Value,
                    match => double.Parse(match.Groups["value"].Value, CultureInfo.InvariantCulture),
                    StringComparer.Ordinal
                );
            Expect(
                Math.Abs(levels["LOW"].Min() - luma.Low) <= 4 && Math.Abs(levels["HIGH"].Max() - luma.High) <= 4,
                $"luma from {levels["LOW"].Min()} to {levels["HIGH"].Max()}"
            );
        }

        if (answer.LastShape is { } shape)
        {
            var seen = await SeeAsync(picture, $"select='gt(t,{answer.Seconds - 2})',cropdetect=round=2");
            Expect(seen.Contains($"crop={shape}", StringComparison.Ordinal), seen[^200..]);
        }

        if (answer.Converted is { } conversion)
        {
            var likeness = (
                await Tool.RunAsync(
                    "ffmpeg",
                    [
                        "-v",
                        "info",
                        "-nostats",
                        .. picture.Input,
                        "-i",
                        source,
                        "-lavfi",
                        $"[0:v]format=gbrp[a];[1:v]{conversion},format=yuv420p,format=gbrp[b];[a][b]psnr",
                        "-f",
                        "null",
                        "-",
                    ]
                )
            ).Messages;
            Expect(double.Parse(Likeness().Match(likeness).Groups["value"].Value, CultureInfo.InvariantCulture) > 28, likeness[^200..]);
            Expect(
                (await Tool.ProbeAsync(picture.Input, "v:0", "stream=color_space,color_transfer,color_primaries"))[0]
                    == "bt709,bt709,bt709",
                "not tagged as BT.709"
            );
        }

        await CheckSoundAsync(answer, played, Expect);
        return faults;
    }

    private static async Task CheckSoundAsync(Answer answer, HlsVideo played, Action<bool, string> expect)
    {
        expect(
            answer.Sounds == 0
                || played.Audio.Select(track => track.Attributes["NAME"]).Distinct(StringComparer.Ordinal).Count() == answer.Sounds,
            "names of the sounds"
        );
        if (!answer.IsHeard)
        {
            return;
        }

        var heard = (
            await Tool.RunAsync(
                "ffmpeg",
                ["-v", "info", "-nostats", .. played.Audio.First().Input, .. "-af silencedetect=noise=-45dB:d=0.1 -f null -".Split(' ')]
            )
        ).Messages;
        expect(!heard.Contains("silence_start", StringComparison.Ordinal), heard[^300..]);
        var pcm = Path.Combine(Sources.NewFolder("heard"), "sound.raw");
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", .. played.Audio.First().Input, .. "-ac 1 -ar 48000 -f s16le".Split(' '), pcm]);
        var samples = await File.ReadAllBytesAsync(pcm, Ct);
        foreach (var (at, hertz) in answer.Tones)
        {
            var second = samples.AsSpan(at * 96_000, 96_000);
            var rises = 0;
            for (var i = 2; i < second.Length; i += 2)
            {
                rises +=
                    BinaryPrimitives.ReadInt16LittleEndian(second[(i - 2)..]) < 0
                    && BinaryPrimitives.ReadInt16LittleEndian(second[i..]) >= 0
                        ? 1
                        : 0;
            }

            expect(Math.Abs(rises - hertz) <= 3, $"{rises} Hz at {at} s");
        }
    }

    /// <summary>Returns a filter's messages about the picture.</summary>
    private static async Task<string> SeeAsync(HlsTrack track, string filter) =>
        (await Tool.RunAsync("ffmpeg", ["-v", "info", "-nostats", .. track.Input, "-vf", filter, "-f", "null", "-"])).Messages;

    [GeneratedRegex(
        @"Multi frame detection: TFF:\s*(?<top>\d+) BFF:\s*(?<bottom>\d+) Progressive:\s*(?<progressive>\d+)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Fields();

    [GeneratedRegex(@"signalstats\.Y(?<end>LOW|HIGH)=(?<value>[0-9.]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Luma();

    [GeneratedRegex("PSNR .*average:(?<value>[0-9.]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Likeness();

    /// <param name="Seconds">The duration of every track.</param>
    /// <param name="Frames">The minimum number of frames; 0 if they are not counted.</param>
    /// <param name="Size">The size of the largest rendition.</param>
    private sealed record Answer(double Seconds, int Frames, string Size)
    {
        public Answer(string refusal)
            : this(0, 0, "") => Refusal = refusal;

        public string? Refusal { get; }

        /// <summary>True if there must be sound from beginning to end.</summary>
        public bool IsHeard { get; init; }

        public IReadOnlyList<(int At, int Hertz)> Tones { get; init; } = [];

        /// <summary>The number of differently named audio tracks; 0 if they are not counted.</summary>
        public int Sounds { get; init; }

        /// <summary>
        /// The second from which the source is interlaced, or <see langword="null"/>. The fine lines of a test picture always resemble
        /// fields a little.
        /// </summary>
        public int? InterlacedFrom { get; init; }

        /// <summary>The 10th and 90th percentile. The extremes depend on the encoder's ringing.</summary>
        public (int Low, int High)? Luma { get; init; }

        /// <summary>What <c>cropdetect</c> finds between the bars of the last two seconds.</summary>
        public string? LastShape { get; init; }

        /// <summary>The filter that converts the source to the expected picture.</summary>
        public string? Converted { get; init; }
    }
}
