using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Videos;

public static class PublicVideoDocs
{
    private const string Video =
        $$"""{{{VideoDocs.PublicFacts}},"status":"ready","created_at":"2025-01-17T09:55:00Z","ready_at":"2025-01-17T10:30:00Z"}""";

    public static FeatureDoc Feature { get; } =
        new(
            "Public videos",
            "What videos show to everyone, without an account.",
            [
                new(
                    "GET",
                    "/api/v1/public/videos",
                    "listPublicVideos",
                    "List the videos that can be played and are public, newest first",
                    new(200, "A page of videos.", Json<PublicVideosBody>($$"""{"videos":[{{Video}}],{{Example.Next}}}"""))
                )
                {
                    Access = Access.Open,
                    Parameters = [VideoDocs.Search, VideoDocs.Tag, .. Parameters.Paging],
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/public/videos/{videoId}",
                    "getPublicVideo",
                    "A public or unlisted video, or a private one with a playback token",
                    new(200, "The video.", Json<PublicVideoBody>(Video))
                )
                {
                    Access = Access.Open,
                    Parameters = [Parameters.Query("token", "A playback token, which the addresses in the answer then contain.")],
                },
            ]
        );
}
