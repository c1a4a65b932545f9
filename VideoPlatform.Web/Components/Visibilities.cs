using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Components;

internal static class Visibilities
{
    /// <summary>The API's values, with what they mean.</summary>
    public static IReadOnlyList<(string Value, string Label, string Meaning)> All { get; } =
    [
        ("public", Text("Public"), Text("Listed on the front page.")),
        ("unlisted", Text("Unlisted"), Text("Everyone who has the link can watch.")),
        ("internal", Text("Internal"), Text("Everyone who is signed in here can find and watch it.")),
        ("private", Text("Private"), Text("Only you, and those with whom you share it.")),
    ];

    /// <summary>"Private" alone would hide that a class watches it.</summary>
    public static string LabelOf(Video video) =>
        video is { Visibility: "private", IsShared: true } ? Text("Private, shared") : LabelOf(video.Visibility ?? "");

    public static string LabelOf(string value) => All.FirstOrDefault(each => each.Value == value).Label ?? value;
}
