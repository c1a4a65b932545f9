using System.ComponentModel.DataAnnotations;

namespace Lifecycle.Store.Live;

/// <summary>Section <c>Streams</c>: settings that must be the same for Live.Api and the workers.</summary>
public sealed class StreamOptions
{
    public const string Section = "Streams";

    private const string OwnIngest = "rtmps?://[^/?#]+/[^?#]+";

    /// <summary>The <c>source</c> of events.</summary>
    [Required(ErrorMessage = "Streams:EventSource must not be empty.")]
    public string EventSource { get; set; } = "com.guidogerb.streams";

    /// <summary>How long an input can be missing before its broadcast is over, in seconds.</summary>
    [Range(1, 3600, ErrorMessage = "Streams:ResumeWithinSeconds must be between 1 and 3600.")]
    public double ResumeWithinSeconds { get; set; } = 20;

    /// <summary>How long a recording waits for an ingest that has stopped reporting, in seconds.</summary>
    [Range(1, 604_800, ErrorMessage = "Streams:IngestWaitSeconds must be between 1 and 604800.")]
    public double IngestWaitSeconds { get; set; } = 600;

    /// <summary>Broadcasts that can be recorded while they wait for a slot. <see cref="OwnerShare"/> applies to them too.</summary>
    [Range(0, 10_000, ErrorMessage = "Streams:MaxWaiting must be between 0 and 10000.")]
    public int MaxWaiting { get; set; } = 20;

    /// <summary>How long before <c>startTime</c> an encoder is reserved, in seconds.</summary>
    [Range(0, 3600, ErrorMessage = "Streams:LeadSeconds must be between 0 and 3600.")]
    public double LeadSeconds { get; set; } = 60;

    /// <summary>Media seconds in a live playlist: how far viewers can go back.</summary>
    [Range(10, 14400, ErrorMessage = "Streams:DvrSeconds must be between 10 and 14400.")]
    public int DvrSeconds { get; set; } = 300;

    /// <summary>
    /// How many playlist windows a replica keeps in memory. Some players still use an older playlist (RFC 8216, section 6.2.2).
    /// </summary>
    public const int KeptWindows = 2;

    /// <summary>
    /// Seconds for which a finished stream's live segments are kept once its recording is a READY video, so that players can finish.
    /// </summary>
    [Range(0, 86400, ErrorMessage = "Streams:KeepSeconds must be between 0 and 86400.")]
    public double KeepSeconds { get; set; } = 600;

    /// <summary>The share of the pool's slots that one owner's live streams can hold, but at least one slot.</summary>
    [Range(0, 1, ErrorMessage = "Streams:OwnerShare must be between 0 and 1.")]
    public double OwnerShare { get; set; } = 0.5;

    /// <summary>Slots that are kept for videos, in a pool of more than two.</summary>
    [Range(0, 10_000, ErrorMessage = "Streams:VideoSlots must be between 0 and 10000.")]
    public int VideoSlots { get; set; } = 1;

    /// <summary>The maximum number of unfinished streams per owner. More are refused with 429.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Streams:MaxOpenPerOwner must be between 1 and 1000000.")]
    public int MaxOpenPerOwner { get; set; } = 20;

    /// <summary>Streams that one owner can request per hour, including those that end immediately, because each costs a workflow.</summary>
    internal int MaxPerHourAndOwner => 3 * MaxOpenPerOwner;

    /// <summary>The number of finished streams that are kept per owner. The oldest are deleted.</summary>
    [Range(1, 1_000_000, ErrorMessage = "Streams:KeptPerOwner must be between 1 and 1000000.")]
    public int KeptPerOwner { get; set; } = 1000;

    /// <summary>Hosts from which inputs can be pulled, besides the platform's own ingest, as <c>host</c> or <c>host:port</c>.</summary>
    public IList<string> AllowedHosts { get; } = [];

    /// <summary>
    /// The platform's own RTMP ingest for broadcasters: <c>rtmp://HOST:PORT/live</c>. The AppHost sets it. Empty if there is none.
    /// </summary>
    [RegularExpression(OwnIngest, ErrorMessage = "Streams:IngestUrl must be like rtmp://HOST:PORT/live, or empty.")]
    public string IngestUrl { get; set; } = "";

    /// <summary>The ingest's URL for the workers. Empty if it is <see cref="IngestUrl"/>.</summary>
    [RegularExpression(OwnIngest, ErrorMessage = "Streams:IngestPullUrl must be like rtmp://HOST:PORT/live, or empty.")]
    public string IngestPullUrl { get; set; } = "";

    /// <summary>The ingest's URL inside the platform. Empty if there is none.</summary>
    public string InnerIngestUrl => IngestPullUrl.Length > 0 ? IngestPullUrl : IngestUrl;

    /// <summary>
    /// The secret for the keys with which workers play from the platform's own ingest. The AppHost generates it. It must be the same in
    /// Live.Api and all workers. If it is empty, workers cannot play from the ingest. While it is replaced, the old one can follow after a
    /// <c>|</c>.
    /// </summary>
    [RegularExpression(@"([^|]{32,}(\|[^|]{32,})*)?", ErrorMessage = "Streams:PlaySecret needs at least 32 characters.")]
    public string PlaySecret { get; set; } = "";
}
