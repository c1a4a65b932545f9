namespace AppHost.Tests.Kubernetes;

/// <summary>The cluster of scripts/cluster, in whose network this process runs, and the addresses of its values.yaml.</summary>
internal static class Cluster
{
    public const string AdminEmail = "admin@example.com";
    public const string AdminPassword = "correct horse battery staple";

    private static readonly TimeSpan _commandWithin = TimeSpan.FromMinutes(20);

    public static Uri Gateway => new($"http://{Balancer}:30080");

    public static Uri SmartClient => new($"http://{Balancer}:30888");

    public static string Ingest => $"rtmp://{Balancer}:31935/live";

    /// <summary>Outside the test cluster, this address and kubectl's context could be those of a real system.</summary>
    private static string Balancer =>
        Environment.GetEnvironmentVariable("CLUSTER") is { } state
        && Environment.GetEnvironmentVariable("KUBECONFIG") == $"{state}/kubeconfig"
            ? "10.200.0.10"
            : throw new InvalidOperationException("This test needs the test cluster. Run it with ./test --cluster or ./test --faults.");

    /// <summary>Runs shell commands in the repository. They can use <c>cluster</c>, kubectl, helm and <c>$gateway</c>.</summary>
    public static Task<string> RunAsync(string commands) =>
        Scripts.RunAsync(
            Repository.Root,
            "bash",
            ["-euo", "pipefail", "-c", $"gateway=http://{Gateway.Authority}\n{commands}"],
            _commandWithin
        );

    /// <summary>Installs or upgrades the release, and waits until its pods are ready.</summary>
    public static Task<string> InstallAsync(string helmOptions = "") =>
        RunAsync($"cluster install {helmOptions} || {{ kubectl get pods; kubectl events --types Warning | tail -n 30; false; }}");
}
