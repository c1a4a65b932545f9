using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Looks at what a platform with a real worker serves.</summary>
internal static class Served
{
    public static Task UntilAsync(TestStore store, Guid video, int version) =>
        Poll.UntilAsync(
            () => store.ScalarAsync<int>("select version from videos where id = $1", video),
            served => served == version,
            Timely.Within(90),
            $"version {version}"
        );

    public static async Task<int> FramesAsync(HlsTrack rendition) =>
        (await Tool.CheckedAsync("ffmpeg", ["-v", "error", .. rendition.Input, "-f", "framecrc", "-"]))
            .Split('\n')
            .Count(line => line.StartsWith("0,", StringComparison.Ordinal));
}
