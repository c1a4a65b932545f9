using System.ComponentModel.DataAnnotations;
using System.Net;

namespace Live.Ingest;

/// <summary>Section <c>Ingest</c>: the RTMP server's addresses, limits and timeouts.</summary>
public sealed class IngestOptions : IValidatableObject
{
    public const string Section = "Ingest";

    /// <summary>The IP address on which RTMP is accepted. Empty means all addresses.</summary>
    public string Address { get; set; } = "";

    [Range(1, 65535, ErrorMessage = "RTMP_PORT or Ingest:Port must be between 1 and 65535.")]
    public int Port { get; set; } = 1935;

    /// <summary>The IP address at which workers reach this very process. Each of several ingests needs it.</summary>
    public string AdvertisedHost { get; set; } = "";

    /// <summary>Live.Api's Streams:PlaySecret. It signs <see cref="AdvertisedHost"/>.</summary>
    public string Secret { get; set; } = "";

    /// <summary>Live.Api's address as HOST:PORT.</summary>
    public string LiveApi { get; set; } = "";

    [Range(1, 100_000, ErrorMessage = "Ingest:MaxConnections must be between 1 and 100000.")]
    public int MaxConnections { get; set; } = 1000;

    /// <summary>The default is enough for a key frame of the largest frame size. RTMP itself ends at 16 MiB.</summary>
    [Range(64 << 10, 16 << 20, ErrorMessage = "Ingest:MaxMessageBytes must be between 65536 and 16777216.")]
    public long MaxMessageBytes { get; set; } = 8 << 20;

    /// <summary>How far a player can fall behind. The default is 5 s of the highest bit rate that workers accept.</summary>
    [Range(128 << 10, 1 << 30, ErrorMessage = "Ingest:MaxBacklogBytes must be between 131072 and 1073741824.")]
    public long MaxBacklogBytes { get; set; } = 32 << 20;

    /// <summary>Time from connecting to the publish or play command.</summary>
    [Range(0.1, 3600, ErrorMessage = "Ingest:StartTimeoutSeconds must be between 0.1 and 3600.")]
    public double StartTimeoutSeconds { get; set; } = 10;

    /// <summary>Live.Api waits up to 10 s for the worker. On a busy server, the transactions after that take seconds more.</summary>
    [Range(0.1, 3600, ErrorMessage = "Ingest:CallbackTimeoutSeconds must be between 0.1 and 3600.")]
    public double CallbackTimeoutSeconds { get; set; } = 20;

    /// <summary>A publisher without audio or video for this long is disconnected, so that it can connect again.</summary>
    [Range(0.1, 3600, ErrorMessage = "Ingest:IdleTimeoutSeconds must be between 0.1 and 3600.")]
    public double IdleTimeoutSeconds { get; set; } = 10;

    /// <summary>A publisher without audio or video for this long gives way to another one with a valid key.</summary>
    [Range(0.1, 3600, ErrorMessage = "Ingest:ReplaceAfterSeconds must be between 0.1 and 3600.")]
    public double ReplaceAfterSeconds { get; set; } = 2;

    /// <summary>A player that has sent nothing for this long gets a ping.</summary>
    [Range(0.1, 3600, ErrorMessage = "Ingest:PingSeconds must be between 0.1 and 3600.")]
    public double PingSeconds { get; set; } = 20;

    [Range(0.1, 3600, ErrorMessage = "Ingest:PingTimeoutSeconds must be between 0.1 and 3600.")]
    public double PingTimeoutSeconds { get; set; } = 10;

    [Range(0.1, 3600, ErrorMessage = "Ingest:CheckSeconds must be between 0.1 and 3600.")]
    public double CheckSeconds { get; set; } = 15;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Address.Length > 0 && !IPAddress.TryParse(Address, out _))
        {
            yield return new("Ingest:Address must be an IP address, or empty for all addresses.");
        }

        if (AdvertisedHost.Length > 0 && !IPAddress.TryParse(AdvertisedHost, out _))
        {
            yield return new("Ingest:AdvertisedHost must be this ingest's IP address, or empty if it is the only ingest.");
        }

        if (AdvertisedHost.Length > 0 && Secret.Length == 0)
        {
            yield return new("Ingest:AdvertisedHost must be signed. Set Ingest:Secret to Live.Api's Streams:PlaySecret.");
        }

        if (!Uri.TryCreate($"http://{LiveApi}/", UriKind.Absolute, out var api) || api.PathAndQuery != "/")
        {
            yield return new("LIVE_API or Ingest:LiveApi must be the address of Live.Api as HOST:PORT.");
        }

        if (MaxBacklogBytes < 2 * MaxMessageBytes)
        {
            yield return new("Ingest:MaxBacklogBytes must be at least twice Ingest:MaxMessageBytes.");
        }
    }
}
