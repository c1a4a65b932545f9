using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using Testing.Media;

namespace EndToEnd.Tests;

/// <summary>
/// Uploads small files with random containers, codecs, rates, shapes, track offsets, parameter changes and damage. Plain ffmpeg plays each
/// result from the gateway, and the test compares it with the source.
/// </summary>
public sealed partial class RandomSources(Platform platform)
{
    private static readonly Dictionary<string, (string[] Video, string[] Audio)> _containers = new(StringComparer.Ordinal)
    {
        ["mp4"] = (["libx264", "libx265", "mpeg4"], ["aac", "libmp3lame", "ac3"]),
        ["mov"] = (["libx264", "mjpeg", "prores_ks"], ["aac", "pcm_s16le"]),
        ["mkv"] = (["libx264", "libx265", "libvpx-vp9", "mpeg4"], ["aac", "libopus", "flac", "ac3", "libvorbis"]),
        ["webm"] = (["libvpx", "libvpx-vp9"], ["libopus", "libvorbis"]),
        ["ts"] = (["libx264", "mpeg2video", "libx265"], ["aac", "mp2", "ac3"]),
        ["avi"] = (["libx264", "mpeg4", "mjpeg"], ["libmp3lame", "pcm_s16le", "ac3"]),
        ["flv"] = (["libx264", "flv"], ["aac", "libmp3lame"]),
        ["mpg"] = (["mpeg2video"], ["mp2"]),
        ["ogv"] = (["libvpx"], ["libvorbis"]),
        ["wmv"] = (["wmv2"], ["wmav2"]),
    };

    private static readonly string[] _rates = ["24", "25", "30000/1001", "30", "50", "60"];
    private static readonly string[] _sizes = ["160x90", "320x240", "240x426", "176x144,setsar=12/11", "352x288"];

    /// <summary><c>RANDOM_SOURCES=17,235</c> runs only these seeds.</summary>
    private static readonly IReadOnlyList<int> _seeds = Environment.GetEnvironmentVariable("RANDOM_SOURCES") is { Length: > 0 } chosen
        ? [.. chosen.Split(',').Select(int.Parse)]
        : [.. Enumerable.Range(1, 300)];

    private static readonly ParallelOptions _beside = new() { MaxDegreeOfParallelism = 4 };

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Three_hundred_become_what_they_were_or_are_refused_with_a_reason()
    {
        ConcurrentBag<string> faults = [];
        ConcurrentBag<string> outcomes = [];
        await Parallel.ForEachAsync(_seeds, _beside, async (seed, _) =>
        {
            var recipe = Recipe.Draw(new Random(seed));
            try
            {
                outcomes.Add(await TryAsync(seed, recipe));
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                faults.Add($"seed {seed}: {recipe}\n{exception.GetType().Name}: {exception.Message}");
            }
        });
        Assert.True(faults.IsEmpty, $"{faults.Count} faults\n\n{string.Join("\n\n", faults)}");
        Assert.True(
            outcomes.Count(outcome => outcome == "READY") >= 0.8 * _seeds.Count,
            string.Join('\n', outcomes.CountBy(outcome => outcome))
        );
    }

    private async Task<string> TryAsync(int seed, Recipe recipe)
    {
        var source = await recipe.MakeAsync(seed);
        var video = await platform.Http.UploadAsync(source);
        var state = await platform.EndStateAsync(video);
        var runs = await platform.Store.ScalarAsync<long>(
            """
            select coalesce(max(runs), 0) from (
                select count(*) runs from task_runs r join tasks t on t.id = r.task_id where t.video_id = $1 group by t.id) a
            """,
            video
        );
        Assert.True(runs <= 1, $"{runs} runs of a task");
        if (state != "READY")
        {
            var reason = (await platform.StatusAsync(video)).ToString();
            Assert.True(
                recipe.Damage != "none" && state == "FAILED" && reason.Contains("\"category\":\"media\"", StringComparison.Ordinal),
                $"{state}: {reason}"
            );
            return "refused";
        }

        var played = await HlsVideo.OpenAsync(platform.ManifestOf(video));
        foreach (var track in played.Tracks)
        {
            await Tool.CheckedAsync(
                "ffmpeg",
                ["-v", "warning", .. track.Input, .. "-fps_mode passthrough -enc_time_base:v 1/90000 -f null -".Split(' ')]
            );
            // Up to half a second of audio can follow the last frame.
            Assert.InRange(track.Times.EndSeconds - played.Video.First().Times.EndSeconds, -0.12, 0.62);
        }

        Assert.All(played.Tracks, track => Assert.Contains(track.Times.Samples, sample => sample.Shown == 0));
        if (recipe.Damage == "none")
        {
            HlsChecks.CheckTiming(played);
            await CheckAsync(recipe, source, played);
        }

        return "READY";
    }

