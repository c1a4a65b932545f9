using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

/// <summary>Tests the rule for a broadcast's tracks, without a network: typical faults of encoders, and 200 random combinations.</summary>
public sealed class TrackRuleTests
{
    private const long Second = TrackClock.Second;

    [Fact]
    public async Task A_sound_that_comes_late_is_heard_from_where_it_begins_behind_silence()
    {
        var seen = Run(await PushAsync(), new EncoderFaults { SoundFrom = 5 });
        Assert.Equal((2, 1), (seen.Generations[0].Sound.Channels, seen.Generations[1].Sound.Channels)); // silence, then the real sound
        seen.AssertWhole(20);
        Assert.Equal(5, (seen.Sound.First(frame => frame.Data.Length > 100).Decode - seen.Generations[0].At) / (double)Second, 0.1);
    }

    [Fact]
    public async Task Where_a_track_stops_the_other_goes_on_with_silence_or_the_last_picture()
    {
        Run(await PushAsync(), new EncoderFaults { SoundUntil = 8 }).AssertWhole(20);
        var still = Run(await PushAsync(), new EncoderFaults { PictureUntil = 8 });
        still.AssertWhole(20);
        Assert.Contains(still.Pictures, frame => frame.IsAgain);
        Assert.Contains(
            Run(await PushAsync(), new EncoderFaults { SoundUntil = 8 }).Rule.Health.Report(null, null, default).Problems,
            problem => problem.Message.StartsWith("The input has no audio", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(-8000)]
    [InlineData(3_600_000)]
    [InlineData(-3_600_000)]
    public async Task Clocks_that_step_change_nothing(int milliseconds)
    {
        var seen = Run(await PushAsync(), new EncoderFaults { Jump = (8, milliseconds) });
        Assert.Single(seen.Generations);
        seen.AssertWhole(20);
        Assert.Equal(500, seen.Pictures.Count);
        Assert.All(seen.Sound.Zip(seen.Sound.Skip(1)), pair =>
            Assert.InRange(pair.Second.Decode - pair.First.Decode, Second / 60, Second / 30)
        );
    }

    [Fact]
    public async Task Sound_with_other_parameters_begins_a_generation_at_once_with_the_picture_that_stands()
    {
        List<FlvTag> tags =
        [
            .. await PushAsync(),
            .. (await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 10, "-ar", "44100", "-ac", "1"))).Later(20_020),
        ];
        var seen = Run(tags, new());
        Assert.Equal(2, seen.Generations.Count);
        Assert.Equal((1, 44_100), (seen.Generations[1].Sound.Channels, seen.Generations[1].Sound.SampleRate));
        seen.AssertWhole(30);
    }

