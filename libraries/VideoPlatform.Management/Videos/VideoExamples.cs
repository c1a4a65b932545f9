namespace VideoPlatform.Management.Videos;

/// <summary>Examples for the OpenAPI document.</summary>
public static class VideoExamples
{
    /// <summary>A processed video.</summary>
    public const string Video = $$"""{{{Facts}},{{ReadyFacts}},"status":"ready","created_at":"2025-01-17T09:55:00Z","edge":"none"}""";

    /// <summary>A new video, with what could be read from its file within two seconds.</summary>
    public const string NewVideo =
        $$"""{{{Facts}},"status":"pending","created_at":"2025-01-17T09:55:00Z","updated_at":"2025-01-17T09:55:00Z"}""";

    private const string Facts = $$"""
        {{PublicFacts}},"filename":"video.mp4","size":1234567,"codec":"h264","bitrate":81963,
        "metadata":{"course":12},"visibility":"unlisted","warnings":[],"allow_download":false,"downloads":[]
        """;

    /// <summary>What everyone can see of an unlisted video.</summary>
    internal const string PublicFacts = $$"""
        "id":"{{Example.Video}}","title":"Holiday","description":"By the sea.","tags":["holiday","sea"],"language":"en",
        "duration":120.5,"width":1920,"height":1080,
        "playback":{"hls":"{{Origin}}/stream/{{Example.Video}}/manifest","watch":"{{Origin}}/watch/{{Example.Video}}",
            "embed":"{{Origin}}/embed/{{Example.Video}}"}
        """;

    private const string Origin = "https://example.com";

    private const string ReadyFacts = $$"""
        "updated_at":"2025-01-17T10:30:00Z","ready_at":"2025-01-17T10:30:00Z",
        "renditions":[{"name":"720p","width":1280,"height":720,"bitrate":2500000}],
        "poster":"{{Origin}}/stream/{{Example.Video}}/poster","storyboard":"{{Origin}}/stream/{{Example.Video}}/storyboard.vtt"
        """;
}
