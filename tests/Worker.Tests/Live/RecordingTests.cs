using System.Globalization;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Objects;
using Processing.Worker.Live;
using VideoPlatform.Management.Captions;
using VideoPlatform.Management.Videos;
using VideoPlatform.Media.Live;

namespace Worker.Tests.Live;

/// <summary>Tests how a worker turns the stored pieces of a finished broadcast into a video, without waiting for a broadcast.</summary>
public sealed class RecordingTests(Servers servers)
{
    private const int Seconds = 2;

    private static readonly TimeSpan _patience = Timely.Within(30);

    /// <param name="generations">What each connection had: sound, silence that the worker filled in, or only a picture.</param>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("sound picture sound", true)]
    [InlineData("silence silence", false)]
    public async Task Generations_follow_each_other_and_have_sound_throughout_or_not_at_all(string generations, bool hasSound)
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var kinds = generations.Split(' ');
        var id = await EndedAsync(store, kinds);
        await store.ExecuteAsync("update live_recordings set stored_at = now() + generation * interval '12 s'");
        await using var worker = WorkerProcess.Start(store);
        var source = await store.RecordingAsync(id, _patience);

        var (pictures, sound) = (await TimesAsync(source, "v"), await TimesAsync(source, "a"));
        Assert.Equal(kinds.Length * Seconds * 25, pictures.Count);
        const string Losses = "select coalesce(left(array_to_string(recording_losses, ''), 47), '') from videos";
        Assert.Equal(kinds.Length > 2 ? "10.0 s of the broadcast are missing at 00:00:04" : "", await store.ScalarAsync<string>(Losses));
        Assert.Equal(hasSound, sound.Count > 0);
        Assert.All(pictures.Zip(pictures.Skip(1)), pair => Assert.InRange(pair.Second - pair.First, 0.01, 0.2));
        Assert.All(sound.Zip(sound.Skip(1)), pair => Assert.InRange(pair.Second - pair.First, 0, 0.2));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_recording_with_a_missing_piece_spends_an_attempt_and_becomes_no_video()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var id = await EndedAsync(store, ["sound"]);
        await store.Get<ObjectStore>().DeleteAsync([await store.ScalarAsync<string>("select max(object_key) from live_recordings")], Ct);
        await using var worker = WorkerProcess.Start(store);
        await Poll.UntilAsync(() => store.SessionAsync(id, "attempt"), attempt => attempt == "2", _patience, "the first attempt's end");
        Assert.Equal("A piece of the recording is missing from the store.", await store.SessionAsync(id, "recording_error"));
        Assert.Equal(0, await store.ScalarAsync<long>("select count(*) from videos"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Captions_from_before_and_after_a_takeover_are_searchable_and_wait_for_a_review()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var id = await EndedAsync(store, ["sound", "captions", "captions"]);
        await using var worker = WorkerProcess.Start(store);
        await store.RecordingAsync(id, _patience);
        var video = await store.ScalarAsync<Guid>("select id from videos");
        CaptionStore captions = new(store.Database);
        await Poll.UntilAsync(() => captions.ListAsync(video, Ct), tracks => tracks.Count == 2, _patience, "both channels");

        var rolled = (await captions.FindAsync(video, "und-x-cc3", Ct))!.Cues;
        Assert.Equal(CaptionedPush.Lines.Concat(CaptionedPush.Lines), rolled.Select(cue => cue.Text));
        var moments = (await new SpokenMoments(store.Database).FindAsync([video], SearchText.ParseQuery("morning"), Ct)).ToList();
        Assert.Equal(2, moments.Count);
        Assert.All(moments, (moment, i) => Assert.Equal(Seconds + (4 * i) + 0.6, moment.Start / 1000.0, 0.3));
        CaptionGaps gaps = new(store.Database);
        Assert.Equal("live", Assert.Single(await gaps.ListAsync(null, null, 1, Ct)).Reason);
        await captions.ApproveAsync(video, "und", Ct);
        Assert.Empty(await gaps.ListAsync(null, null, 1, Ct));
    }

    private static Task<string> ClipAsync(string kind) =>
        Sources.ClipAsync(
            $"generation-{kind}",
            "ts",
            Sources.Picture("25", Seconds),
            kind == "picture" ? "" : Sources.Sine(Seconds),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );

    private static async Task<string> CaptionedAsync()
    {
        using PushRemuxer remuxer = new(Path.Combine(Sources.NewFolder("recording"), "part"));
        remuxer.Add([.. (await FlvFiles.ReadAsync(await CaptionedPush.MakeAsync(25))).SelectMany(tag => tag.ToBytes())]);
        return Assert.Single(remuxer.Complete()).Path;
    }

    /// <summary>Stores each generation in two pieces, the third as another worker, and ends the stream.</summary>
    private static async Task<string> EndedAsync(TestStore store, string[] generations)
    {
        var id = await store.ProvisionAsync("rtmp://127.0.0.1/live/x");
        var sequence = 0;
        foreach (var (index, kind) in generations.Index())
        {
            var content = await File.ReadAllBytesAsync(await (kind == "captions" ? CaptionedAsync() : ClipAsync(kind)), Ct);
            foreach (var piece in content.Chunk((content.Length / 2) + 1))
            {
                var key = ObjectKeys.StreamOutput(
                    id,
                    1 + (index / 2),
                    $"{(kind == "silence" ? RecordedParts.Mute : "input")}-{++sequence}.ts"
                );
                await store.Get<ObjectStore>().PutAsync(key, new MemoryStream(piece), Ct);
                await store.ExecuteAsync(
                    "insert into live_recordings (stream_id, sequence, generation, object_key, bytes) values ($1, $2, $3, $4, $5)",
                    id,
                    sequence,
                    index + 1,
                    key,
                    piece.Length
                );
            }
        }

        await store.TellReadyAsync(id);
        await store.ExecuteAsync("update streams set status = 'COMPLETE'");
        await store.ExecuteAsync("update live_sessions set state = 'recording'");
        return id;
    }

    /// <returns>When each packet is decoded, in seconds.</returns>
    private static async Task<List<double>> TimesAsync(string path, string stream) =>
        [
            .. (await Tool.ProbeAsync(path, stream, "packet=dts_time"))
                .Select(line => line.TrimEnd(','))
                .Where(time => time.Length > 0)
                .Select(time => double.Parse(time, CultureInfo.InvariantCulture)),
        ];
}
