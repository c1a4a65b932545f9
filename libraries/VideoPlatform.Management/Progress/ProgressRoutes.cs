using Lifecycle.Store.Playlists;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Progress;

/// <summary><c>/api/v1/progress</c>: where the caller has stopped, and what the caller has finished.</summary>
internal static class ProgressRoutes
{
    public static IServiceCollection AddProgress(this IServiceCollection services) =>
        services
            .AddSingleton<PlayedVersions>()
            .AddSingleton<ProgressStore>()
            .AddSingleton<CompletionStore>()
            .AddBodies(ProgressJson.Default)
            .AddPeriodicService<ProgressStore>("expiry of progress", TimeSpan.FromHours(1), (store, ct) => store.DeleteExpiredAsync(ct))
            .AddPeriodicService<CompletionStore>("cleanup of completion", TimeSpan.FromHours(1), (store, ct) =>
                store.DeleteOfFormerMembersAsync(ct)
            );

    public static void MapProgress(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Progress", "What the caller has watched, and who has finished the videos of a course that asks for it.");
        var own = routes.MapGroup("/api/v1/progress").RequireAuthorization().AllowViewers();
        own.MapGet("/", GetAsync)
            .Describe("getProgress", "Where the caller has stopped, and what the caller has finished")
            .Note("No other account can read it, not even an admin's. A video's progress expires 13 months after it was last played.")
            .Query<Guid>("video_id", "Only this video.")
            .Query<Guid>("playlist_id", "All videos of this playlist, on one page.")
            .Reads(Parameters.Paging)
            .Returns<ProgressBody>(200, "A page of progress.")
            .WithExample(
                $$"""
                {"is_offered":true,"is_on":true,"completions":[],
                 "videos":[{"video_id":"{{Example.Video}}","position":312.5,"is_finished":false,"updated_at":"2025-01-17T10:30:00Z"}]}
                """
            )
            .Fails(Problems.UnknownPlaylist);
        own.MapPut("/", SwitchAsync)
            .Describe("switchProgress", "Turn the caller's progress on or off")
            .Takes<ProgressSwitch>("""{"is_on":false}""")
            .Returns(204, "The choice was saved.");
        own.MapDelete("/", ClearAsync).Describe("clearProgress", "Delete all of the caller's progress").Returns(204, "There is none.");
        own.MapPost("/{videoId}", RecordAsync)
            .Describe("recordProgress", "Report where a player is, and what it has played")
            .Note("A report of a version that is no longer kept is ignored. While progress is off, the response is 403.")
            .Takes<ProgressRequest>("""{"position":312.5,"duration":600,"played":[{"start":282.5,"end":312.5}]}""")
            .Returns<PlayedBody>(200, "It was saved.", """{"is_finished":false}""")
            .Fails(Problems.Forbidden);
        own.MapDelete("/{videoId}", ForgetAsync)
            .Describe("forgetProgress", "Delete the caller's progress of one video")
            .Returns(204, "There is none.");
        routes.MapCompletion();
    }

    private static async Task<IResult> GetAsync(
        [FromQuery(Name = "video_id")] string? video,
        [FromQuery(Name = "playlist_id")] string? list,
        string? after,
        int? limit,
        [AsParameters] OwnPlaylists playlists,
        ProgressStore progress,
        CompletionStore completions,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } invalid)
        {
            return invalid;
        }

        var userId = playlists.Caller.UserId;
        Guid[]? videoIds = null;
        Guid? playlistId = null;
        if (list is { Length: > 0 })
        {
            var (playlist, _, refusal) = await playlists.RequireAsync(list, AccessAction.Watch, ct);
            if (playlist is null)
            {
                return refusal!;
            }

            (playlistId, videoIds, page) = (playlist.Id, playlist.VisibleIds.ToArray(), new Page(null, VideoPlaylist.MaxVideos));
        }

        if (video is { Length: > 0 })
        {
            if (playlistId is not null || !Guid.TryParseExact(video, "D", out var id))
            {
                return Problems.InvalidField.ToResult("video_id must be a video's id, and cannot be combined with playlist_id.");
            }

            videoIds = [id];
        }

        var (isOffered, isOn) = await progress.ChoicesAsync(userId, ct);
        var (shown, next) = page.Cut(await progress.ListAsync(userId, videoIds, page.Below, page.Asked, ct), each => each.VideoId);
        var notices = videoIds is null ? [] : await completions.NoticesAsync(userId, playlistId, videoIds, ct);
        playlists.Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(new ProgressBody(isOffered, isOn, shown, notices, next), ProgressJson.Default.ProgressBody);
    }

    private static async Task<IResult> RecordAsync(
        string videoId,
        ProgressRequest report,
        Caller caller,
        HttpContext http,
        PlayedVersions versions,
        ProgressStore progress,
        CancellationToken ct
    )
    {
        var found = await ManagedVideo.FindAsync(videoId, http);
        if (found.Refuse(AccessAction.Watch) is { } unknown)
        {
            return unknown;
        }

        var rule = report.Position is >= 0 ? null : "position is required, and cannot be negative.";
        if ((rule ?? PlayedRange.RuleBrokenBy(report.Played, report.Duration, report.Age)) is { } broken)
        {
            return Problems.InvalidField.ToResult(broken);
        }

        var version = await versions.FindAsync(found.Video.Id, report.Duration!.Value, report.Age ?? 0, ct);
        return (version is null ? false : await progress.RecordAsync(caller.UserId, version, report, ct)) is { } isFinished
            ? PlainJson.Answer(new PlayedBody(isFinished), ProgressJson.Default.PlayedBody)
            : Problems.Forbidden.ToResult("Progress is turned off, for this site or for this account.");
    }

    private static async Task<IResult> SwitchAsync(ProgressSwitch choice, Caller caller, ProgressStore progress, CancellationToken ct)
    {
        if (choice.IsOn is not { } isOn)
        {
            return Problems.InvalidField.ToResult("is_on must be true or false.");
        }

        await progress.SwitchAsync(caller.UserId, isOn, ct);
        return Results.NoContent();
    }

    private static async Task<IResult> ClearAsync(Caller caller, ProgressStore progress, CancellationToken ct)
    {
        await progress.ClearAsync(caller.UserId, null, ct);
        return Results.NoContent();
    }

    /// <summary>Needs no access to the video, which the caller can have lost.</summary>
    private static async Task<IResult> ForgetAsync(string videoId, Caller caller, ProgressStore progress, CancellationToken ct)
    {
        if (!Guid.TryParseExact(videoId, "D", out var id))
        {
            return Problems.UnknownVideo.ToResult();
        }

        await progress.ClearAsync(caller.UserId, id, ct);
        return Results.NoContent();
    }
}
