using Lifecycle.Contracts.Media;

namespace Media.Tests;

/// <summary>Checks for every finished video: playback (<see cref="HlsChecks"/>), and the figures in its catalogue and report.</summary>
internal static class PlayableChecks
{
    public static async Task CheckAsync(string source, Published video)
    {
        video.AssertPassed();
        Assert.Empty(video.Report.Warnings!);
        await HlsChecks.CheckAsync(source, await HlsVideo.OpenAsync(new(video.Master)));
        foreach (var track in video.Catalogue.Tracks)
        {
            CheckNumbers(track);
        }
    }

    public static async Task CheckToneAsync(Published video, double from, double to = double.MaxValue) =>
        await HlsChecks.CheckToneAsync(await HlsVideo.OpenAsync(new(video.Master)), from, to);

    private static void CheckNumbers(Track track)
    {
        var rates = track.Segments.Select(segment => segment.Object.Bytes * 8 / track.SecondsOf(segment)).ToList();
        Assert.Equal(1, track.PeakBandwidth / rates.Max(), 0.1);
        for (var i = 0; i < track.Segments.Count; i++)
        {
            Assert.Equal(new FileInfo(track.Segments[i].Object.Key).Length, track.Segments[i].Object.Bytes);
            if (i > 0)
            {
                Assert.Equal(track.Segments[i - 1].Start + track.Segments[i - 1].Duration, track.Segments[i].Start);
            }
        }
    }
}
