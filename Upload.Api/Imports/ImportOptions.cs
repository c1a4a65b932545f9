using System.ComponentModel.DataAnnotations;

namespace Upload.Api.Imports;

public sealed class ImportOptions
{
    public const string Section = "Imports";

    /// <summary>Transfers of one replica; one account can have half of them. Each holds up to three parts in memory.</summary>
    [Range(0, 256, ErrorMessage = "Imports:MaxConcurrent must be between 0 and 256; 0 leaves imports to other replicas.")]
    public int MaxConcurrent { get; set; } = 4;

    /// <summary>Unfinished imports of one account.</summary>
    [Range(0, 10_000, ErrorMessage = "Imports:MaxOpen must be between 0 and 10000; 0 switches imports off.")]
    public int MaxOpen { get; set; } = 100;

    /// <summary>How long a server can be silent, or slower than <c>Uploads:MinBytesPerSecond</c>.</summary>
    [Range(0.1, 600, ErrorMessage = "Imports:TimeoutSeconds must be between 0.1 and 600.")]
    public double TimeoutSeconds { get; set; } = 30;

    /// <summary>The delay before the second attempt. It doubles with each further one.</summary>
    [Range(0, 3600, ErrorMessage = "Imports:RetrySeconds must be between 0 and 3600.")]
    public double RetrySeconds { get; set; } = 5;
}
