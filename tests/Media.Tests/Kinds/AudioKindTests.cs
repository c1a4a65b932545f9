using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class AudioKindTests
{
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp3", "mp3", "-ac 1", "-ac 2")]
    [InlineData("ogg", "ogg", "-c:a vorbis -strict -2 -ac 2", "-c:a vorbis -strict -2 -ac 2")]
    [InlineData("ac3", "mkv", "-ac 2", "-ac 6")]
    [InlineData("ac3", "mp4", "-ac 6", "-ac 1", Traits = ["Category", "Long"])]
    [InlineData("mp3", "mp3", "-ar 44100", "-ar 32000 -ac 2", Traits = ["Category", "Long"])]
    [InlineData("ogg", "ogg", "-c:a libopus", "-c:a libopus", Traits = ["Category", "Long"])]
    [InlineData("aac", "aac", "-ar 48000", "-ar 32000 -ac 2", Traits = ["Category", "Long"])]
    [InlineData("ts", "ts", "-ac 2", "-ac 1", Traits = ["Category", "Long"])]
    public async Task Joined_parts_follow_each_other(string format, string container, string first, string second)
    {
        var bare = format == "mp3" ? "-write_xing 0 -id3v2_version 0" : "";
        var source = await JoinAsync(
            await MakeAsync(format, $"{first} {bare}", Tones(2, 440)),
            await MakeAsync(format, $"{second} {bare}", Tones(1, 1000))
        );
        if (container != format)
        {
            source = await Sources.MakeAsync(
                "joined",
                container,
                ["-i", source, .. Sources.Inputs(Gray), .. $"{H264} -c:a copy".Split(' ')]
            );
        }
        var heard = await Heard.OfAsync(await PublishAsync(source));
        Assert.Equal(3, heard.Seconds, 0.15);
        Assert.All([heard.Amplitude(440, 1.8), heard.Amplitude(1000, 2.15), heard.Amplitude(1000, 2.8)], level =>
            Assert.InRange(level, 0.05, 0.15)
        );
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp3", "mp3")]
    [InlineData("ac3", "ts")]
    [InlineData("ac3", "mkv", Traits = ["Category", "Long"])]
    [InlineData("aac", "aac", Traits = ["Category", "Long"])]
    public async Task Stereo_after_a_mono_beginning_keeps_its_sides(string format, string container)
    {
        // The mono part outlasts what a probe reads.
        var bare = format == "mp3" ? "-write_xing 0 -id3v2_version 0" : "";
        var mono = await MakeAsync(format, bare, Tones(6, 440));
        var source = await JoinAsync(mono, await MakeAsync(format, bare, Tones(2, 700, 1000)));
        var heard = await Heard.OfAsync(await PublishAsync(container == format ? source : await RemuxAsync(source, container)));
        Assert.Equal(2, heard.Channels);
        Assert.All([heard.Amplitude(440), heard.Amplitude(700, 7), heard.Amplitude(1000, 7, channel: 1)], level =>
            Assert.InRange(level, 0.06, 0.11)
        );
        Assert.InRange(heard.Amplitude(1000, 7), 0, 0.01);
        Assert.Equal(1, (await Pipeline.PlanAsync(mono, Settings)).Audio[0].Channels);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Segments_that_were_offered_before_a_change_are_whole_and_keep_their_files()
    {
        var source = await JoinAsync(await MakeAsync("ac3", "-ac 1", Tones(3.5, 440)), await MakeAsync("ac3", "-ac 2", Tones(2, 440)));
        // The process lingers, so that its segments are read before it fails.
        using var ffmpeg = await Pipeline.FfmpegAfterAsync("ffmpeg \"$@\" && exit; until [ -e offered ]; do sleep 0.05; done; exit 1");
        var scratch = Sources.NewFolder("audio");
        List<SegmentPart> offered = [];
        var result = await new AudioEncoder(ffmpeg).EncodeAsync(
            await Pipeline.PlanAsync(source, Settings),
            new(source),
            scratch,
            null,
            OfferAsync,
            Ct
        );
        Assert.NotEmpty(offered);
        Assert.All(offered.Zip(result.Tracks[0].Segments), pair => Assert.Equal(pair.First with { File = pair.Second.File }, pair.Second));
        Assert.Empty(result.Files.IntersectBy(offered.Select(segment => segment.File.Name), file => file.Name));

        async Task<bool> OfferAsync(int first, IReadOnlyList<TrackPart> parts, CancellationToken ct)
        {
            offered.AddRange(parts[0].Segments);
            await File.WriteAllTextAsync(Path.Combine(Directory.GetDirectories(scratch, "work-*")[0], "offered"), "", ct);
            return true;
        }
    }

    [Theory]
    [InlineData("FL FR", "pcm_s16le")]
    [InlineData("FR FL", "pcm_s24be", Traits = ["Category", "Long"])]
    [InlineData("FL FR FC LFE BL BR", "pcm_s24le", Traits = ["Category", "Long"])]
    public async Task A_stream_for_each_speaker_is_one_track(string names, string codec)
    {
        var speakers = names.Split(' ');
        var tones = speakers.Select(name => $"{Tones(1, name switch { "FL" => 440, "FR" => 1000, "FC" => 700, _ => 100 })}:c={name}");
        var video = await PublishAsync(
            await MakeAsync("mov", $"{string.Concat(speakers.Select((_, i) => $"-map {i} "))}-c:a {codec}", [.. tones])
        );
        Assert.Single(video.Catalogue.Audio);
        var heard = await Heard.OfAsync(video);
        Assert.Equal(
            [0.1, 0, 0, 0.1, speakers.Contains("FC") ? 0.07 : 0],
            [
                heard.Amplitude(440),
                heard.Amplitude(1000),
                heard.Amplitude(440, channel: 1),
                heard.Amplitude(1000, channel: 1),
                heard.Amplitude(700),
            ],
            (one, other) => Math.Abs(one - other) < 0.01
        );
    }

    [Theory]
    [InlineData("mkv", 3)]
    [InlineData("mkv", 6, Traits = ["Category", "Long"])]
    [InlineData("avi", 10, Traits = ["Category", "Long"])]
    public async Task Every_channel_without_a_layout_is_heard(string container, int channels)
    {
        int[] tones = [.. Enumerable.Range(2, channels).Select(i => i * 200)];
        var heard = await Heard.OfAsync(await PublishAsync(await MakeAsync(container, "-c:v mpeg4 -c:a pcm_s16le", Gray, Tones(1, tones))));
        Assert.All(tones, tone => Assert.InRange(Math.Max(heard.Amplitude(tone), heard.Amplitude(tone, channel: 1)), 0.05, 0.11));
    }

    [Theory]
    [InlineData("webm", 4)]
    [InlineData("ogg", 9, Traits = ["Category", "Long"])]
    public async Task Ambisonic_audio_is_heard(string container, int channels)
    {
        var plain = await MakeAsync("webm", "-c:a libopus -mapping_family 255", Tones(1, [440, .. new int[channels - 1]]));
        var source = await RemuxAsync(await ReplaceAsync(plain, "80BB00000000FF", "80BB0000000002"), container); // rate, gain, family
        Assert.Equal(0.1, (await Heard.OfAsync(await PublishAsync(source, "spatial_audio_left_out"))).Amplitude(440), 0.02);
    }

    [Theory]
    [InlineData("ipcm", "s24le", 24)]
    [InlineData("fpcm", "f32le", 32)]
    [InlineData("ipcm", "s32be", 32, Traits = ["Category", "Long"])]
    [InlineData("fpcm", "f64be", 64, Traits = ["Category", "Long"])]
    public async Task PCM_in_MP4_is_clean_or_refused(string entry, string format, byte bits)
    {
        var config = Box.Write("pcmC", [0, 0, 0, 0, format[3] == 'l' ? (byte)1 : (byte)0, bits]);
        var source = await ChangeAsync(await MakeAsync("mov", $"-c:a pcm_{format}", Tones(1, 440)), "stsd", body =>
            [.. body[..8], .. Box.Write(entry, [.. Box.Fields(0, 1, 0, 0, 0x10010, 0, 48_000u << 16), .. config])]
        );
        if (await IsFfmpeg5Async())
        {
            Assert.Contains("pcm", (await Assert.ThrowsAsync<MediaUnusableException>(() => PublishAsync(source))).Message);
            return;
        }
        var heard = await Heard.OfAsync(await PublishAsync(source));
        Assert.Equal(0.1, heard.Amplitude(440), 0.01);
        Assert.InRange(heard.Samples.Max(), 0.09, 0.13);
    }
}