    [Theory]
    [InlineData("hvc1", "parameters are invalid")]
    [InlineData("av01", "parameters are invalid")]
    [InlineData("vp09", "VP9")]
    public void Codecs_of_enhanced_RTMP_are_refused_by_name(string codec, string why)
    {
        // Enhanced RTMP sends the codec's name, then its parameters.
        FlvTag tag = new(FlvTag.Picture, 0, [0x90, .. System.Text.Encoding.ASCII.GetBytes(codec), .. new byte[40]]);
        var refusal = Assert.Throws<InputRefusedException>(() => new TrackRule().Add(tag.ToMessage()!.Value));
        Assert.Contains(why, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sound_alone_is_refused_with_what_to_do()
    {
        List<FlvTag> sound = [.. (await PushAsync()).Where(tag => tag.Type == FlvTag.Sound)];
        Assert.Contains(
            "set the encoder to H.264",
            Assert.Throws<InputRefusedException>(() => Run(sound, new())).Message,
            StringComparison.Ordinal
        );
    }

    /// <summary>As over SRT and WHIP, where the ingest misses the first key frame and gets no picture before the second.</summary>
    [Fact]
    public async Task Announced_video_has_20_s_for_its_first_key_frame()
    {
        List<FlvTag> tags = [.. await PushAsync(), .. (await PushAsync()).Later(20_020)];

        Assert.NotEmpty(Run(tags, new() { PictureGap = (-1, 19.5) }).Pictures);
        var refusal = Assert.Throws<InputRefusedException>(() => Run(tags, new() { PictureGap = (-1, 22.5) }));
        Assert.Contains("key frame interval", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>Encodes such faults. Each second begins with a flash and a beep, which must stay in sync.</summary>
    [Theory]
    [InlineData("clock back")]
    [InlineData("joined in the middle", Traits = ["Category", "Thorough"])]
    [InlineData("joined behind a key frame", Traits = ["Category", "Thorough"])]
    [InlineData("late sound", Traits = ["Category", "Long"])]
    [InlineData("no sound any more", Traits = ["Category", "Long"])]
    [InlineData("picture away", Traits = ["Category", "Long"])]
    [InlineData("sound away", Traits = ["Category", "Long"])]
    [InlineData("other sound", Traits = ["Category", "Long"])]
    public async Task What_is_bent_is_encoded_in_step(string what)
    {
        var push = await FlvFiles.ReadAsync(await LiveSources.FlashingAsync(16));
        var (faults, beeps) = what switch
        {
            "clock back" => (new EncoderFaults { Jump = (8, -8000) }, 16),
            "joined in the middle" => (new EncoderFaults { From = 3.1 }, 12),
            "joined behind a key frame" => (new EncoderFaults { From = 2.1 }, 12), // the next key frame comes 1.9 s later
            "late sound" => (new EncoderFaults { SoundFrom = 5 }, 11),
            "no sound any more" => (new EncoderFaults { SoundUntil = 7.5 }, 8),
            "picture away" => (new EncoderFaults { PictureGap = (4.5, 4) }, 16),
            "sound away" => (new EncoderFaults { SoundGap = (4.5, 4) }, 12),
            _ => (new EncoderFaults(), 32),
        };
        if (what == "other sound")
        {
            push = [.. push, .. (await FlvFiles.ReadAsync(await LiveSources.FlashingAsync(16, "-ar", "44100", "-ac", "1"))).Later(16_000)];
        }

        GenerationQueue generations = new(TimeProvider.System);
        InputFeed feed = new("rtmp://a/b", generations);
        feed.Add(FlvFiles.Header);
        foreach (var (i, tag) in push.Index())
        {
            if (faults.Apply(tag, i) is { } bent)
            {
                feed.Add(bent.ToBytes());
            }
        }

        feed.Complete();
        var (heard, seconds) = (0, 0.0);
        await foreach (var generation in generations.ReadAllAsync(Ct))
        {
            var (plan, sets) = await EncodingTests.EncodeAsync(generation);
            var picture = await EncodingTests.JoinAsync(sets, 0);
            var sound = await EncodingTests.JoinAsync(sets, plan.Renditions.Count);
            var (flashes, tones) = (await FlashesAsync(picture), await BeepsAsync(sound));
            Assert.All(tones.Skip(faults.From > 0 ? 1 : 0).Where(_ => what != "picture away"), tone =>
                Assert.InRange(flashes.Min(flash => Math.Abs(flash - tone)), 0, 0.045)
            );
            var (shown, heardSeconds) = (sets.Sum(set => set[0].Seconds), sets.Sum(set => set[^1].Seconds));
            Assert.Equal(shown, heardSeconds, 0.3);
            heard += tones.Count;
            seconds += shown;
        }

        Assert.Equal(what == "other sound" ? 32 : 16 - (faults.From > 0 ? 3.5 : 0), seconds, 0.4);
        Assert.Equal(beeps, heard);
    }

    private static async Task<List<double>> FlashesAsync(string path) =>
        Onsets(
            (
                await Tool.RunAsync(
                    "ffmpeg",
                    "-i",
                    path,
                    "-vf",
                    "scale=32:18,signalstats,metadata=print:key=lavfi.signalstats.YAVG:file=-",
                    "-f",
                    "null",
                    "-"
                )
            ).Output,
            120
        );

    private static async Task<List<double>> BeepsAsync(string path) =>
        Onsets(
            (
                await Tool.RunAsync(
                    "ffmpeg",
                    "-i",
                    path,
                    "-af",
                    "asetnsamples=480,astats=metadata=1:reset=1,ametadata=print:key=lavfi.astats.Overall.RMS_level:file=-",
                    "-f",
                    "null",
                    "-"
                )
            ).Output,
            -30
        );

    /// <summary>Returns the times at which a measured value rises above a limit.</summary>
    private static List<double> Onsets(string measured, double above)
    {
        List<double> found = [];
        var (at, was) = (0.0, false);
        foreach (var line in measured.Split('\n'))
        {
            if (line.Contains("pts_time:", StringComparison.Ordinal))
            {
                at = double.Parse(line.Split("pts_time:")[1], System.Globalization.CultureInfo.InvariantCulture);
            }
            else if (line.Contains('=', StringComparison.Ordinal))
            {
                var isAbove =
                    double.TryParse(line.Split('=')[1], System.Globalization.CultureInfo.InvariantCulture, out var value) && value > above;
                if (isAbove && !was)
                {
                    found.Add(at);
                }

                was = isAbove;
            }
        }

        return found;
    }

    /// <summary>Times must increase, both tracks cover the whole broadcast, and nothing lasts longer than it was sent.</summary>
    [Fact]
    public async Task Two_hundred_random_broadcasts_stay_whole()
    {
        var push = await PushAsync();
        List<FlvTag> changing =
        [
            .. push,
            .. (await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 10, "-ar", "44100", "-ac", "1"))).Later(20_020),
        ];
        for (var seed = 1; seed <= 200; seed++)
        {
            Random random = new(seed);
            double? At(bool mayBe = true) => mayBe && random.Next(3) == 0 ? Math.Round(random.NextDouble() * 18, 2) : null;
            var isSound = random.Next(2) == 0; // interrupts only one track: without both, there is nothing to continue with
            var length = random.Next(2) == 0 ? 20 : 30;
            EncoderFaults faults = new()
            {
                SoundFrom = At(isSound) ?? 0,
                SoundUntil = At(isSound) ?? 99,
                PictureUntil = 2 + (At(!isSound) ?? 99),
                Jump = (At() ?? 99, random.Next(-10_000_000, 10_000_000)),
                SoundOffset = random.Next(3) == 0 ? random.Next(-2000, 2000) : 0,
                SoundGap = (At(isSound) ?? 99, 6),
                PictureGap = (2 + (At(!isSound) ?? 99), 6),
                LossInterval = random.Next(4) == 0 ? random.Next(5, 50) : int.MaxValue,
            };
            var seen = Run(length == 20 ? push : changing, faults);
            try
            {
                seen.AssertWhole(faults.End(length));
            }
            catch (Exception exception) when (exception is Xunit.Sdk.XunitException)
            {
                Assert.Fail($"seed {seed}, {length} s, {faults}: {exception.Message}");
            }
        }
    }

    private static async Task<List<FlvTag>> PushAsync() => await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 20));

    private static SeenTracks Run(IReadOnlyList<FlvTag> tags, EncoderFaults faults)
    {
        SeenTracks seen = new();
        foreach (var (i, tag) in tags.Index())
        {
            if (faults.Apply(tag, i) is { } bent && bent.ToMessage() is { } message)
            {
                seen.Rule.Add(message);
            }
        }

        seen.Complete();
        return seen;
    }
}
