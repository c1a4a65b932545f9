using System.ComponentModel.DataAnnotations;

namespace Live.Ingest.Spooling;

/// <summary>Section <c>Spool</c>: where the ingest keeps media until it is in the object store, and how much.</summary>
public sealed class SpoolOptions
{
    public const string Section = "Spool";

    /// <summary>A folder of this ingest alone. Empty means <c>spool</c> in <c>STATE_DIRECTORY</c>, or else a temporary folder.</summary>
    public string Path { get; set; } = "";

    [Range(1L << 20, long.MaxValue, ErrorMessage = "Spool:MaxBytes must be at least 1048576.")]
    public long MaxBytes { get; set; } = 16L << 30;

    /// <summary>The default is three hours at 6 Mbit/s.</summary>
    [Range(1L << 20, long.MaxValue, ErrorMessage = "Spool:MaxBytesPerOwner must be at least 1048576.")]
    public long MaxBytesPerOwner { get; set; } = 8L << 30;
}
