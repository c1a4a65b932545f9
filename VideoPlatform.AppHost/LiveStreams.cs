using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost;

/// <summary>Live streams of the Stream orchestration specification: their API, and the RTMP server that broadcasters push to.</summary>
/// <param name="IngestUrl">Address of the RTMP server for broadcasters.</param>
/// <param name="PullUrl">Address of the RTMP server for workers.</param>
/// <param name="PlaySecret">Secret behind the keys that allow workers, and only them, to play from the RTMP server.</param>
internal sealed record LiveStreams(
    IResourceBuilder<ProjectResource> Api,
    ReferenceExpression IngestUrl,
    ReferenceExpression PullUrl,
    IResourceBuilder<ParameterResource> PlaySecret
);

internal static class LiveStreamResources
{
    private const int RtmpPort = 1935;
    private const int RtmpsPort = 1936;

    public static LiveStreams AddLiveStreams(
        this IDistributedApplicationBuilder builder,
        Action<IResourceBuilder<ProjectResource>> configure
    )
    {
        var api = builder.AddProgram<Projects.Live_Api>("live-api").WithServiceEndpoint().WithIconName("Live");
        // azd publishes only HTTP, so inputs can only be pulled there.
        var ingest = builder.IsForAzure() ? null : builder.AddIngest(api);
        var (ingestUrl, pullUrl) = ingest is null ? (ReferenceExpression.Empty, ReferenceExpression.Empty) : UrlsOf(ingest);
        LiveStreams live = new(api, ingestUrl, pullUrl, builder.AddSecret("stream-play-secret", minLength: 44));
        ingest?.WithEnvironment("Ingest__Secret", live.PlaySecret).AddRtmps(api);
        api.WithIngest(live);
        configure(api);
        return live;
    }

    /// <summary>Gives a service the ingest's addresses and the secret to play from it.</summary>
    public static IResourceBuilder<ProjectResource> WithIngest(this IResourceBuilder<ProjectResource> service, LiveStreams live) =>
        service
            .WithEnvironment("Streams__IngestUrl", live.IngestUrl)
            .WithEnvironment("Streams__IngestPullUrl", live.PullUrl)
            .WithEnvironment("Streams__PlaySecret", live.PlaySecret);

    private static (ReferenceExpression Push, ReferenceExpression Pull) UrlsOf(IResourceBuilder<ProjectResource> ingest)
    {
        var builder = ingest.ApplicationBuilder;
        var pullUrl = ReferenceExpression.Create($"{ingest.GetEndpoint("rtmp")}/live");
        // Broadcasters on other machines need another address than the model's own.
        var ingestUrl =
            builder.Configuration["Streams:IngestUrl"] is { Length: > 0 } known ? ReferenceExpression.Create($"{known}")
            : builder.ExecutionContext.IsPublishMode ? ReferenceExpression.Create($"{builder.AddParameter("ingest-url")}")
            : pullUrl;
        return (ingestUrl, pullUrl);
    }

    /// <summary>Adds the TLS port to a run that has a certificate. Compose and the chart mount their own.</summary>
    private static void AddRtmps(this IResourceBuilder<ProjectResource> ingest, IResourceBuilder<ProjectResource> api)
    {
        var builder = ingest.ApplicationBuilder;
        var settings = builder.Configuration;
        if (builder.ExecutionContext.IsPublishMode || settings["Rtmps:CertificateFile"] is not { Length: > 0 } certificate)
        {
            return;
        }

        var port = builder.FixedPort(settings.GetValue("Rtmps:Port", RtmpsPort));
        ingest
            .WithEndpoint(port: port, targetPort: port, scheme: "rtmps", name: "rtmps", env: "Rtmps__Port", isProxied: false)
            .WithEndpoint("rtmps", rtmps => rtmps.TargetHost = ServerProcesses.Loopback)
            .WithUrlForEndpoint("rtmps", url => (url.Url, url.DisplayText) = ($"{url.Url}/live", "Push streams here, with TLS"))
            .WithEnvironment("Rtmps__CertificateFile", Path.GetFullPath(certificate))
            .WithEnvironment("Rtmps__KeyFile", Path.GetFullPath(settings["Rtmps:KeyFile"] is { Length: > 0 } key ? key : certificate));
        api.WithEnvironment(
            "Push__RtmpsUrl",
            settings["Push:RtmpsUrl"] is { Length: > 0 } known
                ? ReferenceExpression.Create($"{known}")
                : ReferenceExpression.Create($"{ingest.GetEndpoint("rtmps")}/live")
        );
    }

    /// <summary>Adds the RTMP server. It has one replica, because nothing here balances its port.</summary>
    private static IResourceBuilder<ProjectResource> AddIngest(
        this IDistributedApplicationBuilder builder,
        IResourceBuilder<ProjectResource> api
    )
    {
        var port = builder.ExecutionContext.IsPublishMode ? RtmpPort : builder.FixedPort(RtmpPort);
        var ingest = builder
            .AddProgram<Projects.Live_Ingest>("ingest")
            .WithServiceEndpoint()
            .WithStateVolume()
            .WithEnvironment("LIVE_API", api.GetEndpoint("http").Property(EndpointProperty.HostAndPort))
            .WithEndpoint(port: port, targetPort: port, scheme: "rtmp", name: "rtmp", env: "RTMP_PORT", isExternal: true)
            .WithUrlForEndpoint("rtmp", url => (url.Url, url.DisplayText) = ($"{url.Url}/live", "Push streams here"))
            .WithUrls(shown => shown.Urls.RemoveAll(url => url.Endpoint?.EndpointName == "http")) // it serves only health checks
            .WithParentRelationship(api)
            .WithIconName("VideoRecording");
        return builder.ExecutionContext.IsPublishMode
            ? ingest
            : ingest
                .WithEndpoint("rtmp", rtmp => (rtmp.IsProxied, rtmp.TargetHost) = (false, ServerProcesses.Loopback))
                .WithEnvironment("Ingest__Address", ServerProcesses.Loopback);
    }
}
