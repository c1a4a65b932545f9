using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Rewriting;

/// <summary>
/// Gives AAC frames new times. The edit list skips the first one's samples before the cut, so audio stays exactly in step. After a join it
/// is within half a frame. Frames overlap, so one fades in or out beside a silent one, and a cut does not click.
/// </summary>
internal static class AudioRewriter
{
    private const int Frame = AudioPart.FrameSamples;

    /// <param name="videoDelay">In ticks of the video. The priming comes as near to it as whole frames allow.</param>
    public static async Task<(TrackPart Part, int Priming)> WriteAsync(
        RewriteRun run,
        TrackExcerpt excerpt,
        int videoDelay,
        CancellationToken ct
    )
    {
        var track = (AudioRendition)excerpt.Track;
        var old = TrackInit.Parse(await run.ReadAsync(track.Init, ct));
        var (opening, index) = excerpt.PiecesOf(0).First();
        var frames = await run.ReadAsync(track.Segments[index], old.Delay + opening.Skipped, ct);
        var first = frames.Where(each => each.Presentation + each.Duration > 0).Min(each => (long?)each.Presentation)
            ?? throw new InvalidDataException($"Track {track.Name} has no frame in the wanted part.");
        excerpt = excerpt.Parts.Count > 1 ? OnGrid(excerpt, first) : excerpt;
        var wanted = VideoPlan.SecondsOf(videoDelay) * track.Timescale;
        var silent = (int)Math.Max(Math.Ceiling((double)first / Frame), Math.Round((wanted + first) / Frame));
        var init = old.Delayed((int)((silent * Frame) - first));
        return (await run.StoreTrackAsync(track, init, excerpt.Starts.Count, WriteSegmentAsync, ct), init.Delay);

        async Task<SegmentPart> WriteSegmentAsync(int segment, CancellationToken stop)
        {
            var (start, next) = (excerpt.StartOf(segment), excerpt.StartOf(segment + 1));
            var end = segment == 0 ? first - (silent * Frame) : start;
            List<Sample> samples = [];
            foreach (var (part, each) in excerpt.PiecesOf(segment))
            {
                foreach (var frame in await run.ReadAsync(track.Segments[each], old.Delay + part.Skipped, stop))
                {
                    if (frame.Presentation >= (segment == 0 ? first : start) && frame.Presentation < next && IsKept(excerpt, part, frame))
                    {
                        FillUntil(frame.Presentation);
                        samples.Add(frame);
                        end = frame.Presentation + frame.Duration;
                    }
                }
            }

            FillUntil(next);
            return end > start
                ? await AudioSegmenter.WriteSegmentAsync(track.Name, segment, init, samples, start, end, run.ScratchDir, stop)
                : throw new InvalidDataException($"Track {track.Name} has no frame in the wanted part.");

            void FillUntil(long time)
            {
                var count = (int)Math.Max(0, (time - end) / Frame);
                end += (long)count * Frame;
                samples.AddRange(AudioSegmenter.Silence(track.Channels, count, end));
            }
        }
    }

    /// <summary>A frame also holds the samples of the next one, so nothing that was cut remains only if both lie within the part.</summary>
    private static bool IsKept(TrackExcerpt excerpt, ExcerptPart part, Sample frame) =>
        (part == excerpt.Parts[0] || frame.Presentation + part.Skipped >= part.Start)
        && (!excerpt.IsEndCut(part) || frame.Presentation + part.Skipped + (2 * Frame) <= part.End);

    /// <summary>Moves each part to the nearest place where its frames continue those of the first. The errors do not add up.</summary>
    private static TrackExcerpt OnGrid(TrackExcerpt excerpt, long first)
    {
        return excerpt with
        {
            Parts = [.. excerpt.Parts.Select(part => part with { Skipped = Nearest(part.Skipped, excerpt.Parts[0].Skipped) })],
            Starts = [0, .. excerpt.Starts.Skip(1).Select(start => Nearest(start, first))],
        };

        static long Nearest(long time, long line) => line + ((time - line + (Frame / 2)) / Frame * Frame);
    }
}
