using Lifecycle.Store.Objects;
using Microsoft.Extensions.Hosting;

namespace Lifecycle.Store.Outbox;

/// <summary>Creates the bucket before the service accepts work.</summary>
internal sealed class StoreInitializer(ObjectStore objects, TimeProvider time, ILogger<StoreInitializer> logger) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) =>
        StoreWaits.UntilDoneAsync(
            "bucket",
            async ct =>
            {
                await objects.EnsureBucketAsync(ct);
                return null;
            },
            time,
            logger,
            cancellationToken
        );

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
