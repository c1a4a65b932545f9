using System.Buffers.Binary;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Flv;
using VideoPlatform.Media.Live.Matroska;
using VideoPlatform.Media.Live.MpegTs;
using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

/// <summary>Tests these codecs from their tags to segments. The tags are made here, because ffmpeg 5.1 cannot write them.</summary>
public sealed class Av1AndOpusTests
{
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("av1", 20, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("av1", 0, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("h264", 60, Traits = ["Ffmpeg", "Sample"])]
    public async Task Every_frame_is_encoded_and_audio_that_stops_is_filled(string codec, int opusMilliseconds)
    {
        var seen = await SeeAsync(codec, opusMilliseconds);
        EncoderQueue queue = new(TimeProvider.System);
        Array.ForEach([.. Mux(seen).Chunk(1000)], bytes => queue.Add(bytes));
        queue.Complete();

        var (plan, sets) = await EncodingTests.EncodeAsync(queue);

        Assert.Equal((25, true), (plan.Rate.PerSecond, plan.HasAudio));
        Assert.Equal(75, (await Tool.ProbeAsync(await EncodingTests.JoinAsync(sets, 0), "v", "packet=pts")).Count);
        Assert.InRange(sets.Sum(set => set[^1].Seconds), 2.9, 3.1);
        var audio = await EncodingTests.JoinAsync(sets, plan.Renditions.Count);
        var (_, silences) = await Tool.RunAsync("ffmpeg", ["-i", audio, .. "-af silencedetect=d=0.03 -f null -".Split(' ')]);
        Assert.Matches(opusMilliseconds == 0 ? @"silence_duration: (3|2\.9)" : @"silence_duration: 1\.[78]", silences);
    }

    [Theory]
    [InlineData("02000042955dfe1b8d5f3008")] // SVT-AV1
    [InlineData("0400000004000000674000085eabbfc3732be401")] // libaom, with a constant rate
    [InlineData("040000000400000065780000000a53000021afc8afc85eabbfc3732be401")] // with a decoder model
    [InlineData("1a2abbfc376802")] // a still picture
    public void A_sequence_header_tells_the_frame_size(string payload) =>
        Assert.Equal(new(0, 1920, 1080), Av1Sequence.Read(Convert.FromHexString(payload)));

    [Fact]
    public async Task Damaged_input_is_remuxed_the_same_in_any_pieces_and_does_not_grow()
    {
        var (random, valid) = (RunOrder.NewRandom(), Mux(await SeeAsync("av1", 20))[..8000]);
        for (var i = 0; i < 300; i++)
        {
            var bytes = valid.ToArray();
            for (var changes = 0; changes < 40; changes++)
            {
                bytes[(188 * random.Next(2, 42)) + random.Next(48)] = (byte)random.Next();
            }

            Av1Remuxer whole = new(),
                pieces = new();
            byte[] expected = [.. whole.Add(bytes), .. whole.Complete()];
            Assert.Equal(expected, (byte[])[.. bytes.Chunk(random.Next(376, 999)).SelectMany(pieces.Add), .. pieces.Complete()]);
            Assert.InRange(expected.Length, 0, 2 * bytes.Length);

            var packet = bytes.AsSpan(random.Next(4000), random.Next(800));
            Assert.Equal(packet, OpusAudio.Unpack(OpusAudio.Pack(packet)));
            Assert.InRange(OpusAudio.TicksOf(packet), 225, 10_800);
            Assert.InRange(Av1Units.FindSequence(packet, out var payload).Length, payload.Length, packet.Length);
            Assert.InRange(Av1Sequence.Read(packet).Width, 1, 1 << 16);
        }
    }

    private static byte[] Mux(SeenGeneration seen)
    {
        TransportStream stream = new(seen.Picture.StreamType, seen.Sound.StreamType);
        foreach (var frame in seen.Pictures.Concat(seen.Sounds).OrderBy(frame => frame.Decode))
        {
            stream.Write(frame.IsPicture, frame.Decode - seen.At, frame.Presentation - seen.At, frame.IsKey, frame.Data);
        }

        return stream.Take();
    }

    private static async Task<SeenGeneration> SeeAsync(string codec, int opusMilliseconds)
    {
        var video = codec == "av1" ? await Av1Async() : await FlvFiles.ReadAsync(await LiveSources.PushAsync("25", 3, "-an"));
        SeenTracks seen = new();
        foreach (var tag in video.Concat(opusMilliseconds > 0 ? await OpusAsync(opusMilliseconds) : []).OrderBy(tag => tag.Milliseconds))
        {
            if (tag.ToMessage() is { } message)
            {
                seen.Rule.Add(message);
            }
        }

        seen.Complete();
        return Assert.Single(seen.Generations);
    }

    private static async Task<List<FlvTag>> Av1Async()
    {
        const string Encode = "-c:v libaom-av1 -usage realtime -cpu-used 8";
        var clip = await Sources.ClipAsync("av1", "ivf", Sources.Picture("25", 3, size: "160x90"), "", Encode);
        var ivf = await File.ReadAllBytesAsync(clip, Ct);
        List<FlvTag> tags = [new(FlvTag.Picture, 0, [0x90, .. "av01"u8, 0x81, 0, 0x0C, 0])];
        for (var (at, time) = (32, 0u); at < ivf.Length; time += 40)
        {
            var size = BinaryPrimitives.ReadInt32LittleEndian(ivf.AsSpan(at));
            tags.Add(new(FlvTag.Picture, time, [(byte)(time == 0 ? 0x91 : 0xA1), .. "av01"u8, .. ivf.AsSpan(at + 12, size)]));
            at += 12 + size;
        }

        return tags;
    }

    /// <summary>1.2 s of mono, with 8 bytes for each millisecond.</summary>
    private static async Task<List<FlvTag>> OpusAsync(int milliseconds)
    {
        var encode = $"-map 0 -c:a libopus -vbr off -b:a 64k -frame_duration {milliseconds} -f data";
        var packets = await File.ReadAllBytesAsync(await Sources.ClipAsync("opus", "bin", "", Sources.Sine(1.2), encode), Ct);
        return
        [
            new(FlvTag.Sound, 0, [0x90, .. "Opus"u8]),
            .. packets
                .Chunk(8 * milliseconds)
                .Select((packet, i) => new FlvTag(FlvTag.Sound, (uint)(i * milliseconds), [0x91, .. "Opus"u8, .. packet])),
        ];
    }
}
