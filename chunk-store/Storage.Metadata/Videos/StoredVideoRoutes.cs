using System.Globalization;
using Storage.Metadata.Http;
using static Storage.Metadata.MetadataDocument;

namespace Storage.Metadata.Videos;

internal static class StoredVideoRoutes
{
    private const int MaxTitle = 255;
    private const int DefaultLimit = 100;
    private const int MaxLimit = 1000;

    private static readonly DetailResult _unknown = new(Status404NotFound, "Video not found");

    public static void MapVideos(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/video", CreateAsync)
            .RequireRole(StoreRole.Writer, StoreRole.Operator)
            .Describe("createChunkedVideo", "Announce a video")
            .Takes<NewVideoBody>("""{"title":"My Video","duration_sec":600}""")
            .Returns<CreatedVideo>(200, "Upload it to `upload_url`.")
            .WithExample($$"""{"video_id":"{{VideoId}}","upload_url":"/upload/{{VideoId}}"}""")
            .Returns<DetailBody>(400, "The body is invalid: see `detail`, and `errors` for each field");
        routes
            .MapGet("/videos", ListAsync)
            .Describe("listChunkedVideos", "List videos, newest first")
            .Query<int>("limit", "1 to 1000, by default 100.")
            .Query<int>("offset")
            .Returns<VideoRow[]>(200, "Without deleted videos and those that belong to accounts.")
            .WithExample(
                $$"""
                [{"video_id":"{{VideoId}}","title":"My Video","duration_sec":600,"status":"active","created_at":"2024-11-06T10:30:00Z",
                 "total_chunks":60,"chunk_size_bytes":2097152}]
                """
            )
            .Returns<DetailBody>(400, "`Limit must be between 1 and 1000`");
        routes
            .MapGet("/manifest/{videoId}", ManifestAsync)
            .Describe("getChunkManifest", "Get the locations of a video's chunks")
            .Returns<ManifestBody>(200, "The chunks in playback order, each with its checksum and nodes.")
            .WithExample(
                $$"""
                {"video_id":"{{VideoId}}","title":"My Video","duration_sec":600,"total_chunks":1,"created_at":"2024-11-06T10:30:00Z",
                 "status":"active","chunks":[{"chunk_id":"{{VideoId}}-chunk-000","sequence_num":0,"size_bytes":2097152,
                 "checksum":"sha256:9f86d081...","redundancy_mode":"replication","replicas":["http://localhost:8081",
                 "http://localhost:8082","http://localhost:8083"],"fragments":null}]}
                """
            )
            .Returns<DetailBody>(404, "`Video not found`");
        routes
            .MapGet("/video/{videoId}/popularity", PopularityAsync)
            .Describe("getPopularity", "Get a video's number of views")
            .Returns<PopularityBody>(200, "0 if the video is unknown.", $$"""{"video_id":"{{VideoId}}","view_count":500}""");
        routes
            .MapPost("/video/{videoId}/view", ViewAsync)
            .Describe("countView", "Count a view")
            .Returns<StatusMessageBody>(200, "Counted.", $$"""{"status":"ok","message":"View count incremented for {{VideoId}}"}""");
        routes
            .MapPatch("/video/{videoId}/status", SetStatusAsync)
            .RequireRole(StoreRole.Writer, StoreRole.Operator)
            .Describe("setChunkedVideoStatus", "Change a video's status")
            .Takes<NewStatusBody>("""{"status":"active"}""")
            .Returns<VideoStatusBody>(200, "Changed.")
            .WithExample($$"""{"status":"success","message":"Video status updated to active","video_id":"{{VideoId}}"}""")
            .Returns<DetailBody>(400, "Not one of `uploading`, `active`, `deleted`")
            .Returns<DetailBody>(404, "`Video not found`");
        routes
            .MapDelete("/video/{videoId}", DeleteAsync)
            .RequireRole(StoreRole.Writer, StoreRole.Operator)
            .Describe("deleteChunkedVideo", "Delete a video and its chunks")
            .Returns(204, "The video was deleted. Its chunks are deleted later.")
            .Returns<DetailBody>(404, "`Video not found`");
    }

