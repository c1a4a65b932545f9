using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Web;

/// <summary>Section <c>Web</c>.</summary>
public sealed class WebOptions
{
    public const string Section = "Web";

    /// <summary>Protects forms. The same in every replica.</summary>
    [
        Required(ErrorMessage = "Web:Secret is not set. The AppHost generates it; elsewhere set 32 or more random characters."),
        MinLength(32, ErrorMessage = "Web:Secret must have at least 32 characters.")
    ]
    public string Secret { get; set; } = "";

    /// <summary>Sites that may show <c>/embed</c> in a frame, as in the CSP directive frame-ancestors. <c>*</c> allows all.</summary>
    [RegularExpression("^[^;,\r\n]+$", ErrorMessage = "Web:FrameAncestors must be a list of sources, separated by spaces.")]
    public string FrameAncestors { get; set; } = "*";

    /// <summary>Where encoders push live streams: <c>rtmp://HOST:PORT/live</c>. Empty: streams can only be fetched.</summary>
    public string IngestUrl { get; set; } = "";

    /// <summary>Address of the Aspire dashboard, to which admins get links. Empty: no links.</summary>
    public string DashboardUrl { get; set; } = "";

    /// <summary>Whether the system page asks the chunk store for its state.</summary>
    public bool HasChunkStore { get; set; } = true;
}
