using System.Reflection;
using Lifecycle.Store.Live;
using Microsoft.AspNetCore.Http.Metadata;
using VideoPlatform.Management.Playlists;

namespace VideoPlatform.Management.Sharing;

/// <summary>A handler's parameter for the route's video, playlist or channel. It refuses all callers but the owner and admins.</summary>
internal sealed record ManagedContent(GrantTarget Target, ProblemResult? Refusal) : IEndpointParameterMetadataProvider
{
    public static async ValueTask<ManagedContent> BindAsync(HttpContext context)
    {
        var services = context.RequestServices;
        var own = ActivatorUtilities.CreateInstance<OwnPlaylists>(services, Caller.Of(context.User)!, context.Request);
        ShareTarget named = new(Id("playlistId"), Id("videoId"), Id("channelId"));
        var (found, refusal) = await named.FindAsync(own, services.GetRequiredService<ChannelStore>(), context.RequestAborted);
        return new(new(context.GetEndpoint()!.Metadata.GetRequiredMetadata<SharedKind>(), found!), refusal);

        string? Id(string name) => context.GetRouteValue(name) as string;
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.FilterFactories.Add(
            (_, next) => call => call.GetArgument<ManagedContent>(parameter.Position).Refusal is { } refusal ? new(refusal) : next(call)
        );
}
