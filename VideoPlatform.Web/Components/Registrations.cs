using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Components;

/// <summary>The choices of who can register.</summary>
internal static class Registrations
{
    public static (string Value, string Label, string Meaning)[] All { get; } =
    [
        ("invite", Text("Invited people"), Text("You invite teachers, and class lists invite pupils.")),
        ("open", Text("Everyone"), Text("Anyone who reaches this site can create an account and upload.")),
        ("closed", Text("No new accounts"), Text("Open invitations stop working too.")),
    ];
}
