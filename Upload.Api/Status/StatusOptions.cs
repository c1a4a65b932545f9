using System.ComponentModel.DataAnnotations;
using VideoPlatform.Management.Limiting;

namespace Upload.Api.Status;

public sealed class StatusOptions
{
    public const string Section = "Status";

    /// <summary>Open status streams per replica, over WebSocket or server-sent events. Further ones get 503 with Retry-After.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Status:MaxStreams must be between 1 and 1000000.")]
    public int MaxStreams { get; set; } = 10_000;
}

/// <summary>Limits the open status streams, and thereby this replica's connections and memory.</summary>
public sealed class StatusStreamLimit(IOptions<StatusOptions> options) : ConcurrencyLimit(options.Value.MaxStreams);
