using System.Buffers.Binary;
using System.Globalization;
using Xunit;

namespace Testing.Media;

/// <summary>
/// Checks that apply to every finished video. They use plain ffmpeg and ffprobe on its playlists, in files or on a server.
/// </summary>
public static class HlsChecks
{
    private const double Millisecond = 0.001;

    /// <summary>Allowed relative difference between the declared and the measured bit rate.</summary>
    private const double RateTolerance = 0.1;

    /// <param name="isCopied">Whether the largest rendition is a copy, which keeps the source's profile and key frames.</param>
    public static async Task CheckAsync(string source, HlsVideo video, bool isCopied = false)
    {
        Assert.NotEmpty(video.Tracks);
        foreach (var track in video.Tracks)
        {
            Assert.All(track.Segments, segment => Assert.True(Math.Round(segment.Seconds) <= track.TargetSeconds));
        }

        CheckTiming(video);

        // By default, ffmpeg rounds the times to a frame rate that it guesses, and warns where two become equal.
        await Tool.CheckedAsync(
            "ffmpeg",
            ["-v", "warning", .. video.Input, .. "-map 0 -t 3 -fps_mode passthrough -enc_time_base:v 1/90000 -f null -".Split(' ')]
        );
        var picture = await CheckPictureAsync(source, video, isCopied ? video.Video.MaxBy(ShortSide) : null);
        await CheckSoundAsync(source, video, picture);
        CheckRates(video);
    }

    /// <summary>
    /// Checks that every track is seamless from 0, and that all have about the same edit list, so that players can ignore it. The
    /// playlist's durations must add up to the decode times.
    /// </summary>
    public static void CheckTiming(HlsVideo video)
    {
        const double HalfAudioFrame = 512 / 44_100.0;
        foreach (var track in video.Tracks)
        {
            var times = track.Times;
            times.AssertSeamless();
            Assert.Equal(-times.Delay, times.Samples[0].Decode);
            Assert.Contains(times.Samples, sample => sample.Shown == 0);
            Assert.Equal(video.Tracks[0].Times.DelaySeconds, times.DelaySeconds, HalfAudioFrame);
            Assert.Equal((double)times.Samples.Sum(sample => sample.Duration) / times.Timescale, track.Seconds, Millisecond);
        }
    }

    /// <summary>Checks that a tone has no audible gap.</summary>
    /// <param name="to">End of the tone, if it ends before the picture.</param>
    public static async Task CheckToneAsync(HlsVideo video, double from, double to = double.MaxValue)
    {
        foreach (var audio in video.Audio)
        {
            var end = Math.Min(to, audio.Times.EndSeconds) - 0.06; // the encoder pads its last frame
            var (_, messages) = await Tool.RunAsync(
                "ffmpeg",
                [
                    "-v",
                    "info",
                    "-nostats",
                    "-copyts", // or the time would begin with the priming
                    .. audio.Input,
                    "-af",
                    string.Create(CultureInfo.InvariantCulture, $"atrim=start={from}:end={end},silencedetect=noise=-45dB:d=0.004"),
                    "-f",
                    "null",
                    "-",
                ]
            );
            Assert.Contains("Output #0", messages, StringComparison.Ordinal); // ffmpeg has decoded the audio
            Assert.DoesNotContain("silence_start", messages, StringComparison.Ordinal);
        }
    }

