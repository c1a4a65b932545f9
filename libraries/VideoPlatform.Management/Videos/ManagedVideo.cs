using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;

namespace VideoPlatform.Management.Videos;

/// <summary>A handler's parameter for the route's <c>videoId</c>. Unless the caller may manage that video, the response is 404.</summary>
internal sealed class ManagedVideo(VideoDetails? found) : IEndpointParameterMetadataProvider
{
    private readonly VideoDetails? _found = found;

    public VideoDetails Video => _found ?? throw new InvalidOperationException("The filter has not run.");

    public static async ValueTask<ManagedVideo> BindAsync(HttpContext context) =>
        new(
            Caller.Of(context.User) is { } caller && context.GetRouteValue("videoId") is string id
                ? await VideoRoutes.FindAsync(id, caller, context.RequestServices.GetRequiredService<VideoStore>(), context.RequestAborted)
                : null
        );

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.FilterFactories.Add(
            (_, next) =>
                call =>
                    call.GetArgument<ManagedVideo>(parameter.Position)._found is null ? new(Problems.UnknownVideo.ToResult()) : next(call)
        );
}
