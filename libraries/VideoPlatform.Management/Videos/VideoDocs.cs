using Lifecycle.Contracts.Media;
using Microsoft.OpenApi;
using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Videos;

public static class VideoDocs
{
    /// <summary>A processed video.</summary>
    public const string Video = $$"""{{{Facts}},{{ReadyFacts}},"status":"ready","created_at":"2025-01-17T09:55:00Z","edge":"none"}""";

    /// <summary>A new video, with what could be read from its file within two seconds.</summary>
    public const string NewVideo =
        $$"""{{{Facts}},"status":"pending","created_at":"2025-01-17T09:55:00Z","updated_at":"2025-01-17T09:55:00Z"}""";

    private const string Facts = $$"""
        {{PublicFacts}},"filename":"video.mp4","size":1234567,"codec":"h264","bitrate":81963,
        "metadata":{"course":12},"visibility":"unlisted","downloads":[]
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

    internal static readonly ParameterDoc Search = Parameters.Query(
        "q",
        "Words in title, description and tags. `\"a phrase\"`, `or` and `-without` work as in web search engines. "
            + "The last word can be incomplete, unless it is in quotes."
    );

    internal static readonly ParameterDoc Tag = new(
        "tag",
        ParameterLocation.Query,
        "Only videos with this tag. Can be repeated: then they have all of the tags.",
        JsonSchemaType.Array
    );

    public static FeatureDoc Feature { get; } =
        new(
            "Videos",
            "An account's videos.",
            [
                new(
                    "GET",
                    "/api/v1/videos",
                    "listVideos",
                    "List the account's videos; an admin gets all videos",
                    new(200, "A page of videos.", Json<VideosBody>($$"""{"videos":[{{Video}}],{{Example.Next}},"total":21}"""))
                )
                {
                    Description = "The addresses of the account's private videos contain a playback token, which is valid for four hours.",
                    Parameters =
                    [
                        Search,
                        Parameters.Query(
                            "status",
                            "Only videos with this status. `deleted` lists those that can be restored, and ignores "
                                + "other filters and `sort`.",
                            "pending",
                            "processing",
                            "ready",
                            "failed",
                            DeletionRoutes.Deleted
                        ),
                        Parameters.Query("visibility", "Only videos with this visibility.", [.. VideoPatch.Visibilities]),
                        Tag,
                        Parameters.Query("created_after", "Only videos that are newer.") with
                        {
                            Format = "date-time",
                        },
                        Parameters.Query("created_before", "Only videos that are older.") with
                        {
                            Format = "date-time",
                        },
                        Parameters.Query(
                            "sort",
                            "Default: `-created_at`, the newest first. `relevance` needs `q`.",
                            "-created_at",
                            "created_at",
                            "title",
                            "-updated_at",
                            "relevance"
                        ),
                        Parameters.Paging[0] with
                        {
                            Description = "The `next` of the previous page, with the same `sort`. Default: the first page.",
                            Format = null,
                        },
                        Parameters.Paging[1],
                    ],
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/videos/{videoId}",
                    "getVideo",
                    "A video",
                    new(
                        200,
                        "The video. Duration, picture size, codec and bit rate are present once the file has been analyzed.",
                        Json<VideoBody>(Video),
                        Headers.ETag
                    )
                )
                {
                    Parameters = [Parameters.IfNoneMatch],
                    Also = [new(304, "The client has the current version.", null, Headers.ETag)],
                },
                new(
                    "PATCH",
                    "/api/v1/videos/{videoId}",
                    "changeVideo",
                    "Change what describes a video, and who can see it",
                    new(200, "The changed video.", Json<VideoBody>(Video), Headers.ETag)
                )
                {
                    Request = Json<VideoChangeRequest>(
                        """{"title":"Holiday","tags":["holiday","sea"],"metadata":{"course":12},"visibility":"unlisted"}"""
                    ),
                    Description =
                        "A JSON Merge Patch (RFC 7396): absent fields stay unchanged, and null resets a field. "
                        + "`application/merge-patch+json` is accepted too.",
                    Parameters = [Parameters.IfMatch],
                    Problems = [Problems.InvalidField, Problems.PreconditionFailed],
                },
                new(
                    "GET",
                    "/api/v1/videos/{videoId}/conformance",
                    "getConformance",
                    "The checks that the served version passed",
                    new(
                        200,
                        "The report.",
                        Json<ConformanceReport>(
                            """{"checks":[{"name":"segments-decode","passed":true,"detail":"All segments of 4 renditions."}]}"""
                        )
                    )
                )
                {
                    Problems = [Problems.NotReady],
                },
                new(
                    "GET",
                    "/api/v1/videos/{videoId}/history",
                    "getVideoHistory",
                    "When the video had which status",
                    new(
                        200,
                        "The history.",
                        Json<VideoHistoryBody>(
                            """
                            {"transitions":[{"status":"pending","at":"2025-01-17T09:55:00Z"},
                                            {"status":"processing","at":"2025-01-17T09:55:01Z"},
                                            {"status":"ready","at":"2025-01-17T10:30:00Z"}]}
                            """
                        )
                    )
                ),
                .. DeletionDocs.Operations,
                .. BatchDocs.Operations,
                new(
                    "PUT",
                    "/api/v1/videos/{videoId}/edge",
                    "placeEdgeCopy",
                    "Copy the video's segments to the chunk store's nodes",
                    new(
                        202,
                        "The copy exists or is being created; see `edge`. A failed copy is started again.",
                        Json<VideoBody>(Video.Replace("\"edge\":\"none\"", "\"edge\":\"placing\""))
                    )
                )
                {
                    Problems = [Problems.NotReady, Problems.PrivateVideo],
                },
                new(
                    "DELETE",
                    "/api/v1/videos/{videoId}/edge",
                    "removeEdgeCopy",
                    "Remove the copy on the chunk store's nodes and keep the segments in S3 only",
                    new(204, "The copy is no longer read, and is being removed. Popularity does not create a new one.")
                ),
            ]
        );
}
