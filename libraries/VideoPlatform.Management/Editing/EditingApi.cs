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
                "The current version is the optimised form of the same file and trim, so there is nothing to restore."
            ),
            EditOutcome.OutsideSource => Problems.InvalidField.ToResult(
                $"start and end must leave at least {VersionStore.MinTrimmedSeconds} s of the file."
            ),
            _ => Problems.UnknownVideo.ToResult(),
        };

    internal static IServiceCollection AddEditing(this IServiceCollection services) =>
        services
            .AddBodies(EditJson.Default)
            .AddSingleton<VersionStore>()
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
        var video = routes
            .Tagged("Editing", "Trim a video or choose its poster. To replace its file, create an upload token with `replaces`.")
            .MapGroup("/api/v1/videos/{videoId}")
            .RequireAuthorization();
        VersionRoutes.Map(video);
        PosterRoutes.Map(video);
        OptimizationRoutes.Map(video);
        ChannelPosterRoutes.Map(routes);
    }

    private sealed class Expiry(VersionStore versions, IOptions<VideoOptions> options)
    {
        public Task PassAsync(CancellationToken ct) => versions.ExpireAsync(TimeSpan.FromHours(options.Value.OldVersionHours), ct);
    }
}
