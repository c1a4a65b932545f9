using System.Runtime.InteropServices;
using Lifecycle.Contracts.Media;
using Media.Tests.Optimizing;
using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using static Media.Tests.Editing.FolderFiles;
using static Media.Tests.Editing.NumberedVideo;

namespace Media.Tests.Editing;

/// <summary>Trims, restores and repairs versions of a <see cref="NumberedVideo"/>.</summary>
[Trait("Category", "Thorough")]
public sealed class RewriteTests
{
    [Theory]
    [InlineData(2.37, 16.71)]
    [InlineData(5.95, 12.01)]
    [InlineData(7.1, 7.6, Traits = ["Category", "Long"])]
    [InlineData(5.999, 16.001, Traits = ["Category", "Long"])]
    [InlineData(0, 9.0, Traits = ["Category", "Long"])]
    [InlineData(0.03, null, Traits = ["Category", "Long"])]
    public async Task A_trim_has_the_wanted_frames_and_samples_without_a_click(double start, double? end) =>
        await CheckAsync(await RewriteAsync(await Plain, start, end), start, end);

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_trim_can_be_trimmed_again_and_again()
    {
        var (random, video, start, end) = (RunOrder.NewRandom(), await Plain, 0.0, 20.0);
        for (var round = 0; round < 3; round++)
        {
            var (head, tail) = (random.Next(3000) / 1000.0, random.Next(50, 3000) / 1000.0);
            video = await RewriteAsync(video, head, end - start - tail);
            await CheckAsync(video, start += head, end -= tail);
        }
    }

    [Theory]
    [InlineData("-profile:v high -refs 5 -bf 3")]
    [InlineData("-profile:v baseline -slices 3", Traits = ["Category", "Long"])]
    [InlineData("-profile:v main -x264-params sps-id=3:nal-hrd=vbr -maxrate 500k -bufsize 500k", Traits = ["Category", "Long"])]
    public async Task The_frames_of_another_encoder_stay_as_they_are_between_the_cuts(string options)
    {
        var old = await Pipeline.RunAsync(await SourceAsync(options), Settings);
        Assert.Contains(old.Report.Source!, entry => entry is { Subject: "top rendition", Outcome: "kept" });
        var video = await RewriteAsync(old, 3, 15);
        await CheckAsync(video, 3, 15);
        Assert.Equal((await HashesAsync(old.Catalogue.Video[0]))[72..144], (await HashesAsync(video.Catalogue.Video[0]))[36..108]);
    }

