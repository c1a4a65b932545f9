using Lifecycle.Contracts.Live;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Live;
using Lifecycle.Store.Moderation;

namespace VideoPlatform.Management.Moderation;

/// <summary>Takes videos and streams down, and gives videos to another account.</summary>
internal static class ModerationRoutes
{
    private const string ReasonExample = """{"reason":"It shows customer data."}""";

    /// <summary>No batch begins after this, so that the response arrives before a client's timeout.</summary>
    private static readonly TimeSpan _transferFor = TimeSpan.FromSeconds(15);

    public static IServiceCollection AddModeration(this IServiceCollection services) =>
        services.AddStreamStore().AddSingleton<ReportStore>().AddSingleton<VideoTransfers>().AddBodies(ModerationJson.Default);

    public static void MapModeration(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Moderation", "Reports, takedowns and transfers. docs/administering/moderation.md describes them.");
        var admins = routes.MapGroup("/api/v1").RequireAuthorization(AccountAuthentication.AdminOnly);
        admins
            .MapPost("/videos/{videoId}/takedown", TakeVideoDownAsync)
            .Describe("takeDownVideo", "Take a video down, and close its reports")
            .Takes<ReasonRequest>(ReasonExample)
            .Returns(204, "The video counts as deleted. Only an admin can restore it, for `Videos:TakedownDays`, by default 30 days.");
        routes
            .MapGet("/api/v1/videos/{videoId}/takedown", GetTakedownAsync)
            .RequireAuthorization()
            .Describe("getTakedown", "Why a video was taken down, for its owner and admins")
            .Returns<Takedown>(200, "The takedown.", """{"reason":"It shows customer data.","at":"2025-01-17T11:00:00Z"}""");
        admins
            .MapPost("/streams/{streamId}/takedown", TakeStreamDownAsync)
            .Describe("takeDownStream", "End a live stream, and take it and its recording down")
            .Takes<ReasonRequest>(ReasonExample)
            .Returns(204, "The stream is no longer served. Its owner finds the reason in its `takedown`.");
        admins
            .MapPost("/users/{userId}/transfer", TransferAsync)
            .Describe("transferVideos", "Give an account's videos, playlists, channels and trash to another account")
            .Note("Addresses, grants and LMS links stay. The former owner's tokens, share links and channel keys stop working.")
            .Takes<TransferRequest>("""{"to":"archive@example.com"}""")
            .Returns<TransferBody>(200, "What was moved.", """{"transferred":12,"complete":true,"playlists":2,"channels":1}""")
            .Fails(Problems.StorageQuotaExceeded);
        routes.MapReports();
    }

    private static async Task<IResult> TakeVideoDownAsync(
        string videoId,
        ReasonRequest request,
        VideoStore videos,
        IOptions<VideoOptions> options,
        CancellationToken ct
    )
    {
        if (request.Read() is not { } reason)
        {
            return ReasonRequest.Refusal;
        }

        var undo = TimeSpan.FromDays(options.Value.TakedownDays);
        return Guid.TryParseExact(videoId, "D", out var id) && await videos.TakeDownAsync(id, reason, undo, "video.take_down", ct)
            ? TypedResults.NoContent()
            : Problems.UnknownVideo.ToResult();
    }

    private static async Task<IResult> GetTakedownAsync(string videoId, Caller caller, VideoStore videos, CancellationToken ct) =>
        Guid.TryParseExact(videoId, "D", out var id)
        && await videos.FindTakenDownAsync(id, ct) is { Takedown: { } takedown } video
        && caller.MayManage(video.Resource)
            ? PlainJson.Answer(takedown, ModerationJson.Default.Takedown)
            : Problems.UnknownVideo.ToResult();

    private static async Task<IResult> TakeStreamDownAsync(
        string streamId,
        ReasonRequest request,
        StreamUpdates streams,
        IOptions<VideoOptions> options,
        CancellationToken ct
    )
    {
        if (request.Read() is not { } reason)
        {
            return ReasonRequest.Refusal;
        }

        var undo = TimeSpan.FromDays(options.Value.TakedownDays);
        return StreamIds.IsValid(streamId) && await streams.TakeDownAsync(streamId, reason, undo, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownStream.ToResult();
    }

    private static async Task<IResult> TransferAsync(
        string userId,
        TransferRequest request,
        UserStore users,
        AccountNames names,
        VideoTransfers transfers,
        TimeProvider time,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(userId, "D", out var from) || await users.FindAsync(from, ct) is null)
        {
            return Problems.UnknownUser.ToResult();
        }

        var to = await names.ResolveAsync(request.To, ct) ?? from;
        var began = time.GetTimestamp();
        TransferBody done = new(0, Complete: false, 0, 0);
        while (!done.Complete && time.GetElapsedTime(began) < _transferFor)
        {
            if (to == from || await transfers.MoveBatchAsync(from, to, ct) is not { } moved)
            {
                return await users.FindAsync(from, ct) is null
                    ? Problems.UnknownUser.ToResult()
                    : Problems.InvalidField.ToResult("to must name another account that is neither suspended nor a viewer.");
            }

            done = new(
                done.Transferred + moved.Transferred,
                moved.Complete,
                done.Playlists + moved.Playlists,
                done.Channels + moved.Channels
            );
        }

        return PlainJson.Answer(done, ModerationJson.Default.TransferBody);
    }
}
