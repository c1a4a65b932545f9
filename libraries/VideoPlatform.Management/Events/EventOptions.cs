using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Management.Events;

public sealed class EventOptions
{
    public const string Section = "Events";

    /// <summary>Open event streams per replica. Further ones get 503 with Retry-After.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Events:MaxStreams must be between 1 and 1000000.")]
    public int MaxStreams { get; set; } = 10_000;

    /// <summary>Open event streams of one account per replica. A web client has one for each tab.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Events:MaxStreamsPerAccount must be between 1 and 1000000.")]
    public int MaxStreamsPerAccount { get; set; } = 50;
}
