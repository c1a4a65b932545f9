using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Videos;

internal static class BatchDocs
{
    public static IReadOnlyList<OperationDoc> Operations { get; } =
    [
        new(
            "POST",
            "/api/v1/videos/batch",
            "changeVideos",
            "Change, delete or restore up to 100 videos",
            new(
                200,
                "What became of each video.",
                Json<BatchBody>($$"""{"results":[{"id":"{{Example.Video}}","status":404,"detail":"There is no such video."}]}""")
            )
        )
        {
            Request = Json<BatchRequest>($$"""{"ids":["{{Example.Video}}"],"set":{"visibility":"public"} }"""),
            Description =
                "Send `set` to change fields as with PATCH, or `action`: `delete` or `restore`. "
                + "Each video is changed on its own, so some can succeed while others fail.",
            Problems = [Problems.InvalidField],
        },
    ];
}
