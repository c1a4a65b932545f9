using System.Globalization;
using System.Text;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media;

namespace Media.Tests;

/// <summary>Problematic real-world files. Each reproduces one that was reported elsewhere.</summary>
public sealed class RealWorldFileTests
{
    private static readonly string[] _x264 = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p".Split(' ');

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_preview_before_the_film_is_not_the_film()
    {
        var source = await Sources.MakeAsync(
            "preview-first",
            "mov",
            [
                .. Sources.Inputs("testsrc2=s=160x90:r=25:d=0.04", Sources.Picture("25", 5), Sources.Sine(5)),
                .. (
                    "-map 0:v -map 1:v -map 2:a -c:v:0 mjpeg -pix_fmt:v:0 yuvj420p -c:v:1 libx264 -preset:v:1 ultrafast -pix_fmt:v:1 "
                    + "yuv420p -c:a aac -disposition:v:0 0 -disposition:v:1 default"
                ).Split(' '),
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        Assert.Equal(125, published.Plan.Video!.Frames);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Tracks_of_one_title_have_names_of_their_own()
    {
        string[] titles = ["X", "X (3)", "X", "Grüße 🎬"];
        var source = await Sources.MakeAsync(
            "titles",
            "mkv",
            [
                .. Sources.Inputs(Sources.Picture("25", 2), Sources.Sine(2)),
                "-map",
                "0:v",
                .. titles.SelectMany((title, i) => (string[])["-map", "1:a", $"-metadata:s:a:{i}", $"title={title}"]),
                .. _x264,
                "-c:a",
                "aac",
            ]
        );
        var plan = (await Pipeline.EncodeAsync(source, Pipeline.Quick)).Plan;
        Assert.Equal(titles.Length, plan.Audio.Select(track => track.Label).Distinct().Count());
        Assert.Contains("Grüße 🎬", plan.Audio.Select(track => track.Label));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_recording_that_was_cut_off_behind_its_fragments_plays_as_far_as_it_goes()
    {
        var source = await Sources.MakeAsync(
            "fragments-20s",
            "mp4",
            [.. Sources.Inputs(Sources.Picture("25", 20)), .. _x264, "-g", "25", "-movflags", "+frag_keyframe+empty_moov"]
        );
        var published = await Pipeline.RunAsync(await CutAsync(source, 0.8), Pipeline.Quick);
        Assert.InRange(published.Catalogue.DurationSeconds, 14, 17);
        published.AssertPassed();
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_wrong_duration_in_the_header_is_no_truncation()
    {
        var source = await Sources.MakeAsync("duration", "mkv", [.. Sources.Inputs(Sources.Picture("25", 4)), .. _x264]);
        var content = await File.ReadAllBytesAsync(source);
        var at = content.AsSpan().IndexOf((ReadOnlySpan<byte>)[0x44, 0x89, 0x88]); // Duration: 8 bytes, in milliseconds
        Assert.True(at > 0);
        System.Buffers.Binary.BinaryPrimitives.WriteDoubleBigEndian(content.AsSpan(at + 3), 12_000);
        Assert.InRange(
            (await Pipeline.RunAsync(await Sources.WriteAsync(content, "mkv"), Pipeline.Quick)).Catalogue.DurationSeconds,
            3.9,
            4.1
        );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Raw_pictures_become_a_video()
    {
        var source = await Sources.MakeAsync(
            "raw",
            "avi",
            [.. Sources.Inputs("testsrc2=s=160x90:r=10:d=1"), "-c:v", "rawvideo", "-pix_fmt", "bgr24"]
        );
        Assert.Equal(10, (await Pipeline.RunAsync(source, Pipeline.Quick)).Plan.Video!.Frames);
    }

    /// <param name="offset">Where the second part's clock begins: after the first part, or again at zero.</param>
    [Theory]
    [InlineData(44_100, 48_000, 3, Traits = ["Category", "Thorough"])]
    [InlineData(48_000, 22_050, 0, Traits = ["Category", "Thorough"])]
    [InlineData(22_050, 48_000, 3, Traits = ["Category", "Long"])]
    public async Task Sound_goes_on_without_clicks_after_its_sample_rate_has_changed(int before, int after, int offset)
    {
        var source = await Sources.WriteAsync([.. await PartAsync(before, 0), .. await PartAsync(after, offset)], "ts");

        var published = await Pipeline.RunAsync(source, Pipeline.Quick);

        var sound = Assert.Single(published.Catalogue.Audio);
        Assert.Equal(6, sound.Segments.Sum(sound.SecondsOf), 0.25);
        await PlayableChecks.CheckToneAsync(published, 3.5, 5.5);

        static async Task<byte[]> PartAsync(int rate, int from) =>
            await File.ReadAllBytesAsync(
                await Sources.MakeAsync(
                    "rate",
                    "ts",
                    [
                        .. Sources.Inputs(Sources.Picture("25", 3), Sources.Sine(3)),
                        .. _x264,
                        .. $"-c:a aac -ar {rate} -output_ts_offset {from}".Split(' '),
                    ]
                ),
                Ct
            );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Ten_channels_without_a_layout_are_heard()
    {
        var source = await Sources.MakeAsync(
            "channels",
            "mov",
            [
                .. Sources.Inputs(
                    Sources.Picture("25", 3),
                    "aevalsrc=" + string.Join('|', Enumerable.Repeat("0.3*sin(880*PI*t)", 10)) + ":d=3:s=48000"
                ),
                .. _x264,
                "-c:a",
                "pcm_s16le",
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        Assert.Equal(2, Assert.Single(published.Catalogue.Audio).Channels);
    }

    [Theory]
    [InlineData(
        "-encryption_scheme cenc-aes-ctr -encryption_key 76a6c65c5ea762046bd749a2e632ccbb -encryption_kid a7e61c373e219033c21091fa607bf3b8",
        "The file is encrypted (DRM). Upload one without protection."
    )]
    public async Task A_refusal_names_what_was_found(string arguments, string message)
    {
        var source = await Sources.MakeAsync(
            "refused",
            "mp4",
            [.. Sources.Inputs(Sources.Picture("25", 2)), .. _x264, .. arguments.Split(' ')]
        );
        Assert.Equal(
            message,
            (await Assert.ThrowsAsync<MediaUnusableException>(() => Pipeline.EncodeAsync(source, Pipeline.Quick))).Message
        );
    }

    [Theory]
    [InlineData("avif", "an AVIF image")]
    [InlineData("heic", "a HEIC image")]
    public async Task A_still_picture_of_a_phone_is_refused_like_others(string brand, string what)
    {
        byte[] content = [0, 0, 0, 24, .. "ftyp"u8, .. Encoding.ASCII.GetBytes(brand), 0, 0, 0, 0, .. "mif1miaf"u8, .. new byte[100]];
        var failure = await Assert.ThrowsAsync<MediaUnusableException>(async () =>
            await Pipeline.EncodeAsync(await Sources.WriteAsync(content, "mp4"), Pipeline.Quick)
        );
        Assert.Equal($"Not a video: the file is {what}.", failure.Message);
    }

    /// <summary>ffmpeg mistakes limited-range gray for full range.</summary>
    [Fact]
    public async Task Gray_keeps_its_black_and_white()
    {
        var source = await Sources.ClipAsync(
            "gray",
            "mkv",
            "color=black:s=160x120:r=5:d=1,format=gray,geq=lum='if(lt(X,80),16,235)'",
            "",
            "-vf setparams=range=tv -c:v ffv1 -pix_fmt gray -color_range tv"
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        var levels = await Tool.CheckedAsync(
            "ffmpeg",
            "-v",
            "error",
            "-i",
            published.PlaylistOf(published.Catalogue.Video[0]),
            "-vf",
            "signalstats,metadata=print:key=lavfi.signalstats.YMIN:file=-,metadata=print:key=lavfi.signalstats.YMAX:file=-",
            "-f",
            "null",
            "-"
        );
        var values = Figures(levels, "signalstats.YMIN=").Concat(Figures(levels, "signalstats.YMAX=")).ToList();
        Assert.InRange(values.Min(), 12, 19);
        Assert.InRange(values.Max(), 231, 238);
    }

    /// <summary>An advertisement in 5.1 within a stereo film, and a stream that resumes with one channel and another sample rate.</summary>
    [Theory]
    [InlineData("ac3", "2 48000", "6 48000", "2 48000", Traits = ["Category", "Long"])]
    [InlineData("aac", "2 44100", "1 48000", "2 48000", Traits = ["Category", "Thorough"])]
    public async Task Sound_that_changes_its_channels_or_rate_goes_on_at_its_pitch(string codec, params string[] parts)
    {
        List<byte> whole = [];
        foreach (var (i, part) in parts.Index())
        {
            var (channels, rate) = (part.Split(' ')[0], part.Split(' ')[1]);
            var made = await Sources.MakeAsync(
                $"sound-{codec}-{i}-{channels}-{rate}",
                "ts",
                [
                    .. Sources.Inputs(Sources.Picture("25", 4), $"sine=f=440:r={rate}:d=4"),
                    .. _x264,
                    "-g",
                    "25",
                    "-c:a",
                    codec,
                    "-ac",
                    channels,
                    "-output_ts_offset",
                    $"{4 * i}",
                    "-muxdelay",
                    "0",
                    "-muxpreload",
                    "0",
                ]
            );
            whole.AddRange(await File.ReadAllBytesAsync(made));
        }

        var published = await Pipeline.RunAsync(await Sources.WriteAsync([.. whole], "ts"), Pipeline.Quick);
        var track = Assert.Single(published.Catalogue.Audio);
        Assert.InRange(track.Segments.Sum(track.SecondsOf), 11.9, 12.2);
        var heard = published.PlaylistOf(track);
        var silences = (await Tool.RunAsync("ffmpeg", "-i", heard, "-af", "silencedetect=n=-40dB:d=0.2", "-f", "null", "-")).Messages;
        Assert.DoesNotContain("silence_start", silences, StringComparison.Ordinal);
        // The level of each second after a narrow filter at 440 Hz. At another pitch, almost nothing would remain.
        var levels = (
            await Tool.RunAsync(
                "ffmpeg",
                "-i",
                heard,
                "-copyts",
                "-af",
                "atrim=start=0,bandpass=f=440:width_type=h:w=10," // 5.1 also decodes the silent priming
                    + "astats=metadata=1:reset=48,ametadata=print:key=lavfi.astats.Overall.RMS_level:file=-",
                "-f",
                "null",
                "-"
            )
        ).Output;
        var values = Figures(levels, "RMS_level=")[1..^1];
        Assert.InRange(values.Max() - values.Min(), 0, 12); // decibels; mono and stereo differ
    }

    /// <param name="late">Seconds by which the picture starts after the sound.</param>
    [Theory]
    [InlineData(2, 6, 10, Traits = ["Category", "Thorough"])]
    [InlineData(25, 5, 30, Traits = ["Category", "Long"])]
    [InlineData(0, 0.04, 20, Traits = ["Category", "Long"])]
    public async Task The_picture_is_there_as_long_as_the_sound(double late, double picture, double sound)
    {
        var source = await Sources.MakeAsync(
            FormattableString.Invariant($"extent-{late}"),
            "mkv",
            [
                .. Sources.Inputs(Sources.Sine(sound)),
                "-itsoffset",
                late.ToString(CultureInfo.InvariantCulture),
                .. Sources.Inputs(Sources.Picture("25", picture)),
                .. _x264,
                "-c:a",
                "aac",
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        foreach (var track in published.Catalogue.Video.Concat<Track>(published.Catalogue.Audio))
        {
            Assert.Equal(0, track.Segments[0].Start);
            Assert.InRange(track.Segments.Sum(track.SecondsOf), sound - 0.1, sound + 0.1);
        }

        var times = await Tool.ProbeAsync(published.PlaylistOf(published.Catalogue.Video[0]), "v:0", "packet=pts_time");
        Assert.Equal(published.Plan.Video!.Frames, times.Count);
        Assert.Equal(0.0, times.Min(time => double.Parse(time, CultureInfo.InvariantCulture)), 2);
    }

    /// <summary>A title under a song, slides, a static screen. Players need a second picture to start, and load whole segments.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("eq(n,0)", 0, Traits = ["Ffmpeg", "Sample"])]
    [InlineData("lt(t,1)+gte(t,25)", 0, Traits = ["Category", "Long"])]
    [InlineData("lt(t,1)+between(t,10,11)", 9, Traits = ["Category", "Long"])]
    public async Task A_picture_that_stands_for_long_comes_again_in_every_segment(string comes, int late)
    {
        var source = await Sources.MakeAsync(
            $"stands-{comes.Length}-{late}",
            "mkv",
            [
                .. Sources.Inputs(Sources.Sine(40)),
                "-itsoffset",
                $"{late}",
                .. Sources.Inputs(Sources.Picture("10", 30)),
                "-vf",
                $"select='{comes}'",
                "-fps_mode",
                "passthrough",
                .. _x264,
                "-c:a",
                "aac",
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        var video = published.Catalogue.Video[0];
        Assert.InRange(video.Segments.Max(video.SecondsOf), 3, 1.5 * published.Plan.Settings.SegmentSeconds);
        Assert.InRange(video.Segments.Sum(video.SecondsOf), 39.9, 40.1);
        // Compares one picture per second with the one that the source shows at that time.
        var likeness = (
            await Tool.RunAsync(
                "ffmpeg",
                "-i",
                published.PlaylistOf(video),
                "-i",
                source,
                "-lavfi",
                $"[0:v]fps=1:start_time={late + 1}[a];[1:v]scale={video.Width}:{video.Height},"
                    + $"tpad=stop_mode=clone:stop_duration=40,fps=1:start_time={late + 1}[b];[a][b]psnr=stats_file=-:shortest=1",
                "-f",
                "null",
                "-"
            )
        ).Output;
        var values = Figures(likeness, "psnr_y:");
        Assert.NotEmpty(values);
        Assert.True(values.Min() > 25, string.Join(' ', values));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_picture_s_end_is_the_sound_s_end()
    {
        var source = await Sources.MakeAsync(
            "short-sound",
            "mkv",
            [.. Sources.Inputs(Sources.Picture("25", 8), Sources.Sine(3)), .. _x264, "-c:a", "libopus"]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        var track = Assert.Single(published.Catalogue.Audio);
        Assert.InRange(track.Segments.Sum(track.SecondsOf), 7.9, 8.1);
    }

    /// <summary>AVI has no presentation times. Without B-frames, MP3's delay would put a gap behind the first frame.</summary>
    [Theory]
    [InlineData("libx264", "3", Traits = ["Category", "Thorough"])]
    [InlineData("libx264", "0", Traits = ["Category", "Long"])]
    [InlineData("mpeg4", "2")]
    public async Task Reordered_pictures_in_AVI_are_shown_in_their_order(string codec, string reordered)
    {
        var source = await Sources.MakeAsync(
            $"reordered-{codec}-{reordered}",
            "avi",
            [
                .. Sources.Inputs(Sources.Picture("25", 4, size: "320x180"), Sources.Sine(4)),
                "-c:v",
                codec,
                "-bf",
                reordered,
                "-pix_fmt",
                "yuv420p",
                "-c:a",
                reordered == "0" ? "pcm_s16le" : "libmp3lame",
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        Assert.Equal(100, published.Plan.Video!.Frames);
        // Each picture must match the one drawn for its time. Any neighbour would be less similar.
        var likeness = (
            await Tool.RunAsync(
                "ffmpeg",
                "-i",
                published.PlaylistOf(published.Catalogue.Video[0]),
                "-f",
                "lavfi",
                "-i",
                Sources.Picture("25", 4, size: "320x180"),
                "-lavfi",
                "[0:v]settb=1/25,setpts=N[a];[1:v]settb=1/25,setpts=N[b];[a][b]psnr=stats_file=-",
                "-f",
                "null",
                "-"
            )
        ).Output;
        Assert.InRange(Figures(likeness, "psnr_y:").Min(), 30, 100);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    [Trait("Ffmpeg", "Sample")]
    public async Task Recordings_that_begin_to_count_anew_are_one_video()
    {
        List<byte> whole = [];
        foreach (var offset in (int[])[5000, 0])
        {
            whole.AddRange(
                await File.ReadAllBytesAsync(
                    await Sources.MakeAsync(
                        $"anew-{offset}",
                        "ts",
                        [
                            .. Sources.Inputs(Sources.Picture("25", 4), Sources.Sine(4)),
                            .. _x264,
                            .. "-g 25 -c:a aac -output_ts_offset".Split(' '),
                            $"{offset}",
                        ]
                    )
                )
            );
        }

        var published = await Pipeline.RunAsync(await Sources.WriteAsync([.. whole], "ts"), Pipeline.Quick);
        published.AssertPassed();
        Assert.InRange(published.Catalogue.DurationSeconds, 7.9, 8.2);
    }

    /// <summary>A camera fails for a while during a broadcast. The sound continues.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task Pictures_that_come_back_after_a_long_time_are_shown_where_they_were()
    {
        List<byte> whole = [];
        foreach (var (pictures, sound, offset) in new[] { (3, 15, 0), (4, 4, 15) })
        {
            whole.AddRange(
                await File.ReadAllBytesAsync(
                    await Sources.MakeAsync(
                        $"pause-{offset}",
                        "ts",
                        [
                            .. Sources.Inputs(Sources.Picture("25", pictures, size: "320x180"), Sources.Sine(sound)),
                            .. _x264,
                            .. "-g 25 -c:a aac -muxdelay 0 -muxpreload 0 -output_ts_offset".Split(' '),
                            $"{offset}",
                        ]
                    )
                )
            );
        }

        var published = await Pipeline.RunAsync(await Sources.WriteAsync([.. whole], "ts"), Pipeline.Quick);
        published.AssertPassed();
        Assert.InRange(published.Catalogue.DurationSeconds, 18.9, 19.1);
        var times = (await Tool.ProbeAsync(published.PlaylistOf(published.Catalogue.Video[0]), "v:0", "frame=pts_time"))
            .Select(time => double.Parse(time, CultureInfo.InvariantCulture))
            .ToList();
        Assert.InRange(times.Count(time => time - times[0] > 14.98), 98, 101);
        Assert.InRange(times.Count(time => time - times[0] < 2.98), 74, 76);
    }

    /// <summary>Pictures an hour late: a single one, or the last twenty, as from a muxer that never lets timestamps decrease.</summary>
    [Theory]
    [InlineData("one", "if(eq(N,60),PTS+3600/TB,PTS)", "DTS")]
    [InlineData("all", "if(gt(N,79),3600/TB,PTS)", "if(gt(N,79),3600/TB,DTS)", Traits = ["Category", "Thorough"])]
    public async Task A_picture_at_an_impossible_time_does_not_make_the_video_last(string late, string presented, string decoded)
    {
        var source = await Sources.MakeAsync(
            $"stray-{late}",
            "mkv",
            [
                .. Sources.Inputs(Sources.Picture("25", 4), Sources.Sine(4)),
                .. _x264,
                .. "-g 25 -c:a aac -bsf:v".Split(' '),
                $"setts=pts='{presented}':dts='{decoded}'",
            ]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        Assert.InRange(published.Catalogue.DurationSeconds, 3.9, 4.2);
        Assert.Contains("invalid times", published.Report.Checks.Single(check => check.Name == "damaged").Detail, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_hole_longer_than_a_task_is_covered_and_named()
    {
        var source = await Sources.MakeAsync(
            "hole",
            "mp4",
            [.. Sources.Inputs(Sources.Picture("25", 24), Sources.Sine(24)), .. _x264, .. "-g 50 -c:a aac -movflags +faststart".Split(' ')]
        );
        var content = await File.ReadAllBytesAsync(source);
        content.AsSpan((int)(content.Length * 0.35), (int)(content.Length * 0.4)).Clear();
        var published = await Pipeline.RunAsync(await Sources.WriteAsync(content, "mp4"), Pipeline.Quick);
        published.AssertPassed();
        Assert.InRange(published.Catalogue.DurationSeconds, 23.9, 24.1);
        Assert.Matches("picture from .* s.*; audio-1", published.Report.Checks.Single(check => check.Name == "damaged").Detail);
        var times = await Tool.ProbeAsync(published.PlaylistOf(published.Catalogue.Video[0]), "v:0", "frame=pts_time");
        Assert.InRange(times.Count, 590, 600);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    [Trait("Ffmpeg", "Sample")]
    public async Task Sound_that_cannot_be_decoded_is_silence()
    {
        var source = await Sources.MakeAsync(
            "noise",
            "mp4",
            [.. Sources.Inputs(Sources.Picture("25", 4), Sources.Sine(4)), .. _x264, "-c:a", "aac", "-bsf:a", "noise=amount=1"]
        );
        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        published.AssertPassed();
        Assert.Equal("audio-1", published.Report.Checks.Single(check => check.Name == "damaged").Detail);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Pictures_of_many_sizes_get_the_largest()
    {
        List<byte> whole = [];
        for (var i = 0; i < 20; i++)
        {
            var part = await Sources.MakeAsync(
                $"size-{i}",
                "ts",
                [
                    .. Sources.Inputs($"color=white:s={320 - (4 * i)}x180:r=25:d=0.4"),
                    .. _x264,
                    "-bf",
                    "0",
                    "-output_ts_offset",
                    $"{0.4 * i:0.0}",
                ]
            );
            whole.AddRange(await File.ReadAllBytesAsync(part, Ct));
        }

        var published = await Pipeline.RunAsync(await Sources.WriteAsync([.. whole], "ts"), Pipeline.Quick);
        Assert.Equal((320, 180), (published.Catalogue.Video[0].Width, published.Catalogue.Video[0].Height));
    }

    /// <summary>Joined broadcasts. The largest size that lasts long enough defines the ladder. Others keep their aspect ratio.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task Pictures_that_change_their_size_keep_their_shape()
    {
        List<byte> whole = [];
        foreach (var (i, size) in new[] { "320x180", "1280x720", "320x240" }.Index())
        {
            whole.AddRange(
                await File.ReadAllBytesAsync(
                    await Sources.MakeAsync(
                        $"size-{size}",
                        "ts",
                        [
                            .. Sources.Inputs($"color=white:s={size}:r=25:d=4"),
                            .. _x264,
                            "-g",
                            "25",
                            "-output_ts_offset",
                            $"{4 * i}",
                            "-muxdelay",
                            "0",
                            "-muxpreload",
                            "0",
                        ]
                    )
                )
            );
        }

        var published = await Pipeline.RunAsync(await Sources.WriteAsync([.. whole], "ts"), Pipeline.Quick);
        Assert.Equal((1280, 720), (published.Catalogue.Video[0].Width, published.Catalogue.Video[0].Height));
        var crops = (
            await Tool.RunAsync(
                "ffmpeg",
                "-i",
                published.PlaylistOf(published.Catalogue.Video[0]),
                "-vf",
                "select='gt(t,9)',cropdetect=round=2",
                "-f",
                "null",
                "-"
            )
        ).Messages;
        Assert.Contains("crop=960:720:160:0", crops, StringComparison.Ordinal);
    }

    /// <summary>Interlaced sources: DV, which does not declare it, and a broadcast that changes from film to sport.</summary>
    [Theory]
    [InlineData("avi", Traits = ["Category", "Thorough"])]
    [InlineData("ts", Traits = ["Category", "Long"])]
    public async Task Fields_are_woven_wherever_pictures_have_them(string container)
    {
        const string Fields = "smptebars=s=720x480:r=60000/1001:d=3,scroll=horizontal=0.01,tinterlace=interleave_bottom,fieldorder=bff";
        string source;
        if (container == "avi")
        {
            source = await Sources.MakeAsync("dv", "avi", [.. Sources.Inputs(Fields), "-c:v", "dvvideo", "-pix_fmt", "yuv411p"]);
        }
        else
        {
            var film = await Sources.MakeAsync(
                "film",
                "ts",
                [
                    .. Sources.Inputs("smptebars=s=720x480:r=30000/1001:d=3,scroll=horizontal=0.02"),
                    .. _x264,
                    .. "-g 15 -muxdelay 0 -muxpreload 0".Split(' '),
                ]
            );
            var sport = await Sources.MakeAsync(
                "sport",
                "ts",
                [
                    .. Sources.Inputs(Fields),
                    .. _x264,
                    .. "-flags +ildct+ilme -x264-params bff=1 -g 15 -output_ts_offset 3.003 -muxdelay 0 -muxpreload 0".Split(' '),
                ]
            );
            source = await Sources.WriteAsync([.. await File.ReadAllBytesAsync(film), .. await File.ReadAllBytesAsync(sport)], "ts");
        }

        var published = await Pipeline.RunAsync(source, Pipeline.Quick);
        var fields = (
            await Tool.RunAsync("ffmpeg", "-i", published.PlaylistOf(published.Catalogue.Video[0]), "-vf", "idet", "-f", "null", "-")
        ).Messages;
        var found = System.Text.RegularExpressions.Regex.Match(
            fields,
            @"Multi frame detection: TFF:\s*(\d+) BFF:\s*(\d+) Progressive:\s*(\d+)",
            System.Text.RegularExpressions.RegexOptions.RightToLeft, // newer versions first print zeros for a graph that they only parse
            TimeSpan.FromSeconds(1)
        );
        Assert.True(found.Success);
        Assert.True(
            int.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture) + int.Parse(found.Groups[2].Value, CultureInfo.InvariantCulture)
                <= 0.1 * int.Parse(found.Groups[3].Value, CultureInfo.InvariantCulture),
            found.Value
        );
    }

    /// <summary>Returns the numbers that stand behind a mark in ffmpeg's output.</summary>
    private static double[] Figures(string output, string mark) =>
        [
            .. output
                .Split('\n')
                .Where(line => line.Contains(mark, StringComparison.Ordinal))
                .Select(line => double.Parse(line.Split(mark)[1].Split(' ')[0], CultureInfo.InvariantCulture)),
        ];

    private static async Task<string> CutAsync(string path, double part)
    {
        var content = await File.ReadAllBytesAsync(path);
        return await Sources.WriteAsync(content[..(int)(content.Length * part)], Path.GetExtension(path)[1..]);
    }
}
