using System.Runtime.InteropServices;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>What viewers get of a recording of the <see cref="Classroom"/>, decoded from its HLS.</summary>
internal sealed class Lesson
{
    private const double MaxOffsetSeconds = 0.08;

    /// <summary>Frames are sampled this often, so that their times need not be read.</summary>
    private const int SamplesPerSecond = 200;

    private const int AudioRate = 8000;

    /// <summary>A busy machine drops frames. A lost slice would be a second.</summary>
    private const double MaxStepSeconds = 0.7;

    private readonly List<(double At, int Number)> _frames = [];
    private readonly List<double> _beeps = [];
    private readonly List<double> _cornerChanges = [];

    public double Seconds { get; private set; }

    /// <summary>The lengths of the classroom's time that the video leaves out.</summary>
    public List<double> Jumps => [.. Steps.Select(step => step.Shown - step.Passed).Where(seconds => Math.Abs(seconds) > MaxStepSeconds)];

    /// <summary>The longest time without a new frame of the camera in the corner.</summary>
    public double MaxCornerStillSeconds => _cornerChanges.Append(Seconds).Zip(_cornerChanges.Prepend(0), (to, from) => to - from).Max();

    private IEnumerable<(double Passed, double Shown)> Steps =>
        _frames.Zip(_frames.Skip(1), (one, next) => (next.At - one.At, (next.Number - one.Number) / (double)Classroom.FramesPerSecond));

    /// <summary>How much later than its frame each beep comes, in seconds. Frames are late by chance, so the nearby ones vote.</summary>
    private List<double> Offsets =>
        [
            .. _beeps
                .Select(beep =>
                    _frames
                        .Where(frame => Math.Abs(frame.At - beep) < 0.25)
                        .Select(frame => Math.IEEERemainder(beep - frame.At + frame.Number / (double)Classroom.FramesPerSecond, 1))
                        .ToList()
                )
                .Where(votes => votes.Count > 0)
                .Select(Median),
        ];

