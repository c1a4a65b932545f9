namespace VideoPlatform.Media.Planning;

/// <summary>Narrows the plan of a whole source to <see cref="MediaSettings.Range"/>, before its video is planned.</summary>
internal static class TrimPlanner
{
    public static MediaPlan Plan(MediaPlan whole)
    {
        var (start, end) = whole.Settings.Range;
        var seconds = Math.Round(Math.Min(end ?? double.MaxValue, whole.DurationSeconds) - start, 6);
        if (seconds <= 0)
        {
            throw new MediaUnusableException($"The trim starts at {start:0.###} s, but the file ends at {whole.DurationSeconds:0.###} s.");
        }

        return whole with
        {
            Source = whole.Source with { DurationSeconds = seconds, UntrimmedSeconds = whole.DurationSeconds },
            OriginTicks = whole.OriginTicks + whole.Settings.SkippedTicks,
            DurationSeconds = seconds,
            Audio = [.. whole.Audio.Select(track => track with { StartSeconds = track.StartSeconds - start, EndSeconds = seconds })],
        };
    }
}
