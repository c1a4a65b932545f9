using System.Diagnostics;
using System.Globalization;
using EndToEnd.Tests.Browser.Engines;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>RECORDING_MINUTES shortens the recording, and with it the time without a network.</summary>
[Trait("Category", "Soak")]
[Trait("Category", "Firefox")]
public sealed class LongRecordingTests(Platform platform)
{
    private const int Samples = 20;

    /// <summary>A browser that kept half of this in memory would grow by 110 MB between the samples that are compared.</summary>
    private const int BitsPerSecond = 3_000_000;

    /// <summary>A browser's garbage alone makes it vary by tens of megabytes.</summary>
    private const long MaxGrowthBytes = 60_000_000;

    [Fact]
    public async Task Twenty_minutes_in_both_browsers_stay_in_step_lose_nothing_and_need_no_more_memory()
    {
        var seconds = 60 * double.Parse(Environment.GetEnvironmentVariable("RECORDING_MINUTES") ?? "20", CultureInfo.InvariantCulture);
        await using Classroom classroom = new();
        await classroom.OpenAsync(hasNoise: true);
        using var owner = await Account.NewAsync(platform);
        await using Teacher chromium = new(platform, classroom, Engine.Chromium) { BitsPerSecond = BitsPerSecond };
        await using Teacher firefox = new(platform, classroom, Engine.Firefox) { BitsPerSecond = BitsPerSecond };
        Teacher[] teachers = [chromium, firefox];
        await AllowUploadsAsync(2L << 30);
        try
        {
            await chromium.StartAsync();
            await firefox.StartAsync();
            await Task.WhenAll(teachers.Select(teacher => teacher.RecordAsync(owner)));
            var (pauses, memory) = await TeachAsync(teachers, seconds);
            var videos = await Task.WhenAll(teachers.Select(teacher => Task.Run(() => StopAndPlayAsync(teacher), Ct)));
            List<Lesson> lessons = [];
            List<double> rates = [];
            foreach (var (index, video) in videos.Index())
            {
                var bytes = (await owner.GetAsync($"/api/v1/videos/{video}")).GetProperty("size").GetInt64();
                rates.Add(8 * bytes / teachers[index].Seconds);
                var levels = string.Join(' ', memory.Select(sample => sample[index] / 1_000_000));
                TestContext.Current.TestOutputHelper!.WriteLine(
                    $"{(Engine)index}: {teachers[index].Seconds:F1} s, {bytes / 1_000_000} MB; MB of memory: {levels}"
                );
                lessons.Add(await Lesson.WatchAsync(platform, owner, video, TimeSpan.FromMinutes(20)));
            }

            Assert.All(Enumerable.Range(0, teachers.Length), index =>
            {
                lessons[index].AssertFrames(pauses[index]);
                lessons[index].AssertSync();
                Assert.Equal(teachers[index].Seconds, lessons[index].Seconds, 1.0);
                Assert.InRange(rates[index], BitsPerSecond / 2, BitsPerSecond * 2);
                var (early, late) = (memory[5..10].Min(sample => sample[index]), memory[^5..].Min(sample => sample[index]));
                Assert.InRange(late - early, long.MinValue, MaxGrowthBytes);
            });
        }
        finally
        {
            await AllowUploadsAsync(Platform.MaxBytes);
        }
    }

    /// <summary>Pauses once, hides the tabs for half of the time, and cuts the network for a tenth of it.</summary>
    private static async Task<(double[] Pauses, List<long[]> Memory)> TeachAsync(Teacher[] teachers, double seconds)
    {
        double[] pauses = [];
        List<long[]> memory = [];
        for (var sample = 1; sample <= Samples; sample++)
        {
            await Teacher.TalkAsync(seconds / Samples);
            memory.Add([.. teachers.Select(teacher => teacher.MemoryBytes)]);
            switch (sample)
            {
                case 3:
                    pauses = await Task.WhenAll(teachers.Select(teacher => teacher.PauseAsync(2.4)));
                    break;
                case 4:
                    Array.ForEach(teachers, teacher => teacher.HideTab());
                    break;
                case 10:
                    Array.ForEach(teachers, teacher => teacher.Network.Cut());
                    break;
                case 12:
                    Array.ForEach(teachers, teacher => teacher.Network.Mend());
                    break;
                case 14:
                    await Task.WhenAll(teachers.Select(teacher => teacher.ShowTabAsync()));
                    break;
            }
        }

        // The browser's storage holds only the last seconds again.
        Assert.All(teachers, teacher => Assert.InRange(teacher.StoredBytes, 0, 2_000_000));
        return (pauses, memory);
    }

    private static async Task<Guid> StopAndPlayAsync(Teacher teacher)
    {
        var stoppedAt = Stopwatch.GetTimestamp();
        var video = await teacher.StopAsync();
        await Poll.UntilAsync(
            () => teacher.Browser.ExecuteScript("return document.querySelector('hls-video')?.readyState >= 2") is true,
            TimeSpan.FromMinutes(10),
            "the first frame"
        );
        var browser = teacher.Browser.Capabilities["browserName"];
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{browser}: first frame {Stopwatch.GetElapsedTime(stoppedAt).TotalSeconds:F1} s after Stop"
        );
        return video;
    }

    private Task AllowUploadsAsync(long bytes)
    {
        platform.UploadLimit = bytes;
        return Task.WhenAll(Platform.UploadReplicas.Select(platform.RestartAsync));
    }
}