    private static async Task CheckAsync(Recipe recipe, string source, HlsVideo played)
    {
        var times = await Tool.ProbeAsync(source, "v:0", "frame=pts");
        var frames = times.Contains("N/A") ? times.Count : times.Distinct(StringComparer.Ordinal).Count(); // joined recordings can overlap
        var picture = played.Video.First();
        var shown = (await Tool.ProbeAsync(picture.Input, "v:0", "frame=pts")).Count;
        var filled = picture.Seconds * double.Parse(picture.Attributes["FRAME-RATE"], CultureInfo.InvariantCulture); // with repeats
        Assert.InRange(shown, frames, Math.Max(frames, filled + 1) + (recipe.Changes ? 2 : 0));

        var size = picture.Attributes["RESOLUTION"].Split('x').Select(side => double.Parse(side, CultureInfo.InvariantCulture)).ToList();
        var shape = (await Tool.ProbeAsync(source, "v:0", "stream=width,height,sample_aspect_ratio"))[0]
            .Split(',', ':')
            .Select(field => double.TryParse(field, CultureInfo.InvariantCulture, out var value) ? value : 0)
            .ToList();
        var aspect = shape[0] / shape[1] * (shape is [_, _, > 0, > 0] ? shape[2] / shape[3] : 1);
        Assert.Equal(aspect, size[0] / size[1], 0.04 * aspect);

        if (recipe.HasSound)
        {
            var (before, after) = (await LevelAsync(["-i", source]), await LevelAsync(played.Audio.First().Input));
            Assert.InRange(after - before, -3.5, 3.5); // in decibels; mono played as stereo is 3 dB lower

            // The tone begins at the same time relative to the picture as in the source, and has no pauses.
            var sound = (
                await Tool.RunAsync(
                    "ffmpeg",
                    [
                        "-v",
                        "info",
                        "-nostats",
                        "-copyts", // or the time would begin with the priming
                        .. played.Audio.First().Input,
                        .. "-af silencedetect=noise=-45dB:d=0.12 -f null -".Split(' '),
                    ]
                )
            ).Messages;
            var ends = SilenceEnd()
                .Matches(sound)
                .Select(match => double.Parse(match.Groups["at"].Value, CultureInfo.InvariantCulture))
                .ToList();
            var begins = Math.Max(0, recipe.SoundLate - recipe.PictureLate);
            Assert.True(
                begins < 0.15
                    ? ends.TrueForAll(at => at < begins + 0.15 || at > recipe.SoundLate + recipe.Seconds - recipe.PictureLate - 0.1)
                    : ends.Exists(at => Math.Abs(at - begins) < 0.1),
                $"sound from {begins}: {sound}"
            );
        }
    }

