namespace VideoPlatform.Media.Planning;

/// <summary>Narrows the plan of a whole source to <see cref="MediaSettings.Range"/>, before its video is planned.</summary>
internal static class TrimPlanner
{
    public static MediaPlan Plan(MediaPlan whole)
    {
        var range = whole.Settings.Range;
        var start = range.ToSource(0);
        var seconds = Math.Round(range.PositionOf(Math.Min(range.End ?? double.MaxValue, whole.DurationSeconds)), 6);
        if (seconds <= 0)
        {
            throw new MediaUnusableException($"The trim starts at {start:0.###} s, but the file ends at {whole.DurationSeconds:0.###} s.");
        }

        return whole with
        {
            Source = whole.Source with { DurationSeconds = seconds, UntrimmedSeconds = whole.DurationSeconds },
            OriginTicks = whole.OriginTicks + whole.Settings.SkippedTicks,
            DurationSeconds = seconds,
            Audio =
            [
                .. whole.Audio.Select(track => track with { StartSeconds = range.PositionOf(track.StartSeconds), EndSeconds = seconds }),
            ],
        };
    }
}
