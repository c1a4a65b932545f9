using System.ComponentModel.DataAnnotations;

namespace Lifecycle.Store.Database;

/// <summary>
/// Section <c>Leases</c>: how long a process keeps its work without a heartbeat. Each row stores the end of its lease, so processes can
/// have different settings.
/// </summary>
public sealed class LeaseOptions
{
    public const string Section = "Leases";

    /// <summary>For tasks, uploads and idempotency keys. Long enough for a stalled disk, short enough for a takeover within 45 s.</summary>
    [Range(3, 300, ErrorMessage = "Leases:Seconds must be between 3 and 300.")]
    public double Seconds { get; set; } = 30;

    public TimeSpan Lease => TimeSpan.FromSeconds(Seconds);

    /// <summary>Two heartbeats can fail before the lease expires.</summary>
    public TimeSpan HeartbeatInterval => Lease / 3;
}
