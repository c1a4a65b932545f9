using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Archiving;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Downloads;

/// <summary>Gives the owner the uploaded file, and viewers an MP4 of the served version.</summary>
internal static class DownloadRoutes
{
    /// <summary>Only the uploader vouches for a source's bytes, so no browser may interpret them.</summary>
    private const string AnyContent = "application/octet-stream";

    public static IServiceCollection AddDownloads(this IServiceCollection services) => services.AddSingleton<RemuxCache>();

    public static void MapDownloads(this IEndpointRouteBuilder routes)
    {
        var video = routes
            .Tagged("Downloads", "A video as a file. docs/integrating/import-export.md describes them.")
            .MapGroup("/api/v1/videos/{videoId}")
            .IsDataPlane();
        video
            .MapMethods("/source", [HttpMethods.Get, HttpMethods.Head], SourceAsync)
            .RequireAuthorization()
            .Describe("getSource", "Download the original file, unchanged and untrimmed")
            .ReturnsFile(AnyContent)
            .Fails(Problems.RangeNotSatisfiable);
        video
            .MapMethods("/download", [HttpMethods.Get, HttpMethods.Head], Mp4Async)
            .AllowAnonymous()
            .WithMetadata(new RouteAccess("the owner; those who can watch the video, if it or their token allows downloads"))
            .Describe("downloadVideo", "Download an MP4 with the best rendition and all audio tracks")
            .Query("token", "A playback token, for a private video.")
            .Query<int>("max_height", "The largest rendition, by its shorter side. 0 gives the audio alone.")
            .Query("quality", "`full` refuses an archived video with 409 and `Retry-After`, and has its renditions made again.", ["full"])
            .Note("The file of an archived video has the smallest rendition, and its name ends with `(reduced quality).mp4`.")
            .ReturnsFile("video/mp4")
            .Fails(Problems.InvalidField, Problems.Forbidden, Problems.NotReady, Problems.UnknownTrack, Problems.RangeNotSatisfiable);
    }

    private static async Task<IResult> SourceAsync(ManagedVideo managed, ObjectStore objects, CancellationToken ct)
    {
        var video = managed.Video;
        if (await objects.SizeAsync(video.SourceKey, ct) is not { } bytes)
        {
            return Problems.UnknownVideo.ToResult("The video's original file is missing from the object store.");
        }

        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(video.SourceKey)).AsSpan(0, 16)); // a key is written once
        var name = video.FileName ?? video.Title;
        if (bytes > 0 && MediaNames.WithoutExtension(name) == name)
        {
            var head = new byte[Math.Min(bytes, MediaSignatures.HeadBytes)];
            await using ObjectReadStream start = new(objects, video.SourceKey, head.Length);
            await start.ReadExactlyAsync(head, ct);
            name += MediaSignatures.ExtensionOf(head);
        }

        return new FileDownload(new ObjectReadStream(objects, video.SourceKey, bytes), AnyContent, DownloadNames.Of(name), tag)
        {
            VideoId = video.Id,
        };
    }

    private static async Task<IResult> Mp4Async(
        string videoId,
        [Microsoft.AspNetCore.Mvc.FromQuery(Name = "max_height")] int? maxHeight,
        string? quality,
        HttpContext context,
        Caller? caller,
        VideoUses uses,
        VideoStore videos,
        PlaybackAccess access,
        GrantedRoles roles,
        RemuxCache files,
        ObjectStore objects,
        CancellationToken ct
    )
    {
        if (Caller.IsRefused(context.Request, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (!Guid.TryParseExact(videoId, "D", out var id) || await videos.FindAsync(id, ct) is not { } video)
        {
            return Problems.UnknownVideo.ToResult();
        }

        var viewer = await roles.ForVideoAsync(Caller.PrincipalOf(caller), video.Resource, ct);
        viewer = viewer.May(AccessAction.Manage, video.Resource)
            ? viewer
            : await access.WithTokenAsync(viewer, video.Resource, context.Request, ct);
        if (!viewer.May(AccessAction.Download, video.Resource))
        {
            return viewer.May(AccessAction.Watch, video.Resource)
                ? Problems.Forbidden.ToResult("The video's owner does not allow downloads.")
                : Problems.UnknownVideo.ToResult();
        }

        if (await videos.PublishedAsync(id, ct) is not { State: VideoState.Ready, Catalogue: { } json })
        {
            return Problems.NotReady.ToResult($"The video is {VideoLifecycle.StatusOf(video.State)}.");
        }

        var catalogue = JsonSerializer.Deserialize(json, MediaJson.Default.Catalogue)!;
        if (quality is not (null or "" or "full"))
        {
            return Problems.InvalidField.ToResult("quality must be full, or be left out.");
        }

        if (catalogue.IsArchived && quality == "full")
        {
            await (VideoUses.IsCrawler(context.Request.Headers.UserAgent) ? Task.CompletedTask : uses.NoteAsync(id, isPlayed: true, ct));
            return Problems.NotReady.ToResult("The video is archived, and its full quality is being made. Try again soon.", 30);
        }

        var best = catalogue.Video.FirstOrDefault(each =>
            viewer.Grant?.Allows(each.Width, each.Height) != false && Math.Min(each.Width, each.Height) <= (maxHeight ?? int.MaxValue)
        );
        Track[] tracks = best is null ? [.. catalogue.Audio] : [best, .. catalogue.Audio];
        if (tracks.Length == 0)
        {
            return Problems.UnknownTrack.ToResult("max_height excludes every rendition, and the video has no audio.");
        }

        return await files.UseAsync(tracks, context.Response, ct) is { } file
            ? new FileDownload(
                new ObjectReadStream(objects, file.Header, file.Chunks),
                best is null ? "audio/mp4" : "video/mp4",
                DownloadNames.Of(video.Title, catalogue.IsArchived && best is not null ? " (reduced quality).mp4" : ".mp4"),
                file.Tag
            )
            {
                VideoId = id,
            }
            : FileDownload.Busy;
    }
}
