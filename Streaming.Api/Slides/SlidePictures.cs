using Lifecycle.Store.Slides;
using Streaming.Api.Delivery;

namespace Streaming.Api.Slides;

/// <summary>Sends the pictures of approved slides. A replica keeps none, so a removed one is served for only seconds.</summary>
public sealed class SlidePictures(SlideStore store)
{
    /// <param name="file">With <paramref name="range"/>, what the video serves. The caller has checked who may watch it.</param>
    public async Task SendAsync(HttpContext context, string file, SourceRange range, PlaybackGrant? grant)
    {
        var videoId = context.VideoId();
        if (
            !Guid.TryParseExact(context.RouteValue("slideId"), "D", out var id)
            || await store.FindPictureAsync(videoId, file, range, id, onlyApproved: true, context.RequestAborted) is not { } picture
        )
        {
            await Problems.UnknownSlide.ToResult().ExecuteAsync(context);
            return;
        }

        var tag = $"\"{id:N}\""; // a slide never gets another picture
        var status = Preconditions.Evaluate(context.Request.Headers, tag);
        if (status == Status412PreconditionFailed)
        {
            await Problems.PreconditionFailed.ToResult().ExecuteAsync(context);
            return;
        }

        context.Response.Headers.ETag = tag;
        Caching.Short.For(grant).WriteTo(context.Response.Headers);
        await (status == Status304NotModified ? Results.StatusCode(status) : Results.Bytes(picture, "image/jpeg")).ExecuteAsync(context);
    }
}
