using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace Upload.Api.Status;

internal static class StatusDocs
{
    private static readonly ParameterDoc _token = Parameters.Query(
        "token",
        "For a private video, unless the request has its owner's credential: a playback token, or the upload token that made the video."
    );

    private static readonly OperationDoc _status = new(
        "GET",
        "/video/{videoId}/status",
        "getStatus",
        "Get a video's state and progress",
        new(
            200,
            "The current state.",
            Json<StatusBody>(
                $$"""{"videoId":"{{Example.Video}}","state":"PROCESSING","timestamp":"2025-01-17T10:00:00Z","progress":0.455}"""
            )
        )
    )
    {
        Access = Access.Open,
        Parameters = [_token],
    };

    public static FeatureDoc Feature { get; } =
        new(
            "Status",
            "A video's state and its changes in real time. Anyone who knows the video's id can read them, unless it is private.",
            [
                _status,
                _status.Head(),
                new(
                    "GET",
                    "/video/{videoId}/status/stream",
                    "streamStatus",
                    "Stream a video's state changes as server-sent events or over a WebSocket",
                    new(
                        200,
                        "A snapshot, then every change, until READY, FAILED or DELETED.",
                        new(
                            "text/event-stream",
                            null,
                            $$"""
                            id: 3
                            event: status
                            data: {"videoId":"{{Example.Video}}","state":"PROCESSING","timestamp":"2025-01-17T10:00:00Z"}

                            """
                        )
                    )
                )
                {
                    Access = Access.Open,
                    Parameters = [_token],
                    Description =
                        "Send `Accept: text/event-stream`, or upgrade to a WebSocket. "
                        + "WebSocket messages contain the same data as the events.",
                    Also =
                    [
                        new(101, "Switched to WebSocket."),
                        new(204, "No event follows the one in `Last-Event-ID`. An EventSource stops reconnecting."),
                    ],
                    Problems = [Problems.NotWebSocket],
                },
            ]
        );
}
