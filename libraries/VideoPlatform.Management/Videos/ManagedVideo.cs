using System.Reflection;
using Lifecycle.Store.Playback;
using Microsoft.AspNetCore.Http.Metadata;

namespace VideoPlatform.Management.Videos;

/// <summary>A handler's parameter for the route's <c>videoId</c>. It refuses callers as <see cref="EditorAccess"/> says.</summary>
internal sealed class ManagedVideo(VideoDetails? found, Principal caller) : IEndpointParameterMetadataProvider
{
    public VideoDetails Video => found ?? throw new InvalidOperationException("The filter has not run.");

    public string? Role => caller.RoleFor(Video.Resource);

    public ProblemResult? Refuse(AccessAction action) =>
        found is null ? Problems.UnknownVideo.ToResult() : caller.Refuse(action, found.Resource, Problems.UnknownVideo);

    public static async Task<ManagedVideo> FindAsync(string? videoId, HttpContext context)
    {
        var (caller, services, ct) = (Caller.PrincipalOf(Caller.Of(context.User)), context.RequestServices, context.RequestAborted);
        return
            Guid.TryParseExact(videoId, "D", out var id) && await services.GetRequiredService<VideoStore>().FindAsync(id, ct) is { } video
            ? new(video, await services.GetRequiredService<GrantedRoles>().ForVideoAsync(caller, video.Resource, ct))
            : new(null, caller);
    }

    public static async ValueTask<ManagedVideo> BindAsync(HttpContext context)
    {
        var managed = await FindAsync(context.GetRouteValue("videoId") as string, context);
        context.Features.Set(managed);
        return managed;
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.FilterFactories.Add(
            (_, next) =>
                call =>
                    call.HttpContext.Features.Get<ManagedVideo>()!.Refuse(call.HttpContext.RequiredAction()) is { } refusal
                        ? new(refusal)
                        : next(call)
        );
}
