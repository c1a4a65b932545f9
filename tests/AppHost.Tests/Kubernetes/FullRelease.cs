namespace AppHost.Tests.Kubernetes;

/// <summary>Installs the chart with the chunk store and backups.</summary>
public sealed class FullRelease : IAsyncLifetime
{
    public async ValueTask InitializeAsync()
    {
        await Cluster.RunAsync(
            """
            cluster uninstall
            kubectl create -f - <<< '
              apiVersion: v1
              kind: PersistentVolumeClaim
              metadata: { name: backups }
              spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }'
            """
        );
        await Cluster.InstallAsync("--set chunkStore.enabled=true,backup.claim=backups");
    }

    /// <summary>The release stays, so that a failure can be examined.</summary>
    public ValueTask DisposeAsync() => default;
}