    /// <returns>When the picture ends, in the source and in the video, or <see langword="null"/> if there is none.</returns>
    private static async Task<(double Source, double Video)?> CheckPictureAsync(string source, HlsVideo video, HlsTrack? copy)
    {
        if (!video.Video.Any())
        {
            return null;
        }
        // One run for everything: starting ffprobe takes longer than reading a short file.
        const string Entries = "stream=profile,width,height:frame=key_frame,best_effort_timestamp_time:packet=pts_time,duration_time";
        var rows = Sections(
            (
                await Tool.RunAsync(
                    "ffprobe",
                    "-v",
                    "error",
                    "-i",
                    source,
                    "-select_streams",
                    "v:0",
                    "-show_entries",
                    Entries,
                    "-of",
                    "csv"
                )
            ).Output
        );
        List<double> sourceTimes =
        [
            .. rows["frame"]
                .Select(fields => double.TryParse(fields[1], CultureInfo.InvariantCulture, out var time) ? time : double.NaN)
                .Order(),
        ];
        var sourceGap = Gaps(sourceTimes).Where(gap => !double.IsNaN(gap)).DefaultIfEmpty(1).Max();
        var sourceSize = Size(string.Join(',', rows["stream"].First()[1..]));
        List<(double, int)>? boundaries = null;
        var end = 0.0;
        foreach (var rendition in video.Video.Reverse()) // reversed, so that end is that of the first rendition
        {
            (var frames, end) = await FramesAsync(rendition, sourceSize, rendition == copy ? rows["stream"].First()[0] : "High");
            var all = frames.Select(frame => frame.Time).ToList();
            var times = all.Where(time => !IsShownAgain(time - all[0], sourceTimes)).ToList();
            Assert.Equal(sourceTimes.Count, times.Count);
            Assert.True(Gaps(times).DefaultIfEmpty(0).Max() <= sourceGap + Millisecond, $"{rendition.Name}: a gap larger than {sourceGap}");
            Assert.True(Gaps(times).DefaultIfEmpty(1).Min() > 0);
            for (var i = 0; i < times.Count && !double.IsNaN(sourceTimes[0]); i++)
            {
                Assert.Equal(sourceTimes[i] - sourceTimes[0], times[i] - times[0], 0.0015);
            }
            var rate = double.Parse(rendition.Attributes["FRAME-RATE"], CultureInfo.InvariantCulture);
            CheckFrameRate(sourceTimes, rate);
            Assert.All(Gaps(all), gap => Assert.InRange(gap * rate, 0, 1.9)); // WebKit drops what follows a gap of two frames

            var sourceKeys = rows["frame"].Index().Where(frame => frame.Item[0] == "1").Select(frame => frame.Index);
            var here = Boundaries(rendition, frames, mayBeHalved: rendition == OpeningOf(video, copy), rendition == copy ? sourceKeys : []);
            Assert.Equal(boundaries ??= here, here);
        }

        return (End(rows["packet"]), end);
    }

    /// <summary>Whether the frame repeats the previous one, where the source has none.</summary>
    private static bool IsShownAgain(double time, List<double> source) =>
        source.TrueForAll(frame => Math.Abs(frame - source[0] - time) > 0.0015);

    /// <summary>
    /// Returns every frame in display order, and when the last one ends. Decoding must report nothing, and the stream must match its
    /// playlist.
    /// </summary>
    private static async Task<(List<(double Time, bool IsKey)> Frames, double End)> FramesAsync(
        HlsTrack rendition,
        (int Long, int Short) source,
        string profile
    )
    {
        const string Entries =
            "frame=key_frame,best_effort_timestamp_time:stream=profile,width,height,sample_aspect_ratio,pix_fmt,level,color_range";
        var rows = await SectionsAsync(rendition, "v:0", Entries);
        CheckStream(rendition, source, profile, rows["stream"].First());
        var frames = rows["frame"].Select(fields => (Time: Number(fields[1]), IsKey: fields[0] == "1")).OrderBy(frame => frame.Time);
        return ([.. frames], rendition.Times.EndSeconds);
    }

