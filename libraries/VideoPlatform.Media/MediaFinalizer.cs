using Lifecycle.Contracts.Media;
using VideoPlatform.Media.AudioFaults;

namespace VideoPlatform.Media;

/// <summary>Joins the results of all tasks into a version's catalogue and checks it. Reads no files.</summary>
public static class MediaFinalizer
{
    /// <summary>
    /// The poster is the first candidate with this share of the largest one's JPEG size: black frames compress to small files.
    /// </summary>
    internal const double PosterDetail = 0.6;

    /// <param name="audio"><see langword="null"/> only if the plan needs no audio task.</param>
    /// <param name="stored">Returns where a file was stored. Called only for files in the catalogue.</param>
    /// <returns>The catalogue and its conformance report. The caller publishes only if the report passed.</returns>
    /// <exception cref="MediaFailureException">A result is missing.</exception>
    public static FinalizedMedia Finalize(
        MediaPlan plan,
        int version,
        IReadOnlyCollection<ChunkResult> chunks,
        AudioResult? audio,
        StoryboardResult? storyboard,
        Func<MediaFile, StoredObject> stored
    )
    {
        var ordered = chunks.OrderBy(chunk => chunk.Index).ToList();
        if (
            !ordered.Select(chunk => chunk.Index).SequenceEqual(plan.Chunks.Select(chunk => chunk.Index))
            || (plan.NeedsAudioTask && audio is null)
        )
        {
            throw new MediaFailureException(new(FailureCategory.Unknown, "The results of some tasks are missing."));
        }

        var parts = ordered.SelectMany(chunk => chunk.Renditions).ToLookup(part => part.Name, StringComparer.Ordinal);
        var video = plan.Video?.Renditions.Select(rendition => TrackPart.Join([.. parts[rendition.Name]])).ToList() ?? [];
        plan = video is [{ IsCopied: true }, ..] ? plan : plan.WithoutCopy();
        var sound = audio?.Tracks ?? [];
        var seconds = video.Concat(sound).Select(track => track.EndSeconds).DefaultIfEmpty(0).Max();
        var catalogue = new CatalogueBuilder(plan, version, stored).Build([.. video, .. sound], seconds) with
        {
            Poster = (plan.Cover ?? ChoosePoster(ordered)) is { } poster ? stored(poster) : null,
            Storyboard = storyboard is var (sprite, (columns, rows, tileWidth, tileHeight, count, interval))
                ? new(stored(sprite), columns, rows, tileWidth, tileHeight, count, interval)
                : null,
        };
        var report = new Conformance(plan, ordered).Check(video, sound, audio?.Damaged ?? [], catalogue);
        report = SourceComparer.Complete(report, plan, catalogue);
        var faults = CorrectedAudio.Warnings(plan.Settings.AudioCorrection, audio?.Levels ?? []);
        return new FinalizedMedia(catalogue, report with { Warnings = [.. report.Warnings!, .. faults] });
    }

    private static MediaFile? ChoosePoster(List<ChunkResult> chunks)
    {
        var candidates = chunks.Select(chunk => chunk.Poster).OfType<MediaFile>().ToList();
        return candidates.Find(poster => poster.Bytes >= PosterDetail * candidates.Max(other => other.Bytes));
    }
}
