using Microsoft.Extensions.Logging;

namespace Lifecycle.Tests.Imports;

/// <summary>One replica that imports from 127.0.0.1. Replicas of one store take each other's imports.</summary>
public sealed class ImportHost(Servers servers) : IAsyncLifetime
{
    public const int MaxBytes = 10 << 20;

    public static (string Name, string Value)[] Settings { get; } =
    [
        ("webhooks:allowedHosts:0", "127.0.0.1"),
        ("Imports:MaxConcurrent", "2"),
        ("Imports:MaxOpen", "2"),
        ("Imports:RetrySeconds", "0"),
        ("quota:dailyBytes", "100000"),
        ("Uploads:MaxBytes", $"{MaxBytes}"),
    ];

    public TestStore Store { get; private set; } = null!;

    public ApiHost Host { get; private set; } = null!;

    internal LogLines Log { get; } = new();

    public async ValueTask InitializeAsync()
    {
        Store = await servers.CreateStoreAsync(Ct);
        Host = await ApiHost.StartAsync(Store, builder => builder.Logging.AddProvider(Log), Settings);
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        await Store.DisposeAsync();
        Log.Dispose();
    }
}
