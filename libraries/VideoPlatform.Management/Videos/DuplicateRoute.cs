namespace VideoPlatform.Management.Videos;

/// <summary>Lets a client ask before an upload whether the account has the file already.</summary>
internal static class DuplicateRoute
{
    public static void MapDuplicates(this RouteGroupBuilder videos) =>
        videos
            .MapGet("/duplicates", FindAsync)
            .Describe("findDuplicates", "List your videos whose file has this name and size")
            .Query<string>("filename", "The whole name.")
            .Query<long>("size", "In bytes.")
            .Returns<VideosBody>(200, "The newest five, without failed and deleted ones.", """{"videos":[]}""");

    private static async Task<IResult> FindAsync(
        string? filename,
        long? size,
        Caller caller,
        HttpRequest request,
        VideoStore videos,
        CancellationToken ct
    ) =>
        filename?.IsText() == true && size is { } bytes
            ? PlainJson.Answer(
                new VideosBody(
                    (await videos.OfFileAsync(caller.UserId, filename, bytes, ct)).ConvertAll(video => VideoBody.Of(video, request)),
                    null
                ),
                VideoJson.Default.VideosBody
            )
            : Problems.InvalidField.ToResult("Send a filename without control characters, and a size.");
}
