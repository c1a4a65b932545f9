using System.ComponentModel.DataAnnotations;

namespace Lifecycle.Store.Descriptions;

public sealed class VideoOptions
{
    public const string Section = "Videos";

    /// <summary>Who can see a video until its owner decides.</summary>
    [AllowedValues("public", "unlisted", "private", ErrorMessage = "Videos:DefaultVisibility must be public, unlisted or private.")]
    public string DefaultVisibility { get; set; } = OwnerFields.Unlisted;

    /// <summary>The same for videos without an account, of which none can be private: no one could create a token for it.</summary>
    internal string OwnerlessVisibility => DefaultVisibility == OwnerFields.Private ? OwnerFields.Unlisted : DefaultVisibility;

    /// <summary>How long a deleted video can be restored. Its files stay until then. 0: they are deleted immediately.</summary>
    [Range(0, 24 * 365, ErrorMessage = "Videos:UndoHours must be between 0 and 8760 (a year); 0 deletes immediately.")]
    public double UndoHours { get; set; } = 24;
}