    [Fact]
    [Trait("Ffmpeg", "Sample")]
    public async Task The_images_show_only_what_remains()
    {
        var catalogue = (await RewriteAsync(await Plain, 7, 15)).Catalogue;
        Assert.InRange(Assert.Single(await NumbersAsync(catalogue.Poster!.Key)), 84, 179);
        Assert.Equal([84, 108, 144, 156], await NumbersAsync(catalogue.Storyboard!.Sprite.Key, "untile=4x1,"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_optimised_version_keeps_its_renditions()
    {
        var source = await SourceAsync("-preset ultrafast -qp 10", SuitsAv1);
        var old = (await new Optimizer(source, await Pipeline.RunAsync(source, Clear with { Preset = "ultrafast" })).RunAsync())!;
        var video = await RewriteAsync(old, 5.2, 15.4);
        Assert.Equal(["96p", "96p-av1"], old.Catalogue.Optimization!.Renditions.Select(each => each.Name));
        Assert.Equal(["96p", "96p-av1"], video.Catalogue.Optimization!.Renditions.Select(each => each.Name));
        await CheckAsync(video, 5.2, 15.4);
    }

    [Fact]
    public async Task A_restored_version_has_the_same_bytes_and_a_damaged_one_is_refused()
    {
        var old = await Plain;
        var copy = await RewriteAsync(old);
        Assert.Equal(old.Catalogue.Objects.Select(each => each.Sha256), copy.Catalogue.Objects.Select(each => each.Sha256));

        var path = copy.Catalogue.Video[0].Segments[1].Object.Key;
        var content = await File.ReadAllBytesAsync(path, Ct);
        content[^1] ^= 1;
        await File.WriteAllBytesAsync(path, content, Ct);
        await Assert.ThrowsAsync<InvalidDataException>(() => RewriteAsync(copy));
    }

    [Fact]
    [Trait("Ffmpeg", "Sample")]
    public async Task A_repair_changes_only_the_times()
    {
        var (source, folder) = (await SourceAsync("-preset medium"), Sources.NewFolder("earlier"));
        var plan = await Pipeline.PlanAsync(source, Settings with { PrimesAudio = false });
        plan = plan with { Video = plan.Video! with { Delay = null } }; // as an earlier release has planned it
        List<ChunkResult> chunks = [];
        foreach (var chunk in plan.Chunks)
        {
            chunks.Add(await new ChunkEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, chunk.Index, new(source), folder, null, Ct));
        }

        var audio = await new AudioEncoder(Pipeline.Ffmpeg).EncodeAsync(plan, new(source), folder, null, offer: null, Ct);
        var (old, report) = MediaFinalizer.Finalize(plan, 1, chunks, audio, null, new FolderFiles(folder).PlaceOf);
        Assert.NotNull(Record.Exception(SampleTimes.Read(FilesOf(old.Video[1])).AssertSeamless));

        var video = await RewriteAsync(new(folder, plan, old, report));

        await CheckAsync(video, 0, null);
        await Assert.AllAsync(old.Video.Zip(video.Catalogue.Video), async pair =>
            Assert.Equal(await HashesAsync(pair.First), await HashesAsync(pair.Second))
        );
    }

    [Fact]
    public void Written_fields_are_read_again_and_never_look_like_a_start_code()
    {
        var random = RunOrder.NewRandom();
        for (var round = 0; round < 1000; round++)
        {
            var (code, skipped) = (random.Next(1 << random.Next(17)), random.Next(16));
            byte[] rest = [.. random.GetItems<byte>([0, 0, 0, 1, 3, 255], 12), 0x80];
            BitWriter writer = new();
            writer.WriteGolomb(code);
            var unit = writer.EndWith(rest, skipped);
            Assert.DoesNotContain(Enumerable.Range(0, unit.Length), at => unit[at..] is [0, 0, < 3, ..] or [0]);
            BitReader written = new(NalUnits.Unescape(unit));
            BitReader original = new(rest);
            original.Read(skipped);
            Assert.Equal(code, written.ReadGolomb());
            for (var i = 0; i < rest.Length; i++)
            {
                Assert.Equal(original.Read(8), written.Read(8));
            }
        }
    }

    private static async Task CheckAsync(Published video, double start, double? end)
    {
        var (first, next) = ((int)((start + 0.00201) * 12), (int)Math.Ceiling(((end ?? 20) - 0.00201) * 12));
        foreach (var track in video.Catalogue.Tracks.OfType<VideoRendition>())
        {
            Assert.Equal(Enumerable.Range(first, next - first), await NumbersAsync(await JoinAsync(track)));
        }

        Assert.All(video.Catalogue.Tracks, track => SampleTimes.Read(FilesOf(track)).AssertSeamless());
        Assert.Single(video.Catalogue.Tracks.DistinctBy(track => track.Segments.Count));
        Assert.Equal((end ?? 20) - start, video.Catalogue.DurationSeconds, 0.025);

        // Without its edit list, as some players decode it.
        var audio = video.Catalogue.Audio[0];
        var priming = SampleTimes.Read(FilesOf(audio)).Delay;
        var raw = await Sources.MakeAsync("heard", "raw", ["-ignore_editlist", "1", "-i", await JoinAsync(audio), "-f", "f32le"]);
        var heard = MemoryMarshal.Cast<byte, float>(await File.ReadAllBytesAsync(raw, Ct)).ToArray();
        Assert.Equal((end ?? 20) - start, (heard.Length - priming) / (double)Rate, 0.025);
        Assert.Equal(VideoPlan.SecondsOf(video.Catalogue.Video[0].Delay!.Value), priming / (double)Rate, 0.022);
        Assert.InRange(
            Enumerable
                .Range(2048, heard.Length - priming - 4096)
                .Average(at => Math.Abs(heard[priming + at] - SweepAt(start + (at / (double)Rate)))),
            0,
            0.01
        );
        float[] around = [.. start > 0 ? heard[..(priming + 2048)].Prepend(0) : []];
        float[] ending = [.. end is null ? [] : heard[^2048..].Append(0)];
        Assert.All([around, ending], part =>
            Assert.DoesNotContain(part.Zip(part.Skip(1)), pair => Math.Abs(pair.First - pair.Second) > 0.06)
        );
    }
}
