using Lifecycle.Store.Versions;
using Testing.Media;
using VideoPlatform.Data;

namespace Backup.Tests.Editing;

[Trait("Category", "Thorough")]
public sealed class EncodedRepairTests(Studio studio) : IClassFixture<Studio>
{
    [Fact]
    public async Task A_repair_outlives_its_worker_and_encodes_only_if_a_segment_is_lost()
    {
        var faults = Sources.NewFolder("faults");
        var worker = studio.Platform.StartWorker(("FaultPoints:Directory", faults));
        var video = await Studio.SendFormAsync(studio.Owner, await File.ReadAllBytesAsync(await Flashes.MakeAsync("24", 8), Ct), "old.mp4");
        await UntilAsync("1 current");
        FaultFile.Arm(faults, nameof(FaultPoint.TaskBeforeCommit), "kill");

        await RepairAsync();
        await worker.ExitedAsync().WaitAsync(Timely.Within(120), Ct);
        studio.Platform.StartWorker();
        await UntilAsync("2 current, 1 replaced");
        Assert.False(await HasEncodedAsync());

        const string Key = "select catalogue #>> '{audio,0,segments,1,object,key}' from video_versions where version = 2";
        await studio.Platform.Objects.DeleteAsync([await studio.Store.ScalarAsync<string>(Key)], Ct);
        await RepairAsync();
        await UntilAsync("3 current, 2 replaced, 1 replaced");
        Assert.True(await HasEncodedAsync());
        HlsChecks.CheckTiming(await HlsVideo.OpenAsync(new(studio.Viewer.BaseAddress!, $"/stream/{video}/manifest")));

        async Task RepairAsync()
        {
            await studio.AgeAsync(video);
            await new RepairJobs(studio.Store.Database).StartNextAsync(long.MaxValue, Ct);
        }

        Task<bool> HasEncodedAsync() =>
            studio.Store.ScalarAsync<bool>("select exists (select from tasks where is_idle and kind = 'chunk')");

        Task UntilAsync(string versions) =>
            Poll.UntilAsync(() => studio.VersionsAsync(video), seen => seen == versions, Timely.Within(120), versions);
    }
}