    /// <summary>
    /// Checks that each segment has one key frame, an IDR at its start, and starts exactly where the previous durations end. The first
    /// segment of an opening can have another one exactly in its middle (ADR 34).
    /// </summary>
    private static List<(double Start, int Frames)> Boundaries(
        HlsTrack rendition,
        List<(double Time, bool IsKey)> frames,
        bool mayBeHalved,
        IEnumerable<int> copiedKeys
    )
    {
        Assert.All(rendition.Segments, segment => Assert.Equal(5, FirstSlice(segment.Content)));
        var keys = Enumerable.Range(0, frames.Count).Where(i => frames[i].IsKey).ToList();
        List<int> starts = [];
        var before = 0.0;
        foreach (var segment in rendition.Segments)
        {
            starts.Add(Assert.Single(keys, key => Math.Abs(StartOf(key) - before) <= 0.0015));
            before += segment.Seconds;
        }

        var middles = starts.Zip([.. starts.Skip(1), frames.Count], (start, end) => (start + end) / 2).ToList();
        var others = keys.Except(starts).Except(copiedKeys).Except(mayBeHalved ? middles.Take(1) : []).ToList();
        Assert.True(others is [], $"{rendition.Name} has key frames within segments: {string.Join(", ", others)}");

        return [.. starts.Zip([.. starts.Skip(1), frames.Count], (start, end) => (StartOf(start), end - start))];

        double StartOf(int key) => Math.Round(frames[key].Time - frames[0].Time, 3);
    }

    /// <summary>Returns the rendition that an opening would have: of several, the smallest from 360p up, or else the largest.</summary>
    /// <param name="copy">Never the opening. If its first segment is long, the smallest rendition is.</param>
    private static HlsTrack? OpeningOf(HlsVideo video, HlsTrack? copy)
    {
        var renditions = video.Video.Where(rendition => rendition != copy).OrderBy(ShortSide).ToList();
        var hasOpening = copy is null ? renditions is [{ Segments.Count: >= 5 }, _, ..] : copy.Seconds > 24;
        return !hasOpening ? null
            : copy?.Segments[0].Seconds > 6.6 ? renditions[0]
            : renditions.Find(rendition => ShortSide(rendition) >= 360) ?? renditions[^1];
    }

    private static int ShortSide(HlsTrack rendition) => Size(rendition.Attributes["RESOLUTION"].Replace('x', ',')).Short;

    private static void CheckStream(HlsTrack rendition, (int Long, int Short) source, string profile, string[] fields)
    {
        Assert.Equal([profile, .. rendition.Attributes["RESOLUTION"].Split('x'), "1:1", "yuv420p"], fields[..5]);
        Assert.Equal("tv", fields[6]);
        var code = profile switch
        {
            "Constrained Baseline" => "42c0",
            "Main" => "4d40",
            _ => "6400",
        };
        Assert.Equal($"avc1.{code}{int.Parse(fields[5], CultureInfo.InvariantCulture):x2}", rendition.Attributes["CODECS"].Split(',')[0]);
        var size = Size($"{fields[1]},{fields[2]}");
        Assert.True(size.Long <= Math.Max(2, source.Long) && size.Short <= Math.Max(2, source.Short), $"{size} is larger than {source}");
    }

    /// <summary>
    /// Checks that picture and sound end together, and that no track has a gap or an overlap. Tracks can end less than a second apart, as
    /// in the source.
    /// </summary>
    private static async Task CheckSoundAsync(string source, HlsVideo video, (double Source, double Video)? picture)
    {
        var end = 0.0;
        foreach (var audio in video.Audio.Reverse()) // reversed, so that end is that of the first track
        {
            await Tool.CheckedAsync("ffmpeg", ["-v", "warning", .. audio.Input, "-f", "null", "-"]);
            Assert.Equal("mp4a.40.2", audio.Attributes.GetValueOrDefault("CODECS", "mp4a.40.2"));
            var rows = await SectionsAsync(audio, "a:0", "packet=pts_time,duration_time:stream=codec_name,profile,channels");
            var stream = rows["stream"].First();
            Assert.Equal(["aac", "LC", audio.Attributes.GetValueOrDefault("CHANNELS", stream[^1])], stream);
            var packets = Packets(rows["packet"]);
            end = packets.Max(packet => packet.Start + packet.Seconds);
            var unit = packets.Max(packet => packet.Seconds);
            Assert.All(Gaps([.. packets.Select(packet => packet.Start)]), gap => Assert.Equal(unit, gap, Millisecond));
        }

        if (picture is (var sourceEnd, var pictureEnd) && video.Audio.Any())
        {
            var sound = await Tool.ProbeAsync(source, "a:0", "packet=pts_time,duration_time");
            var expected = End(sound.Select(row => row.Split(','))) - sourceEnd;
            var apart = end - pictureEnd;
            Assert.Equal(Math.Abs(apart) > 0.1 && Math.Abs(expected) < 1 ? expected : 0, apart, 0.1);
        }
    }