    public static async Task<Lesson> WatchAsync(Platform platform, Account owner, Guid video, TimeSpan? within = null)
    {
        Assert.Equal("READY", await platform.EndStateAsync(video, within, owner.Http));
        var token = (await owner.PostAsync($"/api/v1/videos/{video}/playback-tokens", new { expires_in = 3600 })).GetProperty("token");
        var folder = Directory.CreateTempSubdirectory("videoplatform-lesson-");
        try
        {
            var (bars, corner, audio) = ($"{folder.FullName}/bars", $"{folder.FullName}/corner", $"{folder.FullName}/audio");
            var sampled = $"fps={SamplesPerSecond}:start_time=0";
            await Tool.CheckedAsync(
                "ffmpeg",
                [
                    .. (string[])["-v", "error", "-i", $"{platform.ManifestOf(video)}?token={token}"],
                    .. (string[])
                        [
                            "-vf",
                            $"crop=iw/2:ih/18:0:ih/12,scale={Classroom.Bits}:1:flags=area,format=gray,{sampled}",
                            "-f",
                            "rawvideo",
                            bars,
                        ],
                    .. (string[])
                        ["-vf", $"crop=iw/5:ih/5:iw*0.76:ih*0.76,scale=4:4:flags=area,format=rgb24,{sampled}", "-f", "rawvideo", corner],
                    .. (string[])["-af", $"aresample={AudioRate}:async=1:min_hard_comp=0.01:first_pts=0", "-ac", "1", "-f", "s16le", audio],
                    .. (string[])["-map", "0", "-c", "copy", "-f", "null", "-"], // ffmpeg would drop an unused rendition within a frame
                ]
            );
            Lesson lesson = new();
            lesson.ReadFrames(await File.ReadAllBytesAsync(bars, Ct));
            lesson.ReadCorner(await File.ReadAllBytesAsync(corner, Ct));
            lesson.ReadBeeps(MemoryMarshal.Cast<byte, short>((await File.ReadAllBytesAsync(audio, Ct)).AsSpan()));
            TestContext.Current.TestOutputHelper!.WriteLine($"{lesson}");
            return lesson;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Checks that the frames are in order, go on all the time, and leave out only the pauses.</summary>
    public void AssertFrames(params IReadOnlyList<double> pauses)
    {
        Assert.True(Steps.All(step => step.Shown > 0 && step.Passed < MaxStepSeconds), $"A frame is out of order, or frozen. {this}");
        Assert.True(Seconds - _frames[^1].At < MaxStepSeconds, $"The last frame is frozen. {this}");
        Assert.True(_frames.Count > Seconds * Classroom.FramesPerSecond / 2, $"Too few frames. {this}");
        Assert.True(Jumps.Count == pauses.Count && Jumps.Zip(pauses).All(each => Math.Abs(each.First - each.Second) < 0.3), $"{this}");
    }

    /// <summary>Checks every three beeps in a row. A single one also has the jitter of the classroom's own player.</summary>
    public void AssertSync(int fromBeep = 0)
    {
        var offsets = Offsets;
        Assert.True(offsets.Count >= Seconds * 0.98 - 2, $"Beeps are missing. {this}");
        Assert.True(
            MediansOfThree(offsets[fromBeep..]).All(offset => Math.Abs(offset) <= MaxOffsetSeconds),
            $"The audio is out of step. {this}"
        );
    }

    public override string ToString()
    {
        var offsets = Offsets;
        var medians = MediansOfThree(offsets).DefaultIfEmpty().ToList();
        return $"{Seconds:F2} s, {_frames.Count} frames, longest {Steps.Select(step => step.Passed).DefaultIfEmpty().Max():F2} s, "
            + $"jumps [{string.Join(' ', Jumps.Select(jump => $"{jump:F2}"))}], {offsets.Count} beeps, audio late by "
            + $"{1000 * medians.Min():F0} to {1000 * medians.Max():F0} ms (single beeps {1000 * offsets.DefaultIfEmpty().Min():F0} to "
            + $"{1000 * offsets.DefaultIfEmpty().Max():F0}, at the end {1000 * medians[^1]:F0}); "
            + $"beeps beyond {1000 * MaxOffsetSeconds} ms: "
            + string.Join(", ", offsets.Index().Where(IsOff).Take(40).Select(each => $"#{each.Index} {1000 * each.Item:F0}"));

        static bool IsOff((int Index, double Item) offset) => Math.Abs(offset.Item) > MaxOffsetSeconds;
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);

    private static IEnumerable<double> MediansOfThree(List<double> values) =>
        Enumerable.Range(0, Math.Max(0, values.Count - 2)).Select(first => Median(values.GetRange(first, 3)));

    private void ReadFrames(byte[] bars)
    {
        Seconds = bars.Length / (double)(Classroom.Bits * SamplesPerSecond);
        foreach (var (sample, row) in bars.Chunk(Classroom.Bits).Index())
        {
            var number = Enumerable.Reverse(row).Aggregate(0, (high, bar) => (high << 1) | ((high & 1) ^ (bar > 128 ? 1 : 0)));
            if (_frames.Count == 0 || _frames[^1].Number != number)
            {
                _frames.Add((sample / (double)SamplesPerSecond, number));
            }
        }
    }

    /// <summary>Firefox's fake camera changes only its colour.</summary>
    private void ReadCorner(byte[] pixels)
    {
        byte[]? last = null;
        foreach (var (sample, each) in pixels.Chunk(4 * 4 * 3).Index())
        {
            if (last is null || last.Zip(each).Any(pair => Math.Abs(pair.First - pair.Second) > 4))
            {
                _cornerChanges.Add(sample / (double)SamplesPerSecond);
                last = each;
            }
        }
    }

    private void ReadBeeps(ReadOnlySpan<short> samples)
    {
        for (var (at, lastLoud) = (0, 0); at < samples.Length; at++)
        {
            if (samples[at] is > 3000 or < -3000)
            {
                if (at - lastLoud > AudioRate / 4)
                {
                    _beeps.Add(at / (double)AudioRate);
                }

                lastLoud = at;
            }
        }
    }
}
