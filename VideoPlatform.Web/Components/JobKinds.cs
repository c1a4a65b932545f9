using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Components;

/// <summary>What jobs do that make no file to download.</summary>
internal static class JobKinds
{
    public static string LabelOf(string kind) =>
        kind switch
        {
            "optimize" => Text("Optimised version"),
            "archive" => Text("Archived version"),
            "repair" => Text("Repair for all browsers"),
            "distribute" => Text("Copy to the chunk store"),
            "edge" => Text("Copy on the storage nodes"),
            "subtitles" => Text("Subtitles from the video file"),
            "describe" => Text("Audio description"),
            "transcribe" => Text("Automatic captions"),
            "slides" => Text("Slides"),
            "ingest" => Text("Adaptive stream"),
            _ => kind,
        };
}
