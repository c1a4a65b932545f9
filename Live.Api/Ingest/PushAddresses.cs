using System.ComponentModel.DataAnnotations;

namespace Live.Api.Ingest;

/// <summary>The addresses for other protocols than plain RTMP. One that the platform does not offer is absent.</summary>
/// <param name="Rtmps">Contains the key.</param>
/// <param name="Srt">Contains the key.</param>
/// <param name="Whip">A path at the gateway. The key is the bearer token.</param>
public sealed record PushAddresses(string? Rtmps, string? Srt, string? Whip);

/// <summary>Section <c>Push</c>: which other protocols than RTMP owners are offered. The AppHost sets it.</summary>
public sealed class PushOptions
{
    public const string Section = "Push";

    [RegularExpression("rtmps://[^/?#]+/live", ErrorMessage = "Push:RtmpsUrl must be like rtmps://HOST:PORT/live, or empty.")]
    public string RtmpsUrl { get; set; } = "";

    [RegularExpression("srt://[^/?#]+:[0-9]+", ErrorMessage = "Push:SrtUrl must be like srt://HOST:PORT, or empty.")]
    public string SrtUrl { get; set; } = "";

    public bool HasWhip { get; set; }

    /// <param name="pushUrl">The RTMP address, which ends with <c>/NAME?key=KEY</c>.</param>
    /// <returns><see langword="null"/> if there is no other.</returns>
    public PushAddresses? AlternativesTo(string? pushUrl) =>
        (RtmpsUrl.Length > 0 || SrtUrl.Length > 0 || HasWhip) && pushUrl?.Split('/')[^1].Split("?key=") is [var name, var key]
            ? new(
                RtmpsUrl.Length > 0 ? $"{RtmpsUrl}/{name}?key={key}" : null,
                SrtUrl.Length > 0 ? $"{SrtUrl}?streamid=publish:live/{name}:key:{key}" : null,
                HasWhip ? $"/live/{name}/whip" : null
            )
            : null;
}
