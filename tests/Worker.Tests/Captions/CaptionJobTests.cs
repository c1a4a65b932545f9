using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Versions;
using Microsoft.AspNetCore.Http;

namespace Worker.Tests.Captions;

public sealed class CaptionJobTests(TranscribingWorker worker) : IClassFixture<TranscribingWorker>
{
    private const string Encode = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p";

    private readonly CaptionStore _captions = new(worker.Store.Database);
    private readonly CaptionJobs _jobs = new(worker.Store.Database);

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mkv", "srt -output_ts_offset 7")]
    [InlineData("mkv", "ass", Traits = ["Category", "Long"])]
    [InlineData("mkv", "webvtt", Traits = ["Category", "Long"])]
    [InlineData("mp4", "mov_text", Traits = ["Category", "Long"])]
    public async Task Embedded_subtitles_become_tracks_but_do_not_replace_the_owners(string container, string codec)
    {
        var srt = await Sources.WriteAsync([.. "1\n00:00:00,200 --> 00:00:00,800\nGrüße\n"u8], "srt");
        var options = $"-map 0 -map 1 -map 1 -map 1 {Encode} -c:s {codec} -metadata:s:s language=ger -metadata:s:s:2 language=eng";
        var source = await Sources.MakeAsync(
            "subtitled",
            container,
            [.. Sources.Inputs(Sources.Picture("5", 1, size: "64x64")), "-i", srt, .. options.Split(' ')]
        );
        var video = await worker.Store.UploadAsync(source);
        await PutAsync(video);
        Assert.Equal("completed completed", await JobsAsync(video));
        Assert.Equal(
            ["de Embedded", "de-x-2 Embedded", "en Owner"],
            (await _captions.ListAsync(video, Ct)).Select(each => $"{each.Track.Language} {each.Origin}")
        );
        Assert.Equal([new(200, 800, "Grüße")], (await _captions.FindAsync(video, "de", Ct))!.Cues);
        Assert.Equal(CaptionOutcome.NoAudio, (await _jobs.TranscribeAsync(video, "fr", Ct)).Outcome);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Tracks_are_named_and_withheld_by_what_they_are_and_do_not_lengthen_the_video()
    {
        var srt = await Sources.WriteAsync([.. "1\n00:00:00,200 --> 00:09:00,000\na = b\n"u8], "srt");
        var flight = await Sources.WriteAsync([.. "1\n00:00:00,200 --> 00:00:00,800\nGPS (11.5000, 48.1000, 9)\n"u8], "srt");
        const string Options =
            $"-map 0 -map 2 -map 1 -map 1 -map 1 {Encode} -c:s srt -c:s:3 webvtt -write_crc32 0"
            + " -metadata:s:s language=bul -metadata:s:s:3 language=cat -disposition:s:1 forced";
        var source = await Sources.MakeAsync(
            "tracks",
            "mkv",
            [.. Sources.Inputs(Sources.Picture("5", 1, size: "64x64")), "-i", srt, "-i", flight, .. Options.Split(' ')]
        );
        var renamed = (await File.ReadAllTextAsync(source, Encoding.Latin1, Ct)).Replace("D_WEBVTT/SUBTITLES", "S_TEXT/WEBVTT\0\0\0\0\0");
        var video = await worker.Store.UploadAsync(await Sources.WriteAsync(Encoding.Latin1.GetBytes(renamed), "mkv"));

        Assert.Equal("completed completed", await JobsAsync(video));
        Assert.Equal(
            ["bg Български False", "bg-x-forced Български (forced) False", "ca Català False", "zxx Flight data True"],
            (await _captions.ListAsync(video, Ct)).Select(each => $"{each.Track.Language} {each.Track.Label} {each.IsWithheld}")
        );
        Assert.Equal([new(200, 540_000, "a = b")], (await _captions.FindAsync(video, "ca", Ct))!.Cues);
        const string Duration = "select (media ->> 'durationSeconds')::float8 from video_versions where video_id = $1";
        Assert.Equal(1, await worker.Store.ScalarAsync<double>(Duration, video));
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("mp4")]
    [InlineData("ts", Traits = ["Category", "Long"])]
    public async Task Captions_within_the_frames_become_tracks(string container)
    {
        // CEA-608: load, "HI", show at frame 25; erase at 50. The same across the first cut between segments, and never erased.
        Dictionary<int, string> pairs = new()
        {
            [1] = "9420",
            [2] = "C849",
            [25] = "942F",
            [50] = "942C",
            [140] = "9420",
            [141] = "C849",
            [160] = "942F",
        };
        // The second field's caption comes on one frame, with more pairs than one message holds.
        var burst = string.Concat(Enumerable.Repeat("FD8080", 40).Concat(["FD9420", "FDD349", "FD942F"]).Select(Message));
        static string Message(string pair) => $"00000106040EB50031474139340341FF{pair}FF80";
        var raw = await Sources.MakeAsync(
            "frames",
            "h264",
            [.. Sources.Inputs(Sources.Picture("25", 8, size: "64x64")), .. $"{Encode} -g 1".Split(' ')]
        );
        var frames = (await File.ReadAllTextAsync(raw, Encoding.Latin1, Ct)).Split("\0\0\u0001e").Select(Encoding.Latin1.GetBytes).ToList();
        var marked = frames
            .Skip(1)
            .SelectMany(
                (frame, i) =>
                    Convert
                        .FromHexString($"{Message($"FC{pairs.GetValueOrDefault(i, "8080")}")}{(i == 75 ? burst : "")}00000165")
                        .Concat(frame)
            );
        var stream = await Sources.WriteAsync([.. frames[0], .. marked], "h264");
        // ffmpeg 5.1's setts gives wrong times in MPEG-TS, whose time base is not the input's.
        var timed = await Sources.MakeAsync("timed", "mp4", ["-i", stream, .. "-c copy -bsf:v setts=ts=N/25/TB".Split(' ')]);
        var video = await worker.Store.UploadAsync(await Sources.MakeAsync("closed-captions", container, ["-i", timed, "-c", "copy"]));
        Assert.Equal("completed completed", await JobsAsync(video));
        var cues = (await _captions.FindAsync(video, "und", Ct))!.Cues;
        Assert.Equal([new(1000, 2000, "HI"), new(6400, 7500, "HI")], cues.Within(0, 7500));
        Assert.Equal([new(3000, 7500, "SI")], (await _captions.FindAsync(video, "und-x-cc3", Ct))!.Cues.Within(0, 7500));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Long_audio_is_sent_in_pieces_that_end_in_pauses_and_a_failure_repeats_only_one()
    {
        var video = await TonesAsync(10);
        worker.Pieces.Clear();
        worker.Script.Enqueue(() => Task.FromResult<IResult?>(null));
        worker.Script.Enqueue(() => Task.FromResult<IResult?>(Results.StatusCode(503)));
        await _jobs.TranscribeAsync(video, "en-GB", Ct);
        Assert.Equal("completed completed", await JobsAsync(video));

        Assert.Equal(3, worker.Pieces.Count);
        Assert.Equal(10, worker.Pieces.Sum(), 0.1);
        var cues = (await _captions.FindAsync(video, "en-GB", Ct))!.Cues;
        Assert.Equal(10, cues.Count);
        Assert.All(cues, (cue, i) => Assert.Equal((1000.0 * i) + 600, cue.Start, 50.0));
        Assert.Equal("A &lt;tone&gt;", cues[0].Text);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Failures_leave_the_video_ready_and_the_owners_track_wins()
    {
        var video = await TonesAsync(1);
        foreach (
            var (status, body, reason) in new[]
            {
                (401, $"Incorrect key: {TranscribingWorker.Key}", "status 401"),
                (200, """{"error":"failed to read audio data"}""", "no timed segments"),
                (200, """{"segments":[{"start":0,"end":1,"text":" [BLANK_AUDIO]"}]}""", "no speech"),
            }
        )
        {
            worker.Script.Enqueue(() => Task.FromResult<IResult?>(Results.Text(body, statusCode: status)));
            await _jobs.TranscribeAsync(video, "en", Ct);
            var jobs = await JobsAsync(video);
            Assert.Contains(reason, jobs);
            Assert.DoesNotContain(TranscribingWorker.Key, jobs);
        }

        worker.Script.Enqueue(async () =>
        {
            await PutAsync(video);
            return null;
        });
        await _jobs.TranscribeAsync(video, "en", Ct);
        Assert.EndsWith(" completed", await JobsAsync(video));
        Assert.Equal("Mine", Assert.Single((await _captions.FindAsync(video, "en", Ct))!.Cues).Text);
        Assert.Equal(CaptionOutcome.TrackExists, (await _jobs.TranscribeAsync(video, "en", Ct)).Outcome);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_part_that_returns_during_a_transcription_is_transcribed_too()
    {
        var video = await TonesAsync(10);
        VersionStore versions = new(worker.Store.Database);
        await versions.TrimAsync(video, new(4.4, null), removesOlder: false, Ct);
        await JobsAsync(video);
        worker.Script.Enqueue(async () =>
        {
            await versions.TrimAsync(video, default, removesOlder: false, CancellationToken.None);
            const string IsWhole = "select version = 3 from videos where id = $1";
            await Poll.UntilAsync(() => worker.Store.ScalarAsync<bool>(IsWhole, video), Timely.Within(60), "the whole file");
            return null;
        });

        await _jobs.TranscribeAsync(video, "en", Ct);

        Assert.Equal("completed completed completed completed", await JobsAsync(video));
        Assert.Equal(Enumerable.Range(0, 10), (await _captions.FindAsync(video, "en", Ct))!.Cues.Select(cue => cue.Start / 1000));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_cues_of_a_cut_video_get_the_times_of_its_file()
    {
        var video = await TonesAsync(10);
        await new VersionStore(worker.Store.Database).ChangeRangeAsync(video, new(null, null, [new(3.4, 6.4)]), removesOlder: false, Ct);
        await JobsAsync(video);

        await _jobs.TranscribeAsync(video, "en", Ct);

        Assert.Equal("completed completed completed", await JobsAsync(video));
        Assert.Equal([0, 1, 2, 6, 7, 8, 9], (await _captions.FindAsync(video, "en", Ct))!.Cues.Select(cue => cue.Start / 1000));
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("-map 0 -map 1 -metadata:s:a:1 language=eng")]
    [InlineData("-map 1 -map 0")]
    public async Task A_silent_track_is_not_transcribed_even_if_it_has_the_language_or_is_the_default(string tracks)
    {
        var inputs = Sources.Inputs(Tones(3), "aevalsrc=0:d=3");
        var video = await worker.Store.UploadAsync(
            await Sources.MakeAsync("silent", "mka", [.. inputs, .. $"{tracks} -c flac".Split(' ')])
        );
        await JobsAsync(video);

        await _jobs.TranscribeAsync(video, "en", Ct);

        Assert.Equal("completed completed", await JobsAsync(video));
        Assert.Equal([0, 1, 2], (await _captions.FindAsync(video, "en", Ct))!.Cues.Select(cue => cue.Start / 1000));
    }

    private Task PutAsync(Guid video) => _captions.PutAsync(video, "en", null, [new(0, 500, "Mine")], _ => true, CancellationToken.None);

    /// <summary>A tone begins 0.6 s after each whole second, and lasts into the next.</summary>
    private static string Tones(int seconds) => $"aevalsrc='sin(3000*t)*gt(t,0.6)*lt(mod(t+0.4,1),0.6)/2':d={seconds}";

    private async Task<Guid> TonesAsync(int seconds)
    {
        var tones = Sources.Inputs(Tones(seconds));
        var video = await worker.Store.UploadAsync(await Sources.MakeAsync($"tones-{seconds}", "wav", tones));
        Assert.Equal("completed", await JobsAsync(video)); // without subtitles there is no second job
        return video;
    }

    /// <returns>How each job has ended.</returns>
    private Task<string> JobsAsync(Guid video) =>
        Poll.UntilAsync(
            () =>
                worker.Store.ScalarAsync<string>(
                    "select string_agg(coalesce(failure_reason, state), ' ' order by sequence) from jobs where video_id = $1",
                    video
                ),
            states => !states.Contains("queued") && !states.Contains("processing"),
            Timely.Within(90),
            "the end of the jobs"
        );
}
