using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Rewriting;

/// <param name="Part">In seconds of the old version.</param>
/// <param name="Version">The number of the new one.</param>
/// <param name="Av1Preset">The preset of optimised versions.</param>
public sealed record RewriteOrder(FinalizedMedia Old, SourceRange Part, int Version, string Av1Preset);

/// <summary>Makes a version of the encoded frames of another one, for trims, cuts, restores and repairs (ADR 67).</summary>
public sealed class VersionRewriter(FfmpegRunner ffmpeg)
{
    /// <summary>Whether a failure is caused by the old version or this ffmpeg, so that another attempt would not help.</summary>
    public static bool IsRefusal(Exception exception) =>
        exception
            is InvalidDataException
                or MediaFailureException
                {
                    Failure.Category: not (
                        FailureCategory.Storage
                        or FailureCategory.Resources
                        or FailureCategory.Timeout
                        or FailureCategory.Crash
                    )
                };

    /// <exception cref="InvalidDataException">The version must be encoded from its source.</exception>
    /// <exception cref="MediaFailureException">See <see cref="IsRefusal"/>.</exception>
    public async Task<FinalizedMedia> RewriteAsync(
        RewriteOrder order,
        IVersionFiles files,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        var (old, isTrimmed) = (order.Old.Catalogue, order.Part != SourceRange.Whole);
        var (done, total) = (0, 0);
        using RewriteRun run = new(ffmpeg, files, scratchDir, () => progress?.Report(Interlocked.Increment(ref done) / (total + 1.0)));
        var timing = await VideoTiming.OfAsync(old, run, ct);
        var excerpts = old.Tracks.ToDictionary(
            track => track.Name,
            track => TrackExcerpt.Of(track, order.Part, old.Tracks.First(), track is VideoRendition ? timing.End : long.MaxValue)
        );
        total = excerpts.Values.Sum(each => each.Starts.Count);
        var video = await WriteAsync(old.Video);
        try
        {
            video.AddRange(await WriteAsync(old.Alternatives ?? []));
        }
        catch (Exception exception)
            when (exception is InvalidDataException or MediaFailureException { Failure.Category: not FailureCategory.Storage })
        {
            // Every player can do without them, until the next optimisation makes them again.
        }

        List<(TrackPart Part, int Priming)> audio = [];
        foreach (var track in old.Audio)
        {
            audio.Add(await AudioRewriter.WriteAsync(run, excerpts[track.Name], timing.Delay, ct));
        }

        var sound = audio.ConvertAll(each => each.Part);
        var catalogue = old with
        {
            Version = order.Version,
            DurationSeconds = isTrimmed ? video.Concat(sound).Max(each => each.EndSeconds) : old.DurationSeconds,
            Video = Describe(old.Video),
            Alternatives = old.Alternatives is null ? null : Describe(old.Alternatives),
            Audio =
            [
                .. old.Audio.Zip(audio, (track, made) =>
                    CatalogueBuilder.WithSegments(track, made.Part, files.PlaceOf) with
                    {
                        Priming = made.Priming,
                    }
                ),
            ],
        };
        catalogue = catalogue with { TargetSeconds = catalogue.Tracks.Max(TargetSecondsOf), Optimization = SavingsOf(catalogue) };
        var report = ReportOf(order.Old.Report, Conformance.OfRewritten(video, sound, catalogue), isTrimmed);
        return new(await new VersionImages(run).AddAsync(catalogue, isTrimmed, ct), report);

        async Task<List<TrackPart>> WriteAsync(IReadOnlyList<VideoRendition> tracks)
        {
            List<VideoRewriter> prepared = [];
            foreach (var track in tracks)
            {
                prepared.Add(
                    await VideoRewriter.PrepareAsync(run, excerpts[track.Name], timing, new(run, old.Optimization, order.Av1Preset), ct)
                );
            }

            List<TrackPart> written = [];
            foreach (var rendition in prepared)
            {
                written.Add(await rendition.WriteAsync(ct));
            }

            return written;
        }

        List<VideoRendition> Describe(IReadOnlyList<VideoRendition> tracks) =>
            [
                .. tracks.Join(
                    video,
                    track => track.Name,
                    part => part.Name,
                    (track, part) => CatalogueBuilder.WithSegments(track, part, files.PlaceOf) with { Delay = timing.Delay }
                ),
            ];
    }

    private static int TargetSecondsOf(Track track)
    {
        var longest = Math.Max(
            track.Segments.Max(each => each.Duration),
            track.Segments[0].Duration + ((track as AudioRendition)?.Priming ?? 0)
        );
        return Math.Max(1, (int)Math.Round((double)longest / track.Timescale, MidpointRounding.AwayFromZero));
    }

    /// <summary>Assumes that optimising has saved the same share in the part as in the whole.</summary>
    private static OptimizationReport? SavingsOf(Catalogue catalogue) =>
        catalogue.Optimization is { } report
            ? report with
            {
                Renditions =
                [
                    .. from quality in report.Renditions
                    join track in catalogue.Tracks on quality.Name equals track.Name
                    let bytes = track.Segments.Sum(each => each.Object.Bytes)
                    select quality with
                    {
                        Bytes = bytes,
                        FirstBytes = (long)((double)bytes / quality.Bytes * quality.FirstBytes),
                    },
                ],
            }
            : null;

    /// <summary>Keeps what the old report says of the source and the encoding, except the lengths that a trim has changed.</summary>
    private static ConformanceReport ReportOf(ConformanceReport old, List<ConformanceCheck> checks, bool isTrimmed) =>
        checks.Find(check => !check.Passed) is { } failed
            ? throw new InvalidDataException($"The check {failed.Name} failed: {failed.Detail}")
            : old with
            {
                Checks = [.. checks.UnionBy(old.Checks.Where(check => !isTrimmed || check.Name != "frame-count"), check => check.Name)],
                Comparisons = old.Comparisons?.Where(each => !isTrimmed || each.Name == "display aspect").ToList(),
            };
}
