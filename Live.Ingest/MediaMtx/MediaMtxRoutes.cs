using System.Text.Json;
using System.Text.Json.Serialization;
using Lifecycle.Contracts.Live;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.MediaMtx;

/// <summary>What MediaMTX sends with <c>authMethod: http</c>. SRT's key is the password, and WHIP's the token.</summary>
/// <param name="Id">The connection's. A request that opens none, such as OPTIONS, has none.</param>
internal sealed record MediaMtxRequest(string? Action, string? Protocol, string? Path, Guid? Id, string? Password, string? Token)
{
    public override string ToString() => $"{Action} over {Protocol}"; // without the key
}

/// <summary>Decides everything that MediaMTX allows: broadcasters publish with their keys, and only ingests read or use its API.</summary>
internal static class MediaMtxRoutes
{
    public static IServiceCollection AddMediaMtx(this IServiceCollection services)
    {
        services
            .AddValidatedOptions<MediaMtxOptions>(MediaMtxOptions.Section)
            .Validate<IOptions<IngestOptions>>(
                (own, ingest) => own.Host.Length == 0 || ingest.Value.Secret.Length > 0,
                "MediaMtx:Host needs Ingest:Secret. Set it to Live.Api's Streams:PlaySecret."
            );
        return services
            .ConfigureHttpJsonOptions(json => json.SerializerOptions.TypeInfoResolverChain.Insert(0, MediaMtxJson.Default))
            .AddSingleton<MediaMtxPublishers>()
            .AddHostedService(provider => provider.GetRequiredService<MediaMtxPublishers>())
            .AddSingleton<MediaMtxBridge>()
            .AddHostedService(provider => provider.GetRequiredService<MediaMtxBridge>());
    }

    public static WebApplication MapMediaMtx(this WebApplication app)
    {
        if (app.Services.GetOptions<MediaMtxOptions>().Host.Length > 0)
        {
            app.MapPost("/mediamtx/authorize", AuthorizeAsync).WithMetadata(new RequestSizeLimitAttribute(4096));
        }

        return app;
    }

    private static async Task<IResult> AuthorizeAsync(
        MediaMtxRequest request,
        MediaMtxBridge bridge,
        IOptions<IngestOptions> options,
        CancellationToken ct
    )
    {
        var key = request.Token is { Length: > 0 } token ? token : request.Password ?? "";
        var isAllowed = request switch
        {
            { Action: "api" } or { Action: "read", Protocol: "rtmp" } => IngestCredential.MediaMtx.Matches(options.Value.Secret, key),
            { Action: "publish", Protocol: "srt" or "webrtc", Id: { } id }
                when request.Path?.Split('/') is ["live", var name] && ChannelIds.IsChannelOrStream(name) => await bridge.TryStartAsync(
                new(request.Protocol, id),
                name,
                key,
                ct
            ),
            _ => false,
        };
        return isAllowed ? TypedResults.NoContent() : TypedResults.Unauthorized();
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(MediaMtxRequest))]
[JsonSerializable(typeof(MediaMtxPaths))]
internal sealed partial class MediaMtxJson : JsonSerializerContext;
