using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Rewriting;

/// <summary>
/// Gives AAC frames new times. The edit list skips the first one's samples before the cut, so audio stays exactly in step. Frames overlap,
/// so one fades in or out beside a silent one, and a cut does not click.
/// </summary>
internal static class AudioRewriter
{
    /// <param name="videoDelay">In ticks of the video. The priming comes as near to it as whole frames allow.</param>
    public static async Task<(TrackPart Part, int Priming)> WriteAsync(
        RewriteRun run,
        TrackExcerpt excerpt,
        int videoDelay,
        CancellationToken ct
    )
    {
        const double Frame = AudioPart.FrameSamples;
        var track = (AudioRendition)excerpt.Track;
        var old = TrackInit.Parse(await run.ReadAsync(track.Init, ct));
        var first = (await ReadAsync(0, ct))[0].Presentation;
        var wanted = VideoPlan.SecondsOf(videoDelay) * track.Timescale;
        var silent = (int)Math.Max(Math.Ceiling(first / Frame), Math.Round((wanted + first) / Frame));
        var init = old.Delayed((int)((silent * Frame) - first));
        return (await run.StoreTrackAsync(track, init, excerpt.Groups.Count, WriteSegmentAsync, ct), init.Delay);

        async Task<SegmentPart> WriteSegmentAsync(int group, CancellationToken stop)
        {
            List<Sample> samples =
            [
                .. AudioSegmenter.Silence(track.Channels, group == 0 ? silent : 0, first),
                .. await ReadAsync(group, stop),
            ];
            if (excerpt.IsEndCut && group == excerpt.Groups.Count - 1)
            {
                samples[^1] = samples[^1] with { Data = AudioSegmenter.Silence(track.Channels, 1, 0).Single().Data };
            }

            var end = samples[^1].Presentation + samples[^1].Duration;
            return await AudioSegmenter.WriteSegmentAsync(
                track.Name,
                group,
                init,
                samples,
                excerpt.StartOf(group),
                end,
                run.ScratchDir,
                stop
            );
        }

        // The last frame is whole, for its fade, and does not go beyond the cut.
        async Task<List<Sample>> ReadAsync(int group, CancellationToken stop)
        {
            List<Sample> samples = [];
            foreach (var index in excerpt.Groups[group])
            {
                samples.AddRange(await run.ReadAsync(track.Segments[index], old.Delay + excerpt.Start, stop));
            }

            samples.RemoveAll(each => each.Presentation + each.Duration is var end && (end <= 0 || end > excerpt.End - excerpt.Start));
            return samples.Count > 0 ? samples : throw new InvalidDataException($"Track {track.Name} has no frame in the wanted part.");
        }
    }
}
