using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.AudioFaults;

/// <summary>Applies an <see cref="AudioCorrection"/>, and warns of the faults that remain. Reads no files.</summary>
public static class CorrectedAudio
{
    /// <summary>Gives a version whose tracks were reused the correction's default track, and the warnings that follow from it.</summary>
    public static FinalizedMedia WithDefault(FinalizedMedia version, AudioCorrection correction, IReadOnlyList<TrackLevels> levels)
    {
        var (catalogue, report) = version;
        var others = report.Warnings?.Where(each => each.Code is not (WarningCodes.SilentTrack or WarningCodes.OppositePhase)) ?? [];
        var tracks = catalogue
            .Audio.Select(track => track with { IsDefault = correction.IsDefault(track.Name) })
            .OrderByDescending(track => track.IsDefault)
            .ThenBy(track => track.Name, StringComparer.Ordinal);
        return new(catalogue with { Audio = [.. tracks] }, report with { Warnings = [.. others, .. Warnings(correction, levels)] });
    }

    internal static IReadOnlyList<AudioTrackPlan> Plan(IReadOnlyList<AudioTrackPlan> tracks, AudioCorrection? correction)
    {
        if (correction is null || !tracks.Any(track => correction.IsDefault(track.Name)))
        {
            return tracks;
        }
        var corrected = tracks.Select(track =>
            track with
            {
                IsDefault = correction.IsDefault(track.Name),
                PhaseFix =
                    track.Channels == 1 ? PhaseFix.None
                    : correction.Inverted?.Contains(track.Name) == true ? PhaseFix.InvertRight
                    : correction.LeftOnly?.Contains(track.Name) == true ? PhaseFix.LeftOnly
                    : PhaseFix.None,
            }
        );
        return [.. corrected.OrderByDescending(track => track.IsDefault)];
    }

    internal static IEnumerable<MediaWarning> Warnings(AudioCorrection? correction, IReadOnlyList<TrackLevels> levels)
    {
        if ((correction ?? AudioCorrection.None).BetterDefault(levels) is not null)
        {
            yield return new(WarningCodes.SilentTrack, "Viewers start with a silent audio track, although another track has sound.");
        }
        if (levels.Any(track => track.Cancels))
        {
            yield return new(
                WarningCodes.OppositePhase,
                "The audio channels cancel each other on a single loudspeaker, as in many phones."
            );
        }
    }
}