    /// <summary>Checks that the declared rates match the measured ones. A rendition's rate includes its sound.</summary>
    private static void CheckRates(HlsVideo video)
    {
        var sound = video.Video.Any() ? video.Audio.ToList() : [];
        foreach (var variant in video.Tracks.Where(track => track.Attributes.ContainsKey("BANDWIDTH")))
        {
            var peak = variant.PeakBandwidth + sound.Select(audio => audio.PeakBandwidth).DefaultIfEmpty(0).Max();
            var average = variant.AverageBandwidth + sound.Select(audio => audio.AverageBandwidth).DefaultIfEmpty(0).Max();
            Assert.Equal(1, int.Parse(variant.Attributes["BANDWIDTH"], CultureInfo.InvariantCulture) / peak, RateTolerance);
            Assert.Equal(1, int.Parse(variant.Attributes["AVERAGE-BANDWIDTH"], CultureInfo.InvariantCulture) / average, RateTolerance);
            Assert.Equal(sound.Count > 0, variant.Attributes.TryGetValue("AUDIO", out var group));
            Assert.All(sound, audio => Assert.Equal(group, audio.Attributes["GROUP-ID"]));
            Assert.Equal(sound.Count > 0, variant.Attributes["CODECS"].EndsWith(",mp4a.40.2", StringComparison.Ordinal));
        }
    }

    private static void CheckFrameRate(List<double> times, double declared)
    {
        var gaps = Gaps(times).ToList();
        if (gaps.Count == 0 || double.IsNaN(times[0]))
        {
            return;
        }
        var average = gaps.Count / (times[^1] - times[0]);
        Assert.InRange(declared, average * 0.99, gaps.Max() - gaps.Min() < 2 * Millisecond ? average * 1.01 : double.MaxValue);
    }

    /// <summary>Returns the NAL unit type of the first slice. 5 is an IDR: no later frame refers to an earlier one.</summary>
    private static int FirstSlice(ReadOnlySpan<byte> segment)
    {
        while (!segment[4..8].SequenceEqual("mdat"u8))
        {
            segment = segment[BinaryPrimitives.ReadInt32BigEndian(segment)..];
        }
        for (segment = segment[8..]; ; segment = segment[(4 + BinaryPrimitives.ReadInt32BigEndian(segment))..])
        {
            if ((segment[4] & 31) is var type and (1 or 5))
            {
                return type;
            }
        }
    }

    private static (int Long, int Short) Size(string fields)
    {
        var sides = fields.Split(',').Take(2).Select(side => int.Parse(side, CultureInfo.InvariantCulture)).ToList();
        return (sides.Max(), sides.Min());
    }

    private static double End(IEnumerable<string[]> packets) => Packets(packets).Max(packet => packet.Start + packet.Seconds);

    private static List<(double Start, double Seconds)> Packets(IEnumerable<string[]> rows) =>
        [.. rows.Select(fields => (Number(fields[0]), Number(fields[1])))];

    /// <summary>Returns ffprobe's rows by section. Fails if ffprobe reports a warning.</summary>
    private static async Task<ILookup<string, string[]>> SectionsAsync(HlsTrack track, string stream, string entries) =>
        Sections(
            await Tool.CheckedAsync(
                "ffprobe",
                ["-v", "warning", .. track.Input, "-select_streams", stream, "-show_entries", entries, "-of", "csv"]
            )
        );

    private static ILookup<string, string[]> Sections(string output) =>
        output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(row => row.Split(','))
            .ToLookup(fields => fields[0], fields => fields[1..], StringComparer.Ordinal);

    private static double Number(string field) => double.TryParse(field, CultureInfo.InvariantCulture, out var value) ? value : 0;

    private static IEnumerable<double> Gaps(List<double> times) => times.Zip(times.Skip(1), (first, second) => second - first);
}
