using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>The payload of a delivery.</summary>
/// <param name="Event">The event's name, such as <c>job.completed</c>.</param>
public sealed record EventBody<T>(string Event, DateTimeOffset Timestamp, T Data)
    where T : class;

/// <summary>All events, each with an example of its payload.</summary>
public static class WebhookEventDocs
{
    internal const string JobCompleted = $$"""{"event":"job.completed","timestamp":"2025-01-17T10:30:00Z","data":{{Completed}}}""";

    private const string Completed = $$"""{{{Job}},"status":"completed","progress":100,"finished_at":"2025-01-17T10:30:00Z"}""";

    private const string Job = $$"""
        "id":"{{Example.Job}}","video_id":"{{Example.Video}}","priority":10,
        "created_at":"2025-01-17T09:55:00Z","started_at":"2025-01-17T10:00:00Z"
        """;

    private const string Video = $$"""
        "id":"{{Example.Video}}","filename":"video.mp4","size":1234567,"metadata":{"course":12},"title":"Holiday"
        """;

    private const string Stream = $$"""
        "id":"launch-2025","title":"The launch","video_id":"{{Example.Video}}"
        """;

    private const string Playlist = $$"""{"id":"{{Example.Entry}}","title":"Biology 101","visibility":"private"}""";

    public static IReadOnlyList<(string Name, OperationDoc Operation)> All { get; } =
    [
        Of<JobEventData>(WebhookEvents.JobStarted, "A job has started", $$"""{{{Job}},"status":"processing","progress":0}"""),
        Of<JobEventData>(WebhookEvents.JobCompleted, "A job has completed", Completed),
        Of<JobEventData>(
            WebhookEvents.JobFailed,
            "A job has failed permanently",
            $$"""
            {{{Job}},"status":"failed","progress":45.5,"finished_at":"2025-01-17T10:20:00Z",
             "error":{"category":"media","reason":"The video stream cannot be decoded."} }
            """
        ),
        Of<JobEventData>(
            WebhookEvents.JobProgress,
            "A job's progress; only the latest undelivered report is kept",
            $$"""{{{Job}},"status":"processing","progress":45.5}"""
        ),
        Of<VideoEventData>(WebhookEvents.VideoUploaded, "A video was uploaded", $$"""{{{Video}},"status":"pending"}"""),
        Of<VideoEventData>(WebhookEvents.VideoReady, "A video can be played", $$"""{{{Video}},"status":"ready"}"""),
        Of<VideoEventData>(
            WebhookEvents.VideoFailed,
            "A video cannot be processed",
            $$"""{{{Video}},"status":"failed","reason":"The video stream cannot be decoded."}"""
        ),
        Of<VideoEventData>(WebhookEvents.VideoDeleted, "A video was deleted", $$"""{{{Video}},"status":"deleted"}"""),
        Of<VideoEventData>(
            WebhookEvents.VideoUpdated,
            "A video's details, visibility, tracks, poster or version was changed",
            $$"""{{{Video}},"status":"ready"}"""
        ),
        Of<VideoEventData>(WebhookEvents.VideoRestored, "The deletion of a video was undone", $$"""{{{Video}},"status":"ready"}"""),
        Of<UploadEventData>(
            WebhookEvents.UploadExpired,
            "A resumable upload was not finished in time and was removed",
            $$"""{"id":"{{Example.Upload}}","filename":"video.mp4","total_size":1234567,"uploaded_bytes":1000000}"""
        ),
        Of<ImportEventData>(
            WebhookEvents.ImportFailed,
            "An import ended without a video",
            $$"""{"id":"{{Example.Upload}}","host":"example.com","filename":"a.mp4","reason":"The server returned status 404."}"""
        ),
        Of<StreamEventData>(WebhookEvents.StreamReady, "A live stream can be played", $$"""{{{Stream}},"status":"READY"}"""),
        Of<StreamEventData>(
            WebhookEvents.StreamCompleted,
            "A broadcast has ended; its recording becomes a video",
            $$"""{{{Stream}},"status":"COMPLETE"}"""
        ),
        Of<StreamEventData>(
            WebhookEvents.StreamFailed,
            "A live stream could not be provisioned, or was abandoned",
            $$"""{{{Stream}},"status":"FAILED","reason":"No confirmation came within 900 s."}"""
        ),
        Of<StreamEventData>(
            WebhookEvents.StreamInput,
            "A live stream's input cannot be shown, lacks something, or is complete again",
            $$"""{{{Stream}},"status":"READY","reason":"The input has no sound."}"""
        ),
        Of<PlaylistEventData>(WebhookEvents.PlaylistCreated, "A playlist was created", Playlist),
        Of<PlaylistEventData>(WebhookEvents.PlaylistUpdated, "A playlist's details, videos or order were changed", Playlist),
        Of<PlaylistEventData>(WebhookEvents.PlaylistDeleted, "A playlist was deleted", Playlist),
        Of<QuotaExceededData>(
            WebhookEvents.QuotaExceeded,
            "The daily quota is used up; sent once a day",
            """{"limit":100,"resets_at":"2025-01-18T00:00:00Z"}"""
        ),
        Of<WebhookDisabledData>(
            WebhookEvents.WebhookDisabled,
            "Another webhook of the account was disabled",
            $$"""{"id":"{{Example.Webhook}}","reason":"The receiver answered 410 Gone."}"""
        ),
        Of<SystemAlertData>(
            WebhookEvents.SystemAlert,
            "The platform needs an operator's attention; sent only to admins' webhooks",
            """
            {"severity":"warning","code":"stream-failed","message":"Live stream launch-2025 failed: No worker is up.",
             "subject":"launch-2025"}
            """
        ),
        Of<WebhookTestData>(WebhookEvents.Test, "A test event, requested with POST .../test", $$"""{"webhook_id":"{{Example.Webhook}}"}"""),
    ];

    private static (string, OperationDoc) Of<T>(string name, string summary, string data)
        where T : class
    {
        var operation = new OperationDoc($"on_{name.Replace('.', '_')}", summary, HttpMethods.Post)
            .Header("X-Webhook-Event", "The event's name, as in the body.", required: true)
            .Header("X-Webhook-Signature", "sha256=HEX: HMAC-SHA256 of the body's bytes under the webhook's secret.", required: true)
            .Header("webhook-id", "The delivery's id. It is the same in every attempt, so that receivers can detect duplicates.", true)
            .Header("webhook-timestamp", "The attempt's time, in seconds since 1970.", required: true)
            .Header("webhook-signature", "v1,BASE64: HMAC-SHA256 of id.timestamp.body (Standard Webhooks).", required: true)
            .Takes<EventBody<T>>($$"""{"event":"{{name}}","timestamp":"2025-01-17T10:30:00Z","data":{{data}}}""")
            .Returns(new("2XX", "Received. After any other status, the delivery is retried with increasing delays."))
            .Returns(410, "The receiver no longer exists. The webhook is disabled.");
        return (name, operation);
    }
}
