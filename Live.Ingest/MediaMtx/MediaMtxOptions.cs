using System.ComponentModel.DataAnnotations;

namespace Live.Ingest.MediaMtx;

/// <summary>Section <c>MediaMtx</c>: the server that accepts SRT and WHIP. The AppHost sets it.</summary>
public sealed class MediaMtxOptions
{
    public const string Section = "MediaMtx";

    /// <summary>Empty if the platform has none.</summary>
    [RegularExpression("[A-Za-z0-9.-]+", ErrorMessage = "MediaMtx:Host must be a host name or an IPv4 address, or empty.")]
    public string Host { get; set; } = "";

    [Range(1, 65535, ErrorMessage = "MediaMtx:RtmpPort must be between 1 and 65535.")]
    public int RtmpPort { get; set; } = 1935;

    [Range(1, 65535, ErrorMessage = "MediaMtx:ApiPort must be between 1 and 65535.")]
    public int ApiPort { get; set; } = 9997;

    /// <summary>A publisher that no ingest reads at two successive checks is disconnected.</summary>
    [Range(0.1, 3600, ErrorMessage = "MediaMtx:CheckSeconds must be between 0.1 and 3600.")]
    public double CheckSeconds { get; set; } = 5;
}
