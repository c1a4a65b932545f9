using System.Net.Sockets;
using VideoPlatform.AppHost.Servers;

namespace VideoPlatform.AppHost;

/// <summary>
/// The optional server for SRT and WHIP (docs/media/protocols.md). The ingest decides what it allows, and reads from it.
/// </summary>
internal static class MediaMtxServer
{
    public const string Name = "mediamtx";
    public const string Setting = "WithMediaMtx";

    private const int SrtPort = 8890;
    private const int IcePort = 8189;

    /// <summary>By default it serves every protocol to everyone, and a second publisher evicts the first.</summary>
    private static readonly (string Name, string Value)[] _closed =
    [
        ("AUTHMETHOD", "http"),
        ("API", "true"),
        // Replaces the API's exemption by that of the profiler, which is off. An empty variable would not survive every engine.
        ("AUTHHTTPEXCLUDE_0_ACTION", "pprof"),
        ("RTSP", "false"),
        ("HLS", "false"),
        ("PATHDEFAULTS_OVERRIDEPUBLISHER", "false"),
        ("WEBRTCIPSFROMINTERFACES", "false"),
        ("LOGLEVEL", "warn"), // "info" has mistyped SRT stream ids, which contain keys
        ("WRITEQUEUESIZE", "4096"), // about a minute, if the ingest is slow to read
    ];

    /// <returns>The server, or nothing if it is not asked for.</returns>
    public static IResourceBuilder<ContainerResource>[] AddMediaMtx(this IDistributedApplicationBuilder builder, LiveStreams live)
    {
        if (!builder.Configuration.GetValue<bool>(Setting) || builder.IsForAzure())
        {
            return [];
        }

        var isPublished = builder.ExecutionContext.IsPublishMode;
        var host = isPublished
            ? ReferenceExpression.Create($"{builder.AddParameter("mediamtx-host")}")
            : ReferenceExpression.Create($"{ServerProcesses.Loopback}");
        var ingest = builder.CreateResourceBuilder<ProjectResource>("ingest");
        var server = builder
            .AddContainer(Name, "bluenviron/mediamtx")
            .WithExactImage()
            .WithHttpEndpoint(targetPort: 8889)
            .WithEndpoint(targetPort: 1935, scheme: "rtmp", name: "read")
            .WithEndpoint(targetPort: 9997, scheme: "tcp", name: "control")
            .WithUdp("srt", SrtPort)
            .WithUdp("ice", IcePort)
            .WithHttpHealthCheck("/live/health/whip", statusCode: 405) // every other response needs a credential
            .WithEnvironment("MTX_AUTHHTTPADDRESS", $"{ingest.GetEndpoint("http")}/mediamtx/authorize")
            .WithEnvironment("MTX_WEBRTCADDITIONALHOSTS", host)
            .WithParentRelationship(live.Api)
            .WithIconName("VideoRecording");
        Array.ForEach(_closed, setting => server.WithEnvironment($"MTX_{setting.Name}", setting.Value));
        ingest
            .WithEnvironment("MediaMtx__Host", server.GetEndpoint("read").Property(EndpointProperty.Host))
            .WithEnvironment("MediaMtx__RtmpPort", PortOf("read"))
            .WithEnvironment("MediaMtx__ApiPort", PortOf("control"));
        live.Api.WithEnvironment("Push__SrtUrl", $"srt://{host}:{PortOf("srt")}").WithEnvironment("Push__HasWhip", "true");
        return [server.RunAsProcess(Name)];

        EndpointReferenceExpression PortOf(string endpoint) => server.GetEndpoint(endpoint).Property(EndpointProperty.Port);
    }

    /// <summary>The port is the same outside a container, because WebRTC announces it.</summary>
    private static IResourceBuilder<ContainerResource> WithUdp(this IResourceBuilder<ContainerResource> server, string name, int port) =>
        server.WithEndpoint(port, port, scheme: "udp", name: name, isProxied: false, isExternal: true, protocol: ProtocolType.Udp);
}
