namespace VideoPlatform.Media.Planning;

/// <summary>Lays out the storyboard's tiles at even intervals, few enough for one sprite.</summary>
internal static class StoryboardPlanner
{
    private const int MaxColumns = 10;

    private static readonly double[] _intervals = [2, 3, 4, 5, 6, 10, 12, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600];

    public static StoryboardPlan? Plan(double durationSeconds, int width, int height, MediaSettings settings)
    {
        if (settings.StoryboardTiles <= 0)
        {
            return null;
        }
        var interval = _intervals.FirstOrDefault(
            seconds => durationSeconds <= seconds * settings.StoryboardTiles,
            durationSeconds / settings.StoryboardTiles
        );
        var count = Math.Clamp((int)Math.Ceiling(durationSeconds / interval), 1, settings.StoryboardTiles);
        var scale = Math.Min(1, settings.TileSize / (double)Math.Max(width, height));
        var columns = Math.Min(MaxColumns, count);
        return new StoryboardPlan(columns, (count + columns - 1) / columns, Even(width * scale), Even(height * scale), count, interval);
    }

    private static int Even(double size) => Math.Max(2, 2 * (int)Math.Round(size / 2));
}
