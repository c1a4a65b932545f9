using Npgsql;
using Upload.Api.Chunks;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads.Forms;

/// <summary>The answer to an accepted upload.</summary>
public sealed record UploadAccepted([property: JsonPropertyName("videoId")] Guid VideoId);

/// <summary>One file in a form, as three APIs define it; see <see cref="FormApi"/>.</summary>
public static class FormRoutes
{
    private const string AcceptedExample = $$"""
        {"video_id":"{{Example.Video}}","upload_session_id":"660f9511-f39c-42e5-b827-557766551111","title":"My Video",
         "status":"processing","message":"Video upload received and processing started",
         "status_url":"/upload/status/660f9511-f39c-42e5-b827-557766551111"}
        """;

    private static readonly ParameterDoc[] _headers = [Parameters.IdempotencyKey, Parameters.ContentDigest, Parameters.ReprDigest];

    private static readonly Problem[] _problems =
    [
        Problems.EmptyFile,
        Problems.MalformedHeader,
        Problems.DigestMismatch,
        Problems.IdempotencyInFlight,
        Problems.TooLarge,
        Problems.IdempotencyReused,
        Problems.QuotaExceeded,
        Problems.InsufficientStorage,
    ];

    public static IServiceCollection AddFormUploads(this IServiceCollection services) =>
        services.AddAccess().AddSingleton<SourceUpload>().AddSingleton<FormUpload>();

    public static void MapFormUploads(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Uploads",
            "Uploads of a whole file in one request. For files above about 100 MB, use uploads in parts or tus."
        );
        var open = routes
            .MapGroup("")
            .TakesLargeBodies()
            .DisableAntiforgery()
            .WithMetadata(RouteAccess.AccountUnless(nameof(AccessOptions.OpenUpload)));
        open.MapPost("/upload", UploadAsync)
            .WithMetadata(
                new TakesUploadTokens(InAddress: true),
                new RouteAccess("an account, or its upload token; everyone if `Access:OpenUpload` is set")
            )
            .Describe("upload", "Upload a file, with or without an account")
            .Reads(_headers)
            .TakesForm("file", SentFields.Names)
            .Fails(Problems.InvalidField)
            .Returns<UploadAccepted>(201, "The file is stored durably.", $$"""{"videoId":"{{Example.Video}}"}""")
            .WithHeaders(Headers.Location)
            .Fails(Problems.NoFile)
            .Fails(_problems)
            .Fails(Problems.UploadTokenUsed, Problems.NothingReplaced, Problems.UploadLocked, Problems.StorageFailure);
        open.MapPost("/upload/{videoId}", UploadWithIdAsync)
            .WithTags("Chunk store uploads")
            .Describe("uploadToChunkStore", "Upload a video under an id from the metadata service")
            .TakesForm("video", SentFields.Names)
            .Fails(Problems.InvalidField)
            .Returns<ChunkUploadAccepted>(200, "The file is stored durably and its processing starts.", AcceptedExample)
            .Fails(Problems.NoVideo, Problems.NoTitle, Problems.UnsupportedFormat, Problems.EmptyFile, Problems.VideoTaken)
            .Fails(Problems.TooLarge, Problems.StorageFailure);
        routes
            .MapPost("/api/v1/videos/upload", (HttpContext context, Uploader uploader, FormUpload form, CancellationToken ct) =>
                form.ReceiveAsync(context, uploader, [FormApi.Transcoding], Guid.CreateVersion7(), ct)
            )
            .RequireAuthorization()
            .IsDataPlane()
            .DisableAntiforgery()
            .Describe("uploadVideo", "Upload a video")
            .Reads(_headers)
            .TakesForm("video", SentFields.Names)
            .Fails(Problems.InvalidField)
            .Returns<VideoBody>(
                201,
                "The file is stored durably. Its duration, size and codec are omitted if reading them takes more than 2 s."
            )
            .WithExample(VideoExamples.NewVideo)
            .Fails(Problems.NoVideo, Problems.NotMedia)
            .Fails(_problems);
    }

    /// <summary>An upload token does not reach the chunk store. An invalid one is refused, even where everyone can upload.</summary>
    private static async Task<IResult> UploadAsync(
        HttpContext context,
        Uploader? uploader,
        FormUpload form,
        AccessOptions access,
        CancellationToken ct
    ) =>
        uploader is null && (context.Request.Query.ContainsKey(UploadTokenAccess.Parameter) || access.RefusesUpload(context.Request, null))
            ? Problems.Unauthorized.ToResult()
            : await form.ReceiveAsync(
                context,
                uploader,
                uploader?.Token is null ? [FormApi.External, FormApi.VStack] : [FormApi.External],
                Guid.CreateVersion7(),
                ct
            );

    /// <summary>
    /// Handles the <c>upload_url</c> that the metadata service's <c>POST /video</c> returns. An unused id is open to every uploader.
    /// </summary>
    private static async Task<IResult> UploadWithIdAsync(
        string videoId,
        HttpContext context,
        Uploader? uploader,
        FormUpload form,
        UploadStore uploads,
        AccessOptions access,
        CancellationToken ct
    )
    {
        if (access.RefusesUpload(context.Request, uploader?.Caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (!Guid.TryParseExact(videoId, "D", out var id) || id == Guid.Empty)
        {
            return Problems.UnknownVideo.ToResult();
        }

        try
        {
            return await uploads.IsTakenAsync(id, ct)
                ? Problems.VideoTaken.ToResult()
                : await form.ReceiveAsync(context, uploader, [FormApi.VStack], id, ct);
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return Problems.VideoTaken.ToResult(); // by a concurrent request
        }
    }
}
