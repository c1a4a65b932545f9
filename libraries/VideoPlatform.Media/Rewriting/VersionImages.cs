using System.Runtime.CompilerServices;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;
using VideoPlatform.Media.Posters;

namespace VideoPlatform.Media.Rewriting;

/// <summary>Gives a rewritten version its poster and storyboard. After a trim, the old ones could show what was cut off.</summary>
internal sealed class VersionImages(RewriteRun run)
{
    private const string PosterName = "poster/rewritten.jpg";
    private const string SpriteName = "storyboard.jpg";

    /// <param name="catalogue">With the new tracks and the old images.</param>
    public async Task<Catalogue> AddAsync(Catalogue catalogue, bool isTrimmed, CancellationToken ct) =>
        isTrimmed && catalogue.Video.Count > 0
            ? catalogue with
            {
                Poster = await PosterAsync(catalogue, ct),
                Storyboard = await StoryboardAsync(catalogue, ct),
            }
            : catalogue with
            {
                Poster = catalogue.Poster is { } poster ? await StoreAsync(PosterName, await run.ReadAsync(poster, ct), ct) : null,
                Storyboard = catalogue.Storyboard is { } board
                    ? board with
                    {
                        Sprite = await StoreAsync(SpriteName, await run.ReadAsync(board.Sprite, ct), ct),
                    }
                    : null,
            };

    private async Task<StoredObject> PosterAsync(Catalogue catalogue, CancellationToken ct)
    {
        var track = catalogue.Video.LastOrDefault(
            each => Math.Min(each.Width, each.Height) >= PosterEncoder.MaxShortSide,
            catalogue.Video[0]
        );
        var times = track
            .Segments.Skip(1)
            .Take(RewriteRun.Settings.PosterCandidates - 1)
            .Select(each => each.Start)
            .Prepend(track.Segments[0].Duration / 2);
        var images = JpegSequence.Split(await RenderAsync(track, times, $"scale={ColourFilters.ToJpeg}", 3, ct));
        return await StoreAsync(
            PosterName,
            images.First(each => each.Length >= MediaFinalizer.PosterDetail * images.Max(other => other.Length)),
            ct
        );
    }

    /// <summary>A tile shows the first key frame of its interval, if there is one, so that a long video needs little decoding.</summary>
    private async Task<Storyboard> StoryboardAsync(Catalogue catalogue, CancellationToken ct)
    {
        var (top, track) = (catalogue.Video[0], catalogue.Video[^1]);
        var seconds = VideoPlan.SecondsOf(TrackExcerpt.EndOf(track.Segments[^1]));
        var (columns, rows, width, height, count, interval) = StoryboardPlanner.Plan(seconds, top.Width, top.Height, RewriteRun.Settings)!;
        var step = (long)(interval * VideoPlan.Timescale);
        var times = Enumerable
            .Range(0, count)
            .Select(tile => track.Segments.FirstOrDefault(each => each.Start / step == tile)?.Start ?? tile * step);
        var filters = $"{FilterGraph.Scale(width, height)}:{ColourFilters.ToJpeg},tile={columns}x{rows}:nb_frames={count}";
        return new(
            await StoreAsync(SpriteName, await RenderAsync(track, times, filters, 4, ct), ct),
            columns,
            rows,
            width,
            height,
            count,
            interval
        );
    }

    private async Task<byte[]> RenderAsync(Track track, IEnumerable<long> times, string filters, int quality, CancellationToken ct)
    {
        var init = TrackInit.Parse(await run.ReadAsync(track.Init, ct));
        return await run.RunAsync(
            init,
            LeadingToAsync(track, init, times, ct),
            ["-vf", $"select='mod(pts,2)',{filters}", .. EncoderProfile.Jpeg(quality)],
            ct
        );
    }

    /// <summary>Returns for each time a segment that ends with the frame on screen. Only these frames have an odd time.</summary>
    private async IAsyncEnumerable<ReadOnlyMemory<byte>> LeadingToAsync(
        Track track,
        TrackInit init,
        IEnumerable<long> times,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        var start = 0L;
        foreach (var (index, time) in times.Index())
        {
            var segment = track.Segments.Last(each => each.Start <= time);
            var samples = await run.ReadAsync(segment, segment.Start, ct);
            var wanted = samples
                .Index()
                .Where(each => each.Item.Presentation <= time - segment.Start + init.Delay)
                .MaxBy(each => each.Item.Presentation)
                .Index;
            var needed = samples[..(wanted + 1)];
            long[] decode = [.. needed.Select(each => start + (2 * each.Decode))];
            needed =
            [
                .. needed.Select((each, at) => each with { Presentation = start + (2 * each.Presentation) + (at == wanted ? 1 : 0) }),
            ];
            start += 2 * segment.Duration;
            yield return SegmentWriter.Write(init.TrackId, (uint)index + 1, needed, decode, start).Content;
        }
    }

    private async Task<StoredObject> StoreAsync(string name, ReadOnlyMemory<byte> jpeg, CancellationToken ct) =>
        run.Files.PlaceOf(await run.StoreAsync(name, jpeg, "image/jpeg", ct));
}
