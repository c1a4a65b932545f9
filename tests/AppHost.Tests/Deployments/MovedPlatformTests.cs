using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Testing.Media;

namespace AppHost.Tests.Deployments;

/// <summary>Backs up a platform that is at work, and restores it into another one.</summary>
public sealed class MovedPlatformTests : IDisposable
{
    /// <summary>Uploads that are acknowledged before the backup's point. Some are READY by then, others are being processed.</summary>
    private const int Before = 12;

    /// <summary>Uploads of which half of the bytes have arrived at the backup's point.</summary>
    private const int Unfinished = 8;

    private const double ClipSeconds = 8;

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo _place = Directory.CreateTempSubdirectory("moved-platform-");

    public void Dispose() => _place.Delete(recursive: true);

    [Fact]
    [Trait("Category", "Soak")]
    public async Task A_backup_in_the_middle_of_20_uploads_and_a_broadcast_loses_nothing_that_was_acknowledged()
    {
        var clip = await File.ReadAllBytesAsync(
            await Sources.ClipAsync(
                "moved",
                "mp4",
                Sources.Picture("25", ClipSeconds),
                Sources.Sine(ClipSeconds),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
            ),
            Ct
        );
        var backup = await BackUpAsync(clip);

        // The new platform has the old one's secrets, as docs/administering/backup.md says. Its services run while their databases are
        // replaced.
        await using var target = await WholePlatform.StartAsync($"--Parameters:account-secret={backup.AccountSecret}");
        var (exitCode, output) = await target.RunToolAsync("restore", _place.FullName);
        Assert.True(exitCode == 0, output);
        target.Store.Database.Source.Clear(); // the restore has ended its connections
        using var owner = backup.Owner.At(target.Gateway);
        backup.Owner.Dispose();
        foreach (var video in backup.Acknowledged)
        {
            var played = await owner.PlayAsync(video, _within);
            Assert.All(played.Tracks, track => Assert.InRange(track.Times.EndSeconds, ClipSeconds - 0.1, ClipSeconds + 0.1));
            await target.Store.SourceIsAsync(video, clip);
        }

        await CheckBroadcastAsync(owner, backup);
        await CheckNothingElseAsync(target, owner, backup);
        await CheckComparisonAsync(target);
    }

    /// <summary>Starts a platform, backs it up in the middle of its work, and stops it.</summary>
    private async Task<Moved> BackUpAsync(byte[] clip)
    {
        await using var source = await WholePlatform.StartAsync();
        var owner = await PlatformAccount.RegisterAsync(source.Gateway);
        using var broadcast = await Broadcast.StartAsync(owner, source.Ingest);
        await Poll.UntilAsync(() => ListedAsync(source, broadcast), seconds => seconds >= 10, _within, "ten seconds of the broadcast");
        var acknowledged = await Task.WhenAll(Enumerable.Range(0, Before).Select(_ => owner.UploadAsync(new ByteArrayContent(clip))));
        await Poll.UntilAsync(() => CountAsync(source, "READY"), ready => ready > 0, _within, "the first READY video");
        TaskCompletionSource isTaken = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var unfinished = Enumerable.Range(0, Unfinished).Select(_ => owner.UploadAsync(InHalves(clip, isTaken.Task))).ToList();
        await Poll.UntilAsync(() => CountAsync(source, "UPLOADING"), begun => begun == Unfinished, _within, "the begun uploads");
        Assert.InRange(await CountAsync(source, "READY"), 1, Before - 1);
        var listed = await ListedAsync(source, broadcast);

        await using var backup = await source.ToolAsync("backup", _place.FullName);
        await Poll.UntilAsync(
            () =>
                (HasPoint: backup.Output.Contains("the platform as it is now", StringComparison.Ordinal), backup.HasExited, backup.Output),
            now => now.HasPoint || now.HasExited,
            _within,
            "the backup's point"
        );
        isTaken.SetResult();
        var after = await Task.WhenAll(unfinished); // the platform accepts them during the backup
        await backup.ExitedAsync();
        Assert.True(backup.ExitCode == 0, backup.Output);
        return new(owner, await source.SecretAsync("account-secret"), acknowledged, after, broadcast.Id, listed);
    }

    /// <summary>The broadcast is over, and its recording has everything that players had seen at the backup's point.</summary>
    private static async Task CheckBroadcastAsync(PlatformAccount owner, Moved backup)
    {
        var stream = await Poll.UntilAsync(
            () => Broadcast.ReadAsync(owner, backup.StreamId),
            stream => stream.TryGetProperty("videoId", out _) && stream.GetProperty("status").GetString() == "COMPLETE",
            _within,
            "the end of the broadcast"
        );
        var recording = await owner.PlayAsync(stream.GetProperty("videoId").GetGuid(), _within);
        Assert.All(recording.Tracks, track => Assert.True(track.Seconds > backup.ListedSeconds - 1, $"{track.Name}: {track.Seconds} s"));
    }

    /// <summary>Uploads that were not finished at the backup's point had no answer yet. Nothing of them is left.</summary>
    private static async Task CheckNothingElseAsync(WholePlatform target, PlatformAccount owner, Moved backup)
    {
        foreach (var video in backup.After)
        {
            Assert.Equal("404", await owner.StateAsync(video));
        }

        await Poll.UntilAsync(
            () =>
                target.Store.ScalarAsync<string>(
                    "select coalesce(string_agg(id || ' ' || state, ', '), '') from videos where state <> 'READY'"
                ),
            others => others == "",
            _within,
            "only READY videos"
        );
    }

    /// <summary>The platform's stores agree, and an object that no row refers to is found.</summary>
    private static async Task CheckComparisonAsync(WholePlatform target)
    {
        var (exitCode, output) = await target.RunToolAsync("verify", "--content");
        Assert.True(exitCode == 0, output);
        var orphan = ObjectKeys.Source(Guid.CreateVersion7());
        await target.Store.Get<ObjectStore>().PutAsync(orphan, new MemoryStream([1]), Ct);
        (exitCode, output) = await target.RunToolAsync("verify", "--repair");
        Assert.True(exitCode == 0, output);
        Assert.Contains($"{orphan} is orphaned", output, StringComparison.Ordinal);
        Assert.Null(await target.Store.Get<ObjectStore>().SizeAsync(orphan, Ct));
    }

    /// <summary>Returns how many seconds of a broadcast players have been able to see.</summary>
    private static Task<double> ListedAsync(WholePlatform platform, Broadcast broadcast) =>
        platform.Store.ScalarAsync<double>(
            "select media_milliseconds / 1000.0::float8 from live_sessions where stream_id = $1",
            broadcast.Id
        );

    private static Task<long> CountAsync(WholePlatform platform, string state) =>
        platform.Store.ScalarAsync<long>("select count(*) from videos where state = $1", state);

    /// <summary>Sends the first half of a file, and the other one after <paramref name="goOn"/>.</summary>
    private static PushContent InHalves(byte[] file, Task goOn) =>
        new(
            async body =>
            {
                await body.WriteAsync(file.AsMemory(0, file.Length / 2), Ct);
                await body.FlushAsync(Ct);
                await goOn;
                await body.WriteAsync(file.AsMemory(file.Length / 2), Ct);
            },
            file.Length
        );

    /// <param name="After">Videos that were acknowledged after the backup's point.</param>
    /// <param name="ListedSeconds">The media of the broadcast that players had seen before the backup's point.</param>
    private sealed record Moved(
        PlatformAccount Owner,
        string AccountSecret,
        IReadOnlyList<Guid> Acknowledged,
        IReadOnlyList<Guid> After,
        string StreamId,
        double ListedSeconds
    );
}
