using Media.Tests.Kinds;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;

namespace Media.Tests.Seeking;

/// <summary>Compares audio that is encoded in four parts with the same audio in one.</summary>
public sealed class AudioPartTests
{
    private const int Rate = 48_000;

    /// <summary>No whole number of its periods fits an AAC frame. Its end shows drift.</summary>
    private const string Tone = "sine=f=313.7:r=48000:d=22,apad=whole_dur=24";

    private static readonly MediaSettings _parts = Pipeline.Quick with { SegmentSeconds = 3, AudioPartSegments = 2 };

    /// <param name="maxShiftMs">How inexact the source's timestamps are.</param>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mkv", "-c:a flac", 2)]
    [InlineData("mp4", "-c:a aac", 0, Traits = ["Category", "Long"])]
    [InlineData("mp4", "-c:a aac -ar 32000 -output_ts_offset 7", 1, Traits = ["Category", "Long"])]
    [InlineData("mp4", "-c:a aac -bsf:a setts=ts=TS+400*sin(N)", 20, Traits = ["Category", "Long"])]
    [InlineData("mkv", "-c:a libopus", 2, Traits = ["Category", "Long"])]
    [InlineData("ts", "-c:a ac3 -ac 6", 2, Traits = ["Category", "Long"])]
    [InlineData("mp3", "-vn -q:a 2 -ar 44100", 1, Traits = ["Category", "Long"])]
    [InlineData("wav", "-vn", 0, Traits = ["Category", "Long"])]
    [InlineData("flac", "-vn", 0, Traits = ["Category", "Long"])]
    public async Task Joins_have_no_click_and_no_drift(string container, string options, int maxShiftMs)
    {
        var (whole, parts) = await EncodeAsync(await MakeAsync(container, options, Tone));

        // Two samples of a tone predict the third. A jump by one sample would be off by up to 0.005.
        var factor = 2 * Math.Cos(Math.Tau * 313.7 / Rate);
        Assert.InRange(Roughness(parts), 0, Roughness(whole) + 0.001);
        Assert.InRange(Math.Abs(EndOfTone(parts) - EndOfTone(whole)), 0, 2 + (maxShiftMs * Rate / 1000));
        if (maxShiftMs == 0)
        {
            // The encoder's noise differs between runs, so each part must be nearer to the whole than if it were shifted by a sample.
            Assert.All([0, 6, 12, 18], second => Assert.Equal(0, ((int[])[-1, 0, 1]).MinBy(shift => Distance(second + 1, shift))));
        }

        double Distance(int second, int shift) => Enumerable.Range(second * Rate, 2 * Rate).Sum(i => Math.Abs(parts[i + shift] - whole[i]));

        double Roughness(float[] x) => Enumerable.Range(Rate, 20 * Rate).Max(i => Math.Abs(x[i + 1] - (factor * x[i]) + x[i - 1]));
    }

    /// <summary>Attacks make the encoder change its windows, on which both sides of a join must agree.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task Attacks_at_a_join_are_as_exact_as_in_one_part()
    {
        var source = await MakeAsync("wav", "-vn", "aevalsrc='0.5*sin(5000*t)*exp(-90*mod(t,0.0937))+0.1*sin(900*t)':s=48000:d=24");
        var ((whole, parts), original) = (await EncodeAsync(source), await SamplesAsync(source));
        Assert.All([6, 12, 18], second => Assert.InRange(Error(parts, (second * Rate) - 2048, 4096), 0, Error(whole, Rate, 22 * Rate)));

        float Error(float[] x, int start, int count) => Enumerable.Range(start, count).Max(i => Math.Abs(x[i] - original[i]));
    }

