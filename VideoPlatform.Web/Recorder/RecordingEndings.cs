using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Recorder;

/// <summary>Why a recording has ended without Stop, by the names in <c>client/recorder/take.ts</c>.</summary>
internal static class RecordingEndings
{
    public static IReadOnlyDictionary<string, string> All { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["source"] = Text(
                "The recording ended because the sharing was stopped or the camera was disconnected. It is saved up to then."
            ),
            ["limit"] = Text("The recording ended at the limit of your account. It is saved up to then."),
            ["browser"] = Text("The recording ended because the browser could not go on. It is saved up to then."),
        };
}
