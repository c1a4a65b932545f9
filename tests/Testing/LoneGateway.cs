using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;

namespace Testing;

/// <summary>The platform's gateway in front of a test's own servers.</summary>
public static class LoneGateway
{
    /// <summary>The gateway's variables with the addresses of its services.</summary>
    public static readonly string[] Upstreams = ["UPLOAD_API", "PROCESSING_WORKER", "STREAMING_API", "LIVE_API", "STORAGE_METADATA", "WEB"];

    /// <summary>Creates a run that has only the gateway. It is not started.</summary>
    /// <param name="serversOf">Returns the body of an upstream, given its index in <see cref="Upstreams"/>.</param>
    /// <param name="settings">Of the AppHost.</param>
    public static Task<AppHostRun> CreateAsync(Func<int, string> serversOf, params IEnumerable<string> settings) =>
        AppHostRun.CreateAsync(
            settings,
            builder =>
            {
                builder.KeepOnly("gateway");
                var gateway = builder.CreateResourceBuilder((IResourceWithEnvironment)builder.Resources.Single());
                foreach (var (i, upstream) in Upstreams.Index())
                {
                    gateway.WithEnvironment(upstream, serversOf(i));
                }
            },
            RunningTest.Ct
        );
}
