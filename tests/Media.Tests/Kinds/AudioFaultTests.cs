using Lifecycle.Contracts.Media;
using VideoPlatform.Media;
using VideoPlatform.Media.Encoders;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class AudioFaultTests
{
    private const string Silent = "default_audio_silent";
    private const string Cancels = "audio_channels_cancel";
    private const string Voice = "0.1*sin(880*PI*t)";
    private const string Other = "0.1*sin(2000*PI*t)";

    private static readonly MediaSettings _settings = Pipeline.Quick with { MeasuresAudio = true };

    /// <param name="tracks">The channels of each track.</param>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("", $"{Voice}|{Other}")]
    [InlineData("", $"{Voice}|0")]
    [InlineData("", $"{Voice}+0.5*{Other}|-{Voice}+0.5*{Other}")] // very wide
    [InlineData("", $"{Voice}|if(lt(t\\,0.5)\\,-1\\,1)*{Voice}")]
    [InlineData("", "0|0", "0")]
    [InlineData("", Voice, "0|0")]
    [InlineData("", $"0.1*{Voice}", Other)] // quiet
    [InlineData("", $"0.001*{Voice}|-0.001*{Voice}")]
    [InlineData(Silent, "0|0", Voice, Traits = ["Ffmpeg", "Sample"])]
    [InlineData(Silent, "0.001*(random(0)-0.5)", "0", Voice)]
    [InlineData(Cancels, $"{Voice}|-{Voice}", Traits = ["Ffmpeg", "Sample"])]
    [InlineData(Cancels, $"{Voice}|-0.7*{Voice}")]
    [InlineData($"{Silent} {Cancels}", "0", $"{Voice}|-{Voice}")]
    public async Task Audio_that_viewers_would_miss_gets_a_warning_and_is_audible_once_corrected(string warnings, params string[] tracks)
    {
        var source = await ClipAsync(tracks);
        Assert.Equal(warnings, string.Join(' ', (await Pipeline.RunAsync(source, _settings)).Report.Warnings!.Select(each => each.Code)));

        var correction = await CorrectionOfAsync(source);
        Assert.Equal(warnings == "", correction == AudioCorrection.None);
        if (warnings != "")
        {
            Assert.InRange(Mono(await CorrectedAsync(source, correction)).Amplitude(440), 0.08, 0.11);
        }
    }

    [Fact]
    public async Task An_inversion_keeps_what_only_one_side_has()
    {
        var source = await ClipAsync($"{Voice}|-{Voice}+0.2*{Other}");
        var heard = await CorrectedAsync(source, await CorrectionOfAsync(source));

        Assert.Equal((0, 0.02), (Math.Round(heard.Amplitude(1000), 2), Math.Round(heard.Amplitude(1000, channel: 1), 2)));
    }

    [Fact]
    public async Task Music_before_an_inverted_talk_stays_audible_too()
    {
        var source = await ClipAsync($"{Voice}|if(lt(t\\,1)\\,1\\,-1)*{Voice}");
        var heard = Mono(await CorrectedAsync(source, await CorrectionOfAsync(source)));

        Assert.All([heard.Amplitude(440, 0.4), heard.Amplitude(440, 2)], level => Assert.InRange(level, 0.09, 0.11));
    }

    [Fact]
    public void A_few_notification_sounds_are_silence_but_a_description_never_becomes_the_default()
    {
        TrackLevels desktop = new("audio-1", IsDescription: false, SoundSeconds: 8, 0, 8);
        TrackLevels speech = new("audio-2", IsDescription: false, SoundSeconds: 2400, 0, 2400);

        Assert.Equal(new("audio-2"), AudioCorrection.None.Mending([desktop, speech]));
        Assert.Equal(AudioCorrection.None, AudioCorrection.None.Mending([desktop, speech with { IsDescription = true }]));
    }

    [Fact]
    public async Task Parts_of_long_audio_count_together_unless_one_was_not_measured()
    {
        var source = await MakeAsync("wav", "", $"aevalsrc={Voice}|if(lt(t\\,2)\\,0\\,-1)*{Voice}:d=8");
        var plan = await Pipeline.PlanAsync(source, _settings with { SegmentSeconds = 1, AudioPartSegments = 4 });
        List<AudioResult> parts = [];
        foreach (var part in AudioPart.Of(plan))
        {
            parts.Add(
                await new AudioEncoder(Pipeline.Ffmpeg).EncodePartAsync(plan, part, new(source), Sources.NewFolder("part"), null, null, Ct)
            );
        }

        Assert.False(parts[0].Levels![0].Cancels);
        Assert.True(AudioResult.Join(parts).Levels![0].Cancels);
        Assert.Null(AudioResult.Join([parts[0] with { Levels = null }, .. parts[1..]]).Levels);
    }

    private static Task<string> ClipAsync(params string[] tracks) =>
        MakeAsync(
            "mka",
            $"-c:a flac {string.Join(' ', tracks.Select((_, i) => $"-map {i}"))}",
            [.. tracks.Select(channels => $"aevalsrc={channels}:s=48000:d=3")]
        );

    private static async Task<AudioCorrection> CorrectionOfAsync(string source) =>
        AudioCorrection.None.Mending((await Pipeline.EncodeAsync(source, _settings)).Audio!.Levels!);

    private static async Task<Heard> CorrectedAsync(string source, AudioCorrection correction)
    {
        var video = await Pipeline.RunAsync(source, _settings with { AudioCorrection = correction });
        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        Assert.Equal(video.Catalogue.Audio[0], Assert.Single(video.Catalogue.Audio, track => track.IsDefault));
        return await Heard.OfAsync(video);
    }

    private static Heard Mono(Heard heard) => new(1, [.. heard.Samples.Chunk(heard.Channels).Select(channels => channels.Average())]);
}
