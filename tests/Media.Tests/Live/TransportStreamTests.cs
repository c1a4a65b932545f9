using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.MpegTs;

namespace Media.Tests.Live;

/// <summary>Tests SRT inputs, which ffmpeg writes and the product parses. The same track rule applies as for RTMP.</summary>
public sealed class TransportStreamTests
{
    [Theory]
    [InlineData("H.264", "AAC", 500, 20 * 48_000 / 1024)]
    [InlineData("H.264", "MP3", 500, 20 * 48_000 / 1152, "-c:v", "copy", "-c:a", "libmp3lame")]
    [InlineData(
        "HEVC",
        "MP2",
        500,
        20 * 48_000 / 1152,
        "-c:v",
        "libx265",
        "-preset",
        "ultrafast",
        "-x265-params",
        "keyint=50:log-level=none",
        "-c:a",
        "mp2",
        Traits = ["Category", "Thorough"]
    )]
    [InlineData(
        "H.264",
        "AAC",
        500,
        20 * 48_000 / 1024,
        "-c:v",
        "libx264",
        "-preset",
        "ultrafast",
        "-bf",
        "3",
        "-b_strategy",
        "0",
        "-x264-params",
        "open-gop=1:keyint=50",
        "-c:a",
        "copy",
        "-muxdelay",
        "0.7"
    )]
    public async Task Every_frame_is_seen(string picture, string sound, int pictures, int sounds, params string[] coding)
    {
        var seen = Read(await MakeAsync("whole", await LiveSources.PushAsync("25", 20), coding));
        var only = Assert.Single(seen.Generations);
        Assert.Equal((picture, sound), (only.Picture.Name, only.Sound.Name));
        Assert.Equal(pictures, only.Pictures.Count);
        Assert.InRange(only.Sounds.Count, sounds - 3, sounds + 3);
        seen.AssertWhole(20);
    }

    [Fact]
    public async Task Other_parameters_and_a_clock_that_begins_anew_go_on_in_a_generation_of_their_own()
    {
        byte[] both =
        [
            .. await File.ReadAllBytesAsync(await MakeAsync("first", await LiveSources.PushAsync("25", 20)), Ct),
            .. await File.ReadAllBytesAsync(
                await MakeAsync("second", await LiveSources.PushAsync("25", 10, "-ar", "44100", "-ac", "2")),
                Ct
            ),
        ];
        var seen = Read(both);
        Assert.Equal(
            [(1, 48_000), (2, 44_100)],
            seen.Generations.Select(generation => (generation.Sound.Channels, generation.Sound.SampleRate))
        );
        Assert.Equal(750, seen.Pictures.Count(frame => !frame.IsAgain));
        seen.AssertWhole(30);
    }

    [Fact]
    public async Task What_a_network_loses_costs_its_frames_and_nothing_else()
    {
        var whole = await File.ReadAllBytesAsync(await MakeAsync("whole", await LiveSources.PushAsync("25", 20)), Ct);
        for (var seed = 1; seed <= 50; seed++)
        {
            Random random = new(seed);
            var lost = whole.Chunk(7 * 188).Where((_, i) => i < 10 || random.Next(40) != 0).SelectMany(bytes => bytes).ToArray();
            var seen = Read(lost);
            Assert.Single(seen.Generations);
            Assert.InRange(seen.Pictures.Count, 400, 500);
            seen.AssertWhole(20);
        }
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Altered_bytes_are_refused_or_make_other_frames_and_break_nothing()
    {
        var whole = await File.ReadAllBytesAsync(await MakeAsync("whole", await LiveSources.PushAsync("25", 20)), Ct);
        for (var seed = 1; seed <= 60; seed++)
        {
            Random random = new(seed);
            var altered = whole.ToArray();
            for (var at = 20 * 188; at < altered.Length; at += 188)
            {
                altered[at + random.Next(1, 40)] = (byte)random.Next(256); // in the headers of packets and frames
            }

            var refusal = Record.Exception(() => Read(altered));
            Assert.True(refusal is null or InputRefusedException or InvalidDataException, $"seed {seed}: {refusal}");
        }
    }

    /// <summary>The platform cannot generate silence for these codecs, so it passes them to ffmpeg unchanged.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task What_the_rule_does_not_know_is_shown_as_it_came()
    {
        var source = await File.ReadAllBytesAsync(
            await MakeAsync("foreign", await LiveSources.PushAsync("25", 20), "-c:v", "mpeg2video", "-g", "25", "-c:a", "ac3"),
            Ct
        );
        GenerationQueue generations = new(TimeProvider.System);
        InputFeed feed = new("srt://a", generations);
        byte[] recorded = [.. source.Chunk(1316).SelectMany(bytes => feed.Add(bytes)), .. feed.Complete()];
        Assert.Equal(source, recorded);
        await foreach (var generation in generations.ReadAllAsync(Ct))
        {
            var (plan, sets) = await EncodingTests.EncodeAsync(generation);
            Assert.True(plan.HasAudio);
            Assert.Equal(20, sets.Sum(set => set[0].Seconds), 0.3);
        }
    }

    [Fact]
    public void What_is_no_transport_stream_is_refused_and_noise_harms_nothing()
    {
        for (var seed = 1; seed <= 20; seed++)
        {
            Random random = new(seed);
            TransportStreamReader reader = new();
            var noise = new byte[4 << 20];
            random.NextBytes(noise);
            if (seed % 2 == 0)
            {
                for (var at = 0; at < noise.Length; at += 188)
                {
                    // Makes packets of program tables.
                    (noise[at], noise[at + 1], noise[at + 2]) = (0x47, (byte)(random.Next(2) << 6), (byte)random.Next(3));
                }

                reader.Add(noise);
                Assert.Null(reader.Next());
            }
            else
            {
                Assert.Throws<InvalidDataException>(() => reader.Add(noise));
            }
        }
    }

    private static Task<string> MakeAsync(string name, string source, params string[] coding) =>
        Sources.MakeAsync(
            $"srt-{name}{string.Concat(coding)}",
            "ts",
            ["-i", source, .. coding.Length > 0 ? coding : ["-c", "copy"], "-f", "mpegts"]
        );

    private static SeenTracks Read(string path) => Read(File.ReadAllBytes(path));

    private static SeenTracks Read(byte[] stream)
    {
        SeenTracks seen = new();
        TransportStreamReader reader = new();
        foreach (var piece in stream.Chunk(1316))
        {
            reader.Add(piece);
            while (reader.Next() is { } message)
            {
                seen.Rule.Add(message);
            }
        }

        Assert.True(reader.IsKnown);
        reader.Complete();
        while (reader.Next() is { } message)
        {
            seen.Rule.Add(message);
        }

        seen.Complete();
        return seen;
    }
}