    [Theory]
    [InlineData("mp4", "sine=r=48000:d=2")]
    [InlineData("mkv", "sine=r=48000:d=2")]
    [InlineData("mkv", "sine=r=48000:d=2,asetpts=PTS+20/TB")]
    [Trait("Category", "Long")]
    public async Task Parts_outside_a_short_track_are_silent(string container, string audio)
    {
        var (whole, parts) = await EncodeAsync(await MakeAsync(container, "-c:a aac -copyts -map 0 -map 1 -map 1", audio));
        Assert.InRange(EndOfTone(parts) - EndOfTone(whole), -100, 100);
        Assert.InRange(parts.Take((3 * Rate)..(19 * Rate)).Max(), 0, 0.001);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_part_in_which_the_channels_change_keeps_its_place()
    {
        var joined = await Clips.JoinAsync(
            await Clips.MakeAsync("ac3", "-ac 2", "sine=r=48000:d=16"),
            await Clips.MakeAsync("ac3", "-ac 6", "sine=r=48000:d=6,apad=whole_dur=8")
        );
        var (whole, parts) = await EncodeAsync(await Clips.RemuxAsync(joined, "mkv"));
        Assert.InRange(EndOfTone(parts) - EndOfTone(whole), -100, 100);
        Assert.All(parts[Rate..(21 * Rate)].Chunk(Rate / 20), moment => Assert.InRange(moment.Max(), 0.03, 0.3));
    }

    private static int EndOfTone(float[] samples) => Array.FindLastIndex(samples, sample => Math.Abs(sample) > 0.03);

    private static Task<string> MakeAsync(string container, string options, string audio) =>
        Clips.MakeAsync(container, $"{Clips.H264} -g 5 {options}", "color=gray:s=64x48:r=5:d=24", audio);

    /// <summary>Also checks that the outline and both encodings have the same segments.</summary>
    private static async Task<(float[] Whole, float[] Parts)> EncodeAsync(string source)
    {
        var folder = Sources.NewFolder("plan");
        var plan = await new MediaPlanner(Pipeline.Ffmpeg).PlanAsync(new(source), folder, _parts, null, Ct);
        Assert.Equal([0, 2, 4, 6], AudioPart.Of(plan).Select(part => part.FirstSegment));
        var (whole, parts) = (await RunAsync([AudioPart.Whole]), await RunAsync(AudioPart.Of(plan)));
        Assert.Equal(whole.Track.Segments.Select(each => each.Start), parts.Track.Segments.Select(each => each.Start));
        Assert.Equal(whole.Track.EndSeconds, parts.Track.EndSeconds, 0.025);
        Assert.Equal(
            parts.Track.Segments.Select(each => Math.Round((double)each.Duration / parts.Track.Timescale, 6)).SkipLast(1),
            OutlineBuilder.Build(plan, 1).Tracks[^1].Seconds.SkipLast(1)
        );
        return (whole.Samples, parts.Samples);

        async Task<(TrackPart Track, float[] Samples)> RunAsync(IReadOnlyList<AudioPart> ranges)
        {
            var scratch = Sources.NewFolder("audio");
            SourceFile file = new(plan.Normalized?.PathIn(folder) ?? source);
            List<AudioResult> results = [];
            foreach (var range in ranges)
            {
                results.Add(await new AudioEncoder(Pipeline.Ffmpeg).EncodePartAsync(plan, range, file, scratch, null, offer: null, Ct));
            }

            Assert.Single(results.DistinctBy(result => result.Tracks[^1].Init.Sha256));
            var all = AudioResult.Join(results);
            Assert.Empty(all.Damaged);
            return (
                all.Tracks[^1],
                await SamplesAsync(await Clips.JoinAsync([.. all.Tracks[^1].Files.Select(each => each.PathIn(scratch))]))
            );
        }
    }

    private static async Task<float[]> SamplesAsync(string path)
    {
        var raw = await Sources.MakeAsync("samples", "raw", ["-i", path, "-ac", "1", "-ar", $"{Rate}", "-f", "f32le"]);
        return System.Runtime.InteropServices.MemoryMarshal.Cast<byte, float>(await File.ReadAllBytesAsync(raw, Ct)).ToArray();
    }
}
