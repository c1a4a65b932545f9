namespace FaultRun.Faults;

/// <param name="Component">The chart's name for a service or store, or "node".</param>
/// <param name="Choice">Selects the replica or the node.</param>
/// <param name="Seconds">How long a freeze, a cut or a full volume lasts.</param>
public sealed record Fault(FaultKind Kind, string Component, int Choice, double DelaySeconds, double Seconds);

/// <summary>Derives a run's faults from its seed.</summary>
public static class Schedule
{
    public const int FaultsPerSeed = 40;

    private static readonly (FaultKind Kind, string Component)[] _always =
    [
        (FaultKind.DrainNode, "node"),
        (FaultKind.CutNode, "node"),
        (FaultKind.RestartStore, "postgres"),
        (FaultKind.RestartStore, "minio"),
        (FaultKind.RestartStore, "messaging"),
        (FaultKind.FillVolume, "minio"),
        (FaultKind.FillVolume, "postgres"),
        (FaultKind.KillAll, "streaming-api"),
        (FaultKind.Kill, "processing-worker"),
        (FaultKind.Kill, "upload-api"),
        (FaultKind.Kill, "ingest"),
        (FaultKind.DeletePod, "processing-worker"),
        (FaultKind.Freeze, "processing-worker"),
        (FaultKind.Freeze, "processing-worker"),
    ];

    private static readonly (FaultKind Kind, string Component, int Weight)[] _drawn =
    [
        (FaultKind.Kill, "processing-worker", 2),
        (FaultKind.Kill, "upload-api", 3),
        (FaultKind.Kill, "streaming-api", 2),
        (FaultKind.Kill, "live-api", 2),
        (FaultKind.Kill, "ingest", 1),
        (FaultKind.Kill, "gateway", 4),
        (FaultKind.DeletePod, "upload-api", 1),
        (FaultKind.DeletePod, "streaming-api", 1),
        (FaultKind.DeletePod, "gateway", 2),
        (FaultKind.Freeze, "processing-worker", 3),
        (FaultKind.Freeze, "upload-api", 2),
        (FaultKind.Freeze, "streaming-api", 2),
        (FaultKind.Freeze, "live-api", 1),
        (FaultKind.Freeze, "messaging", 1),
        (FaultKind.RestartStore, "postgres", 1),
        (FaultKind.RestartStore, "minio", 1),
    ];

    public static IReadOnlyList<Fault> Of(int seed)
    {
        Random random = new(seed);
        var lots = _drawn.SelectMany(row => Enumerable.Repeat((row.Kind, row.Component), row.Weight)).ToArray();
        var faults = _always.Concat(random.GetItems(lots, FaultsPerSeed - _always.Length)).ToArray();
        random.Shuffle(faults);
        return [.. faults.Select(row => new Fault(row.Kind, row.Component, random.Next(), random.NextDouble() * 2, Length(row.Kind)))];

        // A freeze outlasts the leases in values.yaml, and a cut the 20 s after which Kubernetes marks a node as not ready.
        int Length(FaultKind kind) => kind == FaultKind.CutNode ? random.Next(25, 32) : random.Next(10, 15);
    }
}