    private static async Task<IResult> CreateAsync(HttpContext context, StoredVideoStore videos, CancellationToken ct)
    {
        var fields = await Fields.OfBodyAsync(context);
        var title = fields.Text("title", 1, MaxTitle);
        var duration = fields.Integer("duration_sec", 1, int.MaxValue);
        var id = Ids.NormalizeVideo(fields.Text("client_video_id", 1, 64, $"{Guid.NewGuid()}"));
        if (id is null)
        {
            fields.Refuse("client_video_id", "String should match pattern '^[A-Za-z0-9_-]{1,64}$'", "string_pattern_mismatch");
        }

        if (!fields.AreValid)
        {
            return fields.Refusal;
        }

        return await videos.CreateAsync(id!, title, (int)duration, fields.Is("kind", NewVideoBody.Unlisted), ct)
            ? PlainJson.Answer(new CreatedVideo(id!, $"/upload/{id}"), StoredVideoJson.Default.CreatedVideo)
            : new DetailResult(Status409Conflict, "A video with this id was deleted, and ids are not reused. Choose another id.");
    }

    private static async Task<IResult> ListAsync(string? limit, string? offset, StoredVideoStore videos, CancellationToken ct)
    {
        List<ValidationIssue> issues = [];
        var (max, skipped) = (Integer(limit, DefaultLimit, "limit", issues), Integer(offset, 0, "offset", issues));
        if (issues.Count > 0)
        {
            return new InvalidResult(issues);
        }

        if (max is < 1 or > MaxLimit)
        {
            return new DetailResult(Status400BadRequest, "Limit must be between 1 and 1000");
        }

        if (skipped < 0)
        {
            return new DetailResult(Status400BadRequest, "Offset must be non-negative");
        }

        return PlainJson.Answer(await videos.ListAsync(max, skipped, ct), StoredVideoJson.Default.IReadOnlyListVideoRow);
    }

    private static async Task<IResult> ManifestAsync(string videoId, HttpContext context, Manifests manifests, CancellationToken ct) =>
        Ids.NormalizeVideo(videoId) is { } id && await manifests.OfAsync(id, context.Request, ct) is { } manifest
            ? PlainJson.Answer(manifest, StoredVideoJson.Default.ManifestBody)
            : _unknown;

    private static async Task<IResult> PopularityAsync(string videoId, ViewCounts views, CancellationToken ct) =>
        PlainJson.Answer(
            new PopularityBody(videoId, Ids.NormalizeVideo(videoId) is { } id ? await views.OfAsync(id, ct) : 0),
            StoredVideoJson.Default.PopularityBody
        );

    private static async Task<IResult> ViewAsync(string videoId, ViewCounts views, CancellationToken ct)
    {
        if (Ids.NormalizeVideo(videoId) is { } id) // ignores ids that no video can have
        {
            await views.AddAsync(id, ct);
        }

        return PlainJson.Answer(
            new StatusMessageBody("ok", $"View count incremented for {videoId}"),
            StoredVideoJson.Default.StatusMessageBody
        );
    }

    private static async Task<IResult> SetStatusAsync(
        string videoId,
        HttpContext context,
        StoredVideoStore videos,
        VideoDeletion deletion,
        CancellationToken ct
    )
    {
        var fields = await Fields.OfBodyAsync(context);
        var status = fields.Text("status", 0, 64, "");
        if (!fields.IsReadable)
        {
            return fields.Refusal;
        }

        if (!StoredVideoStatus.All.Contains(status))
        {
            return new DetailResult(Status400BadRequest, $"Invalid status. Must be one of: {string.Join(", ", StoredVideoStatus.All)}");
        }

        var isKnown =
            Ids.NormalizeVideo(videoId) is { } id
            && await (status == StoredVideoStatus.Deleted ? deletion.DeleteAsync(id, ct) : videos.SetStatusAsync(id, status, ct));
        return isKnown
            ? PlainJson.Answer(
                new VideoStatusBody("success", $"Video status updated to {status}", videoId),
                StoredVideoJson.Default.VideoStatusBody
            )
            : _unknown;
    }

    private static async Task<IResult> DeleteAsync(string videoId, VideoDeletion deletion, CancellationToken ct) =>
        Ids.NormalizeVideo(videoId) is { } id && await deletion.DeleteAsync(id, ct) ? Results.NoContent() : _unknown;

    private static int Integer(string? text, int fallback, string name, List<ValidationIssue> issues)
    {
        if (text is null)
        {
            return fallback;
        }

        if (long.TryParse(text, NumberStyles.AllowLeadingSign, null, out var number))
        {
            return (int)Math.Clamp(number, int.MinValue, int.MaxValue);
        }

        issues.Add(new(["query", name], "Input should be a valid integer, unable to parse string as an integer", "int_parsing"));
        return fallback;
    }
}
