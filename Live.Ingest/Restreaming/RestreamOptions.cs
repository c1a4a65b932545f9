using System.ComponentModel.DataAnnotations;

namespace Live.Ingest.Restreaming;

/// <summary>Section <c>Restream</c>: how the ingest sends broadcasts on to other servers.</summary>
public sealed class RestreamOptions
{
    public const string Section = "Restream";

    /// <summary>How often statuses are reported and changed targets are noticed. Live.Api believes a status for 30 s.</summary>
    [Range(0.05, 15, ErrorMessage = "Restream:SyncSeconds must be between 0.05 and 15.")]
    public double SyncSeconds { get; set; } = 3;

    /// <summary>The first delay after a failure. It doubles up to 32 times as much.</summary>
    [Range(0.01, 60, ErrorMessage = "Restream:RetrySeconds must be between 0.01 and 60.")]
    public double RetrySeconds { get; set; } = 1;

    /// <summary>How far a target can fall behind. The targets of a broadcast share this memory.</summary>
    [Range(64 << 10, 1 << 30, ErrorMessage = "Restream:MaxBacklogBytes must be between 65536 and 1073741824.")]
    public long MaxBacklogBytes { get; set; } = 8 << 20;

    /// <summary>PEM file of the certificate authorities for RTMPS targets. Empty means the system's.</summary>
    public string CaFile { get; set; } = "";
}
