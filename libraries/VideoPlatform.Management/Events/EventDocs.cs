using VideoPlatform.Management.OpenApi;

namespace VideoPlatform.Management.Events;

public static class EventDocs
{
    public static FeatureDoc Feature { get; } =
        new(
            "Events",
            "Changes of what an account owns, as they happen.",
            [
                new(
                    "GET",
                    "/api/v1/events",
                    "streamEvents",
                    "Stream the changes of the account's videos, jobs and live streams as server-sent events",
                    new(
                        200,
                        "Events, until the client disconnects or the server ends the stream. An EventSource connects again by itself.",
                        new(
                            "text/event-stream",
                            null,
                            $$"""
                            event: resync
                            data: {}

                            event: video
                            data: {"id":"{{Example.Video}}","status":"ready"}

                            event: job
                            data: {"id":"{{Example.Job}}","status":"completed","progress":100}

                            event: stream
                            data: {"id":"launch-2025","status":"LIVE"}

                            """
                        )
                    )
                )
                {
                    Description =
                        "`resync` is the first event, and comes whenever others may have been lost: read your lists again. "
                        + "`job` reports changes of state. Read the progress of a running job from `/api/v1/jobs`.",
                },
            ]
        );
}
