using System.ComponentModel.DataAnnotations;
using Storage.Protocol.Chunks;
using VideoPlatform.ServiceDefaults;

namespace Processing.Worker.Distribution;

public sealed class ChunkStoreOptions
{
    public const string Section = "ChunkStore";

    /// <summary>
    /// URL of Storage.Metadata. The host can be a service name, as in <c>http://storage-metadata</c>. Distributions wait while it is
    /// unavailable.
    /// </summary>
    [Required]
    [Url]
    public string MetadataUrl { get; set; } = "http://127.0.0.1:8090";

    /// <summary>Credential for changes at nodes and Storage.Metadata. Empty if they require none.</summary>
    public string Credential { get; set; } = "";
}

internal static class DistributionServices
{
    private const string MetadataService = "storage-metadata";

    private static readonly TimeSpan _answerWithin = TimeSpan.FromSeconds(15);

    public static IServiceCollection AddDistribution(this IServiceCollection services)
    {
        services.AddValidatedOptions<ChunkStoreOptions>(ChunkStoreOptions.Section);
        services
            .AddHttpClient(MetadataService)
            .ConfigurePrimaryHttpMessageHandler(MetadataClient.Connections)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
        services.AddSingleton(provider =>
            MetadataClient.At(
                provider.GetOptions<ChunkStoreOptions>().MetadataUrl,
                _answerWithin,
                CredentialOf(provider),
                provider.GetRequiredService<IHttpMessageHandlerFactory>().CreateHandler(MetadataService)
            )
        );
        services.AddSingleton(provider => new ChunkWriter(
            ChunkHttp.Create(CredentialOf(provider)),
            provider.GetRequiredService<TimeProvider>()
        ));
        return services
            .AddSingleton<ChunkCutter>()
            .AddSingleton<Distributor>()
            .AddSingleton<VideoRemoval>()
            .AddSingleton<ChunkStoreDeletions>()
            // The chunk store reports no changes to the broker.
            .AddPeriodicService<ChunkStoreDeletions>(
                "deletions at the chunk store",
                TimeSpan.FromSeconds(5),
                (deletions, ct) => deletions.ApplyAsync(ct),
                isKept: _ => true
            )
            .AddPeriodicService<ChunkStoreDeletions>("chunk removal", TimeSpan.FromSeconds(2), (deletions, ct) =>
                deletions.RemoveAsync(ct)
            );
    }

    private static string? CredentialOf(IServiceProvider provider) =>
        provider.GetOptions<ChunkStoreOptions>().Credential is { Length: > 0 } credential ? credential : null;
}
