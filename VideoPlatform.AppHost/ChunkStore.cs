using VideoPlatform.AppHost.Running;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost;

/// <summary>The V-Stack chunk store: a control plane, nodes with a folder each, and a player with its dashboard.</summary>
/// <param name="WriterCredential">Credential that the workers present, or <see langword="null"/> if the store is open.</param>
internal sealed record ChunkStore(IResourceBuilder<ProjectResource> Metadata, IResourceBuilder<ParameterResource>? WriterCredential);

internal static class ChunkStoreResources
{
    /// <summary>Lets anyone change the store's content, as in the examples of the V-Stack API. For demonstrations only.</summary>
    public const string OpenSetting = "ChunkStore:Open";

    private const int MetadataPort = 8090;
    private const int PlayerPort = 8888;

    public static ChunkStore AddChunkStore(this IDistributedApplicationBuilder builder, DatabaseAccess database, int nodes)
    {
        var isOpen = builder.Configuration.GetValue<bool>(OpenSetting);
        IResourceBuilder<ParameterResource>? Credential(string role) =>
            isOpen ? null : builder.AddSecret($"{role}-credential", minLength: 44);
        var (credential, writer) = (Credential("node"), Credential("writer"));
        var metadata = builder
            .AddProgram<Projects.Storage_Metadata>("storage-metadata")
            .WithServiceEndpoint(MetadataPort)
            .WithIconName("DatabaseLink")
            .WithDatabase(database)
            .WithEnvironment(credential, "Metadata__NodeCredential")
            .WithEnvironment(writer, "Metadata__WriterCredential")
            .WithEnvironment(Credential("operator"), "Metadata__OperatorCredential")
            .WithUrlForEndpoint("http", url => url.DisplayText = "Chunk store");
        if (builder.ExecutionContext.IsPublishMode)
        {
            metadata.WithEnvironment("Metadata__PublicUrl", builder.PublicUrl());
        }
        else
        {
            metadata.WithEnvironment("Metadata__PublicUrl", metadata.GetEndpoint("http"));
        }

        for (var i = 1; i <= nodes; i++)
        {
            var name = $"storage-node-{i}";
            var node = builder
                .AddProgram<Projects.Storage_Node>(name)
                .WithServiceEndpoint(PortOf(i))
                .WithParentRelationship(metadata)
                .StartsAfter(metadata)
                .WithStateVolume()
                .WithIconName("HardDrive");
            node.WithEnvironment("NODE_ID", name)
                .WithEnvironment("NODE_URL", node.GetEndpoint("http"))
                .WithEnvironment("METADATA_SERVICE_URL", metadata.GetEndpoint("http"))
                .WithEnvironment(credential, "Node__Credential")
                .WithEnvironment(writer, "Node__WriterCredential");
        }

        builder
            .AddProgram<Projects.Smart_Client>("smart-client")
            .WithServiceEndpoint(PlayerPort, health: "/health")
            .WithParentRelationship(metadata)
            .StartsAfter(metadata)
            .WithIconName("Play")
            .WithEnvironment("METADATA_SERVICE_URL", metadata.GetEndpoint("http"))
            .WithUrlForEndpoint("http", url => url.DisplayText = "Chunk player");
        return new(metadata, writer);
    }

    /// <summary>The V-Stack API has the first three nodes at ports 8081 to 8083, and the uploader at 8084.</summary>
    private static int PortOf(int node) => node <= 3 ? 8080 + node : 8081 + node;

    public static IResourceBuilder<ProjectResource> WithChunkStore(this IResourceBuilder<ProjectResource> service, ChunkStore? store) =>
        store is null
            ? service
            : service.WithReference(store.Metadata).WithEnvironment("ChunkStore__MetadataUrl", $"http://{store.Metadata.Resource.Name}");

    /// <summary>
    /// Without a store, the writer gets a port on which nothing can listen, and its work waits as in an outage. Its default address could
    /// be another platform's.
    /// </summary>
    public static IResourceBuilder<ProjectResource> WithChunkStoreWriter(
        this IResourceBuilder<ProjectResource> service,
        ChunkStore? store
    ) =>
        store is null
            ? service.WithEnvironment("ChunkStore__MetadataUrl", "http://127.0.0.1:0")
            : service.WithChunkStore(store).WithEnvironment(store.WriterCredential, "ChunkStore__Credential");

    public static IResourceBuilder<T> WithEnvironment<T>(
        this IResourceBuilder<T> service,
        IResourceBuilder<ParameterResource>? value,
        string name
    )
        where T : IResourceWithEnvironment => value is null ? service : service.WithEnvironment(name, value);
}