    /// <summary>Measures half a second of the tone, in decibels.</summary>
    private static async Task<double> LevelAsync(IEnumerable<string> input)
    {
        const string Filters =
            "silenceremove=start_periods=1:start_threshold=-45dB,asetpts=N/SR/TB,atrim=start=0.2:duration=0.5,volumedetect";
        var (_, messages) = await Tool.RunAsync(
            "ffmpeg",
            ["-v", "info", "-nostats", .. input, "-map", "0:a:0", "-af", Filters, "-f", "null", "-"]
        );
        return double.Parse(Level().Match(messages).Groups["level"].Value, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex("mean_volume: (?<level>[0-9.-]+) dB", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Level();

    [GeneratedRegex("silence_end: (?<at>[0-9.]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SilenceEnd();

    private sealed record Recipe(
        string Container,
        string Video,
        string Audio,
        string Rate,
        string Size,
        double Seconds,
        double PictureLate,
        double SoundLate,
        int Channels,
        int SampleRate,
        string Extra,
        bool DropsFrames,
        bool Changes,
        string Damage,
        int At
    )
    {
        public bool HasSound => Audio.Length > 0;

        public static Recipe Draw(Random random)
        {
            T One<T>(IReadOnlyList<T> of) => of[random.Next(of.Count)];
            var container = One([.. _containers.Keys]);
            var (video, audio) = (One(_containers[container].Video), random.Next(6) == 0 ? "" : One(_containers[container].Audio));
            var late =
                container is "mkv" or "mp4" or "mov" or "ts" && audio.Length > 0 && random.Next(3) == 0
                    ? Math.Round(random.NextDouble() * 3, 2)
                    : 0;
            var pictureIsLate = random.Next(2) == 0;
            return new(
                container,
                video,
                audio,
                One(_rates),
                One(_sizes),
                1 + random.Next(5),
                pictureIsLate ? late : 0,
                pictureIsLate ? 0 : late,
                audio == "libopus" ? 2 : One([1, 2]),
                audio is "libopus" ? 48_000 : One([44_100, 48_000]),
                video == "libx264" ? $"-bf {random.Next(4)} -g {random.Next(3, 80)}" : $"-g {random.Next(3, 80)}",
                container is "mkv" or "mp4" && random.Next(4) == 0,
                container == "ts" && late == 0 && random.Next(2) == 0,
                random.Next(4) > 0 ? "none" : One(["cut", "zeros"]),
                random.Next(100)
            );
        }

        public async Task<string> MakeAsync(int seed)
        {
            var content = await File.ReadAllBytesAsync(await EncodeAsync($"random-{seed}", Size, Channels, 0));
            if (Changes)
            {
                content =
                [
                    .. content,
                    .. await File.ReadAllBytesAsync(
                        await EncodeAsync($"random-{seed}-b", Size == "320x240" ? "640x480" : Size, 3 - Channels, Seconds)
                    ),
                ];
            }

            if (Damage == "cut")
            {
                content = content[..(content.Length * (50 + (At / 2)) / 100)];
            }
            else if (Damage == "zeros")
            {
                var at = (content.Length / 10) + (content.Length * At / 120);
                content.AsSpan(at, Math.Min(content.Length - at, 50 * (At + 10))).Clear();
            }

            return await Sources.WriteAsync(content, Container);
        }

        private Task<string> EncodeAsync(string name, string size, int channels, double from)
        {
            static string Text(double value) => value.ToString(CultureInfo.InvariantCulture);
            string[] sound = HasSound
                ?
                [
                    "-itsoffset",
                    Text(SoundLate),
                    .. Sources.Inputs(Sources.Sine(Seconds)),
                    "-c:a",
                    Audio,
                    "-ac",
                    $"{channels}",
                    "-ar",
                    $"{SampleRate}",
                ]
                : [];
            string[] inputs =
            [
                "-itsoffset",
                Text(PictureLate),
                .. Sources.Inputs(
                    $"testsrc2=s={size.Split(',')[0]}:r={Rate}:d={Text(Seconds)}{(size.Contains(',') ? "," + size.Split(',')[1] : "")}"
                ),
                .. sound.Take(HasSound ? 6 : 0),
            ];
            return Sources.MakeAsync(
                name,
                Container,
                [
                    .. inputs,
                    .. sound.Skip(6),
                    "-c:v",
                    Video,
                    "-pix_fmt",
                    Video is "mjpeg" ? "yuvj420p"
                    : Video == "prores_ks" ? "yuv422p10le"
                    : "yuv420p",
                    .. Extra.Split(' '),
                    .. Quick(Video),
                    .. DropsFrames ? (string[])["-vf", "select='mod(n,4)'", "-fps_mode", "vfr"] : [],
                    .. from > 0 ? (string[])["-output_ts_offset", Text(from)] : [],
                    .. Container == "ts" ? (string[])["-muxdelay", "0", "-muxpreload", "0"] : [],
                ]
            );
        }

        private static string[] Quick(string codec) =>
            codec switch
            {
                "libx264" or "libx265" => codec == "libx265"
                    ? ["-preset", "ultrafast", "-x265-params", "log-level=none"]
                    : ["-preset", "ultrafast"],
                "libvpx" or "libvpx-vp9" => ["-deadline", "realtime", "-cpu-used", "8"],
                _ => ["-q:v", "4"],
            };
    }
}
