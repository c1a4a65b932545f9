namespace VideoPlatform.Media.Ffmpeg;

/// <summary>Parses the output of <c>-progress</c>: blocks of key=value lines.</summary>
/// <param name="key"><c>frame</c> or <c>out_time_us</c>.</param>
/// <param name="origin">The key's value at the start.</param>
internal sealed class FfmpegProgress(string key, double total, double origin, IProgress<double>? progress)
{
    private readonly Dictionary<string, string> _last = [];

    /// <returns><see langword="true"/> if a figure has changed. From 7.0, ffmpeg also reports while it is stalled.</returns>
    public bool Accept(string line)
    {
        if (line.Split('=', 2, StringSplitOptions.TrimEntries) is not [("frame" or "out_time_us" or "total_size") and var name, var value])
        {
            return false;
        }
        if (name == key && double.TryParse(value, out var done) && total > 0)
        {
            progress?.Report(Math.Clamp((done - origin) / total, 0, 1));
        }

        var moved = _last.GetValueOrDefault(name) != value;
        _last[name] = value;
        return moved;
    }
}
