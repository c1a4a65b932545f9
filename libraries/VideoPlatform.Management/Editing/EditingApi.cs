using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Optimizing;
using Lifecycle.Store.Versions;
using VideoPlatform.Media.Posters;

namespace VideoPlatform.Management.Editing;

/// <summary>Changes READY videos under the same id. An upload token replaces their file.</summary>
public static class EditingApi
{
    /// <returns><see langword="null"/> if the edit was accepted.</returns>
    public static ProblemResult? Refusal(this EditOutcome outcome) =>
        outcome switch
        {
            EditOutcome.Accepted => null,
            EditOutcome.UnknownVersion => Problems.UnknownVersion.ToResult(),
            EditOutcome.NotReady => Problems.NotReady.ToResult("Only a ready video can be edited."),
            EditOutcome.InChunkStore => Problems.EditConflict.ToResult(
                "The video was uploaded to the chunk store, where it cannot change. Making it private removes it from there for good."
            ),
            EditOutcome.Busy => Problems.EditConflict.ToResult("A new file is being processed. Wait for its version, or cancel it."),
            EditOutcome.Optimized => Problems.EditConflict.ToResult(
                "The current version is the optimised or repaired form of the same file and trim, so there is nothing to restore."
            ),
            EditOutcome.Archived => Problems.EditConflict.ToResult("The video is archived. Bring back its full quality first."),
            EditOutcome.OutsideSource => Problems.InvalidField.ToResult(
                $"start, end and cuts must leave at least {VersionStore.MinTrimmedSeconds} s of the file."
            ),
            EditOutcome.CutOutsideSource => Problems.InvalidField.ToResult(
                "A cut begins after the end of the file. Its times are seconds of the untrimmed video."
            ),
            _ => Problems.UnknownVideo.ToResult(),
        };

    internal static IServiceCollection AddEditing(this IServiceCollection services) =>
        services
            .AddBodies(EditJson.Default)
            .AddSingleton<VersionStore>()
            .AddSingleton<AudioCorrections>()
            .AddSingleton<RepairJobs>()
            .AddSingleton<PosterStore>()
            .AddSingleton<PosterEncoder>()
            .AddSingleton<PosterMaker>()
            .AddSingleton<VersionRoutes>()
            .AddSingleton<OptimizationStore>()
            .AddSingleton<OptimizationJobs>()
            .AddSingleton<OptimizationRoutes>()
            .AddSingleton<Expiry>()
            .AddPeriodicService<Expiry>("end of replaced versions", TimeSpan.FromSeconds(30), (expiry, ct) => expiry.PassAsync(ct));

    internal static void MapEditing(this IEndpointRouteBuilder routes)
    {
        var tagged = routes.Tagged(
            "Editing",
            "Trim a video, correct its audio or choose its poster. To replace its file, create an upload token with `replaces`."
        );
        var video = tagged.MapGroup("/api/v1/videos/{videoId}").RequireAuthorization();
        VersionRoutes.Map(video);
        PosterRoutes.Map(video);
        OptimizationRoutes.Map(video);
        DividedCueRoutes.Map(video);
        ChannelPosterRoutes.Map(routes);
        tagged
            .MapGet("/api/v1/system/repairs", GetRepairsAsync)
            .RequireAuthorization(AccountAuthentication.AdminOnly)
            .Describe("getRepairs", "How far the videos of earlier releases are repaired")
            .Returns<RepairProgress>(200, "The numbers of videos.", """{"repaired":120,"remaining":30,"blocked":1}""");
    }

    private static async Task<IResult> GetRepairsAsync(RepairJobs repairs, CancellationToken ct) =>
        PlainJson.Answer(await repairs.ProgressAsync(ct), EditJson.Default.RepairProgress);

    private sealed class Expiry(VersionStore versions, IOptions<VideoOptions> options)
    {
        public Task PassAsync(CancellationToken ct) => versions.ExpireAsync(TimeSpan.FromHours(options.Value.OldVersionHours), ct);
    }
}
