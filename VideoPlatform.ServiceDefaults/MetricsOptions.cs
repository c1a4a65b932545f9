using System.ComponentModel.DataAnnotations;
using System.Net;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Section <c>Metrics</c>.</summary>
public sealed class MetricsOptions : IValidatableObject
{
    public const string Section = "Metrics";

    /// <summary>Where Prometheus scrapes. Without it, nothing listens.</summary>
    [Range(1, 65535, ErrorMessage = "Metrics:Port must be between 1 and 65535.")]
    public int? Port { get; set; }

    /// <summary>Without it, all addresses of the machine.</summary>
    public string? Address { get; set; }

    /// <summary>Their disks are measured, besides those of the temporary folder and <c>STATE_DIRECTORY</c>.</summary>
    public IList<string> Folders { get; } = [];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Address is { Length: > 0 } && !IPAddress.TryParse(Address, out _))
        {
            yield return new($"Metrics:Address is '{Address}'. Set an IP address such as 127.0.0.1.");
        }
    }
}
