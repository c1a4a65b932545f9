using System.ComponentModel.DataAnnotations;

namespace Lifecycle.Store.Descriptions;

public sealed class VideoOptions
{
    public const string Section = "Videos";

    /// <summary>Who can see a video until its owner decides.</summary>
    [AllowedValues(
        "public",
        "unlisted",
        "internal",
        "private",
        ErrorMessage = "Videos:DefaultVisibility must be public, unlisted, internal or private."
    )]
    public string DefaultVisibility { get; set; } = "unlisted";

    /// <summary>The same for videos without an account, of which none can be private: no one could create a token for it.</summary>
    internal string OwnerlessVisibility => VisibilityNames.Of(DefaultVisibility).NeedsToken() ? "unlisted" : DefaultVisibility;

    /// <summary>How long the trash keeps what is deleted; 0: not at all. Null leaves it to the admins.</summary>
    [Range(0, 24 * 365, ErrorMessage = "Videos:UndoHours must be between 0 and 8760 (a year); 0 deletes immediately.")]
    public double? UndoHours { get; set; }

    /// <summary>How long an admin can restore a video that was taken down. Its files stay until then.</summary>
    [Range(0, 3650, ErrorMessage = "Videos:TakedownDays must be between 0 and 3650; 0 deletes the files immediately.")]
    public double TakedownDays { get; set; } = 30;

    /// <summary>How long a replaced version is kept, in addition to its own duration.</summary>
    [Range(0, 24 * 30, ErrorMessage = "Videos:OldVersionHours must be between 0 and 720.")]
    public double OldVersionHours { get; set; } = 6;
}
