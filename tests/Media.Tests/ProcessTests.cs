using System.Diagnostics;
using Lifecycle.Contracts.Tasks;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Media.Tests;

public sealed class ProcessTests
{
    private static FfmpegCommand Endless(string workDir, TimeSpan stall, TimeSpan total) =>
        new()
        {
            Tool = "ffmpeg",
            Arguments = [.. FfmpegArguments.Quiet, "-re", .. Sources.Inputs("testsrc2=s=64x64:r=25"), "-f", "null", "-"],
            WorkDir = workDir,
            StallTimeout = stall,
            TotalTimeout = total,
            OnLine = new FfmpegProgress("frame", 0, 0, null).Accept,
        };

    [Fact]
    public async Task Cancelling_ends_the_process_and_leaves_none()
    {
        var workDir = FfmpegRunner.CreateWorkDir(Sources.NewFolder("process"));
        using var cancel = new CancellationTokenSource(TimeSpan.FromSeconds(2), TimeProvider.System);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            Pipeline.Ffmpeg.RunAsync(Endless(workDir, TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1)), cancel.Token)
        );
        Assert.DoesNotContain(Process.GetProcessesByName("ffmpeg"), process => WorkingDirectoryOf(process) == workDir);
    }

    [Fact]
    public async Task A_process_that_takes_too_long_is_ended()
    {
        var workDir = FfmpegRunner.CreateWorkDir(Sources.NewFolder("process"));
        var failure = await Assert.ThrowsAsync<MediaFailureException>(() =>
            Pipeline.Ffmpeg.RunAsync(Endless(workDir, TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(2)), CancellationToken.None)
        );
        Assert.Equal(FailureCategory.Timeout, failure.Failure.Category);
        Assert.False(failure.Failure.IsPermanent);
    }

    [Fact]
    public async Task A_process_that_makes_no_progress_is_ended()
    {
        var workDir = FfmpegRunner.CreateWorkDir(Sources.NewFolder("process"));
        var silent = Endless(workDir, TimeSpan.FromSeconds(2), TimeSpan.FromMinutes(1)) with { OnLine = _ => false };
        var failure = await Assert.ThrowsAsync<MediaFailureException>(() => Pipeline.Ffmpeg.RunAsync(silent, CancellationToken.None));
        Assert.Contains("no progress", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(137, "", FailureCategory.Resources)]
    [InlineData(139, "", FailureCategory.Crash)]
    [InlineData(1, "x: No space left on device", FailureCategory.Storage)]
    [InlineData(1, "x: Cannot allocate memory", FailureCategory.Resources)]
    [InlineData(1, "x: Invalid data found when processing input", FailureCategory.Media)]
    [InlineData(1, "moov atom not found", FailureCategory.Media)]
    [InlineData(
        1,
        "Error setting option pixel_aspect to value -32767/1.\nFailed to inject frame into filter network: Numerical result out of range",
        FailureCategory.Media
    )]
    [InlineData(134, "", FailureCategory.Crash)]
    [InlineData(134, "x: Disk quota exceeded", FailureCategory.Storage)]
    [InlineData(244, "x: Cannot allocate memory", FailureCategory.Resources)]
    [InlineData(187, "who knows", FailureCategory.Unknown)]
    [InlineData(1, "who knows", FailureCategory.Unknown)]
    public void A_failure_is_told_by_how_the_process_ended(int exitCode, string messages, FailureCategory category) =>
        Assert.Equal(category, FfmpegFailures.Classify(exitCode, messages).Category);

    [Fact]
    public void The_death_signal_is_set_by_the_last_wrapper_together_with_the_change_of_user()
    {
        var command = new FfmpegSandbox(true, ["--net"], true, true).Wrap(["ffmpeg", "-i", "x"], 1 << 30, 10, 20, dropUser: true);
        Assert.Equal(["ffmpeg", "-i", "x"], command.TakeLast(3));
        var setpriv = command.ToList().IndexOf("setpriv");
        Assert.InRange(command.ToList().IndexOf("unshare"), 0, setpriv - 1);
        Assert.Contains("--pdeathsig", command.Skip(setpriv));
        Assert.Contains("--reuid", command.Skip(setpriv));
    }

    /// <returns>The directory, or <see langword="null"/> if the process has just ended or belongs to another user.</returns>
    private static string? WorkingDirectoryOf(Process process)
    {
        try
        {
            return Directory.ResolveLinkTarget($"/proc/{process.Id}/cwd", returnFinalTarget: false)?.FullName;
        }
        catch (Exception exception) when (exception is DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
