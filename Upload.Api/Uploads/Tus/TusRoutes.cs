using Lifecycle.Contracts.Videos;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Limiting;

namespace Upload.Api.Uploads.Tus;

/// <summary>
/// tus 1.0 at <c>/files</c> (https://tus.io/protocols/resumable-upload). The implemented rules:
/// <list type="bullet">
/// <item>Every answer has Tus-Resumable. Every request except OPTIONS must have it with this version, else 412 with Tus-Version.</item>
/// <item>X-HTTP-Method-Override replaces the request's method.</item>
/// <item>OPTIONS returns version, extensions, maximum upload size and checksum algorithms.</item>
/// <item>POST creates an upload (Upload-Length, Upload-Metadata): 201 with Location. Its body, if any, is the first PATCH.</item>
/// <item>With Upload-Defer-Length: 1 instead, HEAD has that header until a PATCH gives Upload-Length, which then cannot change.</item>
/// <item>HEAD returns the durable offset, never from a cache. It ends a PATCH that is still hanging.</item>
/// <item>PATCH appends application/offset+octet-stream (else 415) at Upload-Offset (else 409): 204 with the new offset.</item>
/// <item>Bytes that arrived before a PATCH was interrupted are kept.</item>
/// <item>Upload-Checksum: a PATCH that does not match gets 460, and none of it is kept.</item>
/// <item>DELETE terminates: 204, and the upload is unknown.</item>
/// <item>Upload-Expires is in every answer about an unfinished upload.</item>
/// <item>Upload-Concat: partial uploads are not videos. The final one is finished when created, and accepts no PATCH (403).</item>
/// </list>
/// Beyond the protocol, everything except OPTIONS needs an account or an upload token, 423 means that another request does not release the
/// upload, and X-Video-Id names the video. Upload-Concat is not supported with an upload token. Upload-Room, Upload-Max-Duration and
/// recordings are ours (ADR 89).
/// </summary>
public static class TusRoutes
{
    private static readonly ParameterDoc _version = new(
        TusHeaders.Resumable,
        "header",
        $"{TusHeaders.Version}: the protocol's version.",
        IsRequired: true
    );

    private static readonly ParameterDoc _checksum = new(
        TusHeaders.UploadChecksum,
        "header",
        $"An algorithm ({TusHeaders.Algorithms}) and the base64 of the body's digest."
    );

    public static IServiceCollection AddTus(this IServiceCollection services) =>
        services
            .AddSingleton<TusLocks>()
            .AddSingleton<TusStores>()
            .AddSingleton<TusAppending>()
            .AddSingleton<PartCopies>()
            .AddSingleton<PieceCopy>()
            .AddSingleton<TusConcatenation>()
            .AddSingleton<TusRecordings>()
            .AddSingleton<TusCreation>()
            .AddSingleton<AbandonedRecordings>()
            .AddPeriodicService<AbandonedRecordings>("abandoned recordings", TimeSpan.FromSeconds(2), (each, ct) => each.PassAsync(ct));

    /// <summary>Adds Tus-Resumable to every answer under <c>/files</c>, including those of rate limits and the exception handler.</summary>
    public static WebApplication UseTusVersion(this WebApplication app)
    {
        app.Use(
            static (context, next) =>
            {
                if (context.Request.Path.StartsWithSegments("/files", StringComparison.Ordinal))
                {
                    context.Response.OnStarting(
                        static response =>
                        {
                            ((HttpResponse)response).Headers[TusHeaders.Resumable] = TusHeaders.Version;
                            return Task.CompletedTask;
                        },
                        context.Response
                    );
                }

                return next(context);
            }
        );
        return app;
    }

    public static void MapTus(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "tus",
            "Resumable uploads for clients of tus 1.0 (https://tus.io/protocols/resumable-upload). "
                + "X-HTTP-Method-Override replaces the request's method."
        );
        var files = routes.MapGroup("/files").WithMetadata(new TakesUploadTokens(), UploadTokenAccess.Access);
        var collection = files.Map("", OnCollectionAsync).TakesLargeBodies();
        collection
            .Describe("tusOptions", "Get the supported version, extensions and limits", HttpMethods.Options)
            .Returns(204, "In the headers.")
            .WithHeaders("Tus-Version", "Tus-Extension", "Tus-Max-Size", "Tus-Checksum-Algorithm");
        collection
            .Describe("tusCreate", "Create an upload", HttpMethods.Post)
            .Note("With an upload token, a repeated request for the same file continues the token's upload.")
            .Note("Upload-Offset says where.")
            .Note("A recording is private, and becomes a video even if it reaches a limit or its client disappears.")
            .Reads(_version)
            .Header(TusHeaders.UploadLength, "The upload's size in bytes; omitted for a final upload, and while it is unknown.")
            .Header(TusHeaders.DeferLength, "1 if the size is unknown. A later PATCH gives it.")
            .Header(
                TusHeaders.UploadMetadata,
                "Keys with base64 values: `filename`, `title`, `description`, `tags`, `visibility`. The key `recording` marks a recording; "
                    + "`continues` is the id of an ended one that it begins with."
            )
            .Header(TusHeaders.UploadConcat, "`partial`, or `final;` followed by the addresses of the partial uploads to join.")
            .Reads(_checksum)
            .Takes(new(TusHeaders.OffsetOctetStream), optional: true)
            .Returns(201, "Created. The bytes of a body, if any, are already appended.")
            .WithHeaders(Headers.Location, TusHeaders.Resumable, TusHeaders.UploadOffset, TusHeaders.UploadExpires, TusHeaders.VideoId)
            .WithHeaders(TusHeaders.DeferLength, TusHeaders.Room, TusHeaders.MaxDuration)
            .Fails(Problems.EmptyFile, Problems.MalformedHeader, Problems.Forbidden, Problems.UnknownUpload, Problems.UploadIncomplete)
            .Fails(
                Problems.StateConflict,
                Problems.UploadTokenUsed,
                Problems.NothingReplaced,
                Problems.UnknownTusVersion,
                Problems.TooLarge
            )
            .Fails(Problems.UnsupportedMediaType, Problems.UploadLocked, Problems.QuotaExceeded, Problems.ChecksumMismatch)
            .Fails(Problems.InsufficientStorage, Problems.StorageQuotaExceeded, Problems.InvalidField, Problems.UpgradeUnfinished);

        var upload = files.Map("/{fileId}", OnFileAsync).IsDataPlane();
        upload
            .Describe("tusOffset", "Get an upload's offset", HttpMethods.Head)
            .Reads(_version)
            .Returns(200, "In the headers.")
            .WithHeaders(TusHeaders.Resumable, TusHeaders.UploadOffset, TusHeaders.UploadLength, TusHeaders.UploadMetadata)
            .WithHeaders(TusHeaders.UploadConcat, TusHeaders.UploadExpires, TusHeaders.VideoId)
            .WithHeaders(TusHeaders.DeferLength, TusHeaders.Room, TusHeaders.MaxDuration)
            .Fails(Problems.UnknownTusVersion, Problems.UploadLocked);
        upload
            .Describe("tusAppend", "Append bytes; the last ones make the video", HttpMethods.Patch)
            .Note("Bytes beyond Upload-Room are refused. A recording then keeps what fits, and ends.")
            .Reads(_version)
            .Header(TusHeaders.UploadOffset, "The number of bytes uploaded so far.", required: true)
            .Header(TusHeaders.UploadLength, "The size of an upload that was created without one. The body can be empty.")
            .Reads(_checksum)
            .Takes(new(TusHeaders.OffsetOctetStream))
            .Returns(204, "The bytes are stored durably.")
            .WithHeaders(TusHeaders.Resumable, TusHeaders.UploadOffset, TusHeaders.UploadExpires, TusHeaders.VideoId)
            .WithHeaders(TusHeaders.UploadLength, TusHeaders.DeferLength, TusHeaders.Room, TusHeaders.MaxDuration)
            .Fails(Problems.EmptyFile, Problems.StateConflict, Problems.QuotaExceeded)
            .Fails(Problems.InsufficientStorage, Problems.StorageQuotaExceeded)
            .Fails(Problems.MalformedHeader, Problems.Forbidden, Problems.OffsetConflict, Problems.UnknownTusVersion, Problems.TooLarge)
            .Fails(Problems.UnsupportedMediaType, Problems.UploadLocked, Problems.ChecksumMismatch, Problems.NothingReplaced);
        upload
            .Describe("tusTerminate", "Terminate an upload", HttpMethods.Delete)
            .Note("A recording can be discarded for 120 days after it has ended. That deletes its video permanently.")
            .Reads(_version)
            .Returns(204, "The upload and its bytes are removed.")
            .WithHeaders(TusHeaders.Resumable)
            .Fails(Problems.StateConflict, Problems.UnknownTusVersion, Problems.UploadLocked);
    }

    internal static async Task<IResult> OnCollectionAsync(
        HttpContext context,
        Uploader? uploader,
        IOptions<UploadOptions> options,
        TusCreation creation,
        CancellationToken ct
    ) => Refuse(context, uploader, options.Value, "OPTIONS, POST") ?? await creation.CreateAsync(context, uploader!, ct);

    internal static async Task<IResult> OnFileAsync(
        HttpContext context,
        Uploader? uploader,
        string fileId,
        UploadSessions sessions,
        TusLocks locks,
        TusAppending appending,
        TusRecordings recordings,
        TusStores stores,
        UploadRemoval removal,
        IOptions<UploadOptions> options,
        CancellationToken ct
    )
    {
        if (Refuse(context, uploader, options.Value, "OPTIONS, HEAD, PATCH, DELETE") is { } refused)
        {
            return refused;
        }

        if (
            !Guid.TryParseExact(fileId, "D", out var id)
            || await sessions.FindAsync(id, ct) is not { Kind: not UploadKind.Parts } session
            || !uploader!.MayUse(session)
        )
        {
            return Problems.UnknownUpload.ToResult();
        }

        return MethodOf(context.Request) switch
        {
            "HEAD" => await HeadAsync(context.Response, session, options.Value.LimitsOf(uploader.Token), locks, stores, ct),
            "DELETE" when session.IsRecording => await recordings.DiscardAsync(session, ct),
            "DELETE" => await TerminateAsync(session, sessions, locks, removal, ct),
            _ => await appending.PatchAsync(context, uploader, session, ct),
        };
    }

    private static async Task<IResult> HeadAsync(
        HttpResponse response,
        UploadSession session,
        UploadLimits limits,
        TusLocks locks,
        TusStores stores,
        CancellationToken ct
    )
    {
        if (await locks.SettleAsync(session, ct) is not var (now, settled))
        {
            return Problems.UnknownUpload.ToResult();
        }

        if (!settled)
        {
            return Problems.UploadLocked.ToResult();
        }

        if (await stores.Completion.WaitIfCompletingAsync(now, ct) is { } unfinished)
        {
            return unfinished;
        }

        response.Headers.CacheControl = "no-store";
        response.Headers[TusHeaders.UploadOffset] = now.Received.ToString();
        response.Headers[TusHeaders.UploadLength] = now.IsDeferred ? null : now.TotalBytes.ToString();
        response.Headers[TusHeaders.UploadMetadata] = now.Metadata;
        response.Headers[TusHeaders.UploadConcat] = now.Concat;
        TusAnswers.Describe(response, now, now.IsDeferred ? await stores.Reservations.RoomAsync(now, limits, ct) : null);
        return TypedResults.Ok();
    }

    private static async Task<IResult> TerminateAsync(
        UploadSession session,
        UploadSessions sessions,
        TusLocks locks,
        UploadRemoval removal,
        CancellationToken ct
    )
    {
        await using var held = session.IsOpen ? await locks.AcquireAsync(session.Id, ct) : null;
        if (held is null && session.IsOpen)
        {
            return Problems.UploadLocked.ToResult();
        }

        // The lock excludes other writers. The video's state decides whether the upload is still open.
        if (held is not null && await removal.AbortAsync(session.VideoId, session.UploadToken ?? 0))
        {
            return TypedResults.NoContent();
        }

        return await sessions.FindAsync(session.Id, ct) switch
        {
            null => Problems.UnknownUpload.ToResult(),
            { IsOpen: true } => Problems.Unavailable.ToResult(), // a store is unavailable, and the upload still exists
            { } now => new ProblemResult(
                Problems.StateConflict,
                "The upload is already finished.",
                state: VideoLifecycle.Table.NameOf(now.State)
            ),
        };
    }

    /// <summary>Answers OPTIONS and checks method, version and credential.</summary>
    /// <returns>The answer, or <see langword="null"/> to process the request.</returns>
    private static IResult? Refuse(HttpContext context, Uploader? uploader, UploadOptions options, string methods)
    {
        var (request, response) = (context.Request, context.Response);
        var method = MethodOf(request);
        if (method == "OPTIONS")
        {
            response.Headers["Tus-Version"] = TusHeaders.Version;
            response.Headers["Tus-Extension"] = TusHeaders.Extensions;
            response.Headers["Tus-Max-Size"] = options.MaxBytes.ToString();
            response.Headers["Tus-Checksum-Algorithm"] = TusHeaders.Algorithms;
            response.Headers.Allow = methods;
            return TypedResults.NoContent();
        }

        if (!methods.Split(", ").Contains(method))
        {
            response.Headers.Allow = methods;
            return Problems.MethodNotAllowed.ToResult();
        }

        if (request.Headers[TusHeaders.Resumable] != TusHeaders.Version)
        {
            response.Headers["Tus-Version"] = TusHeaders.Version;
            return Problems.UnknownTusVersion.ToResult($"Send Tus-Resumable: {TusHeaders.Version}.");
        }

        return uploader is null ? Problems.Unauthorized.ToResult() : null;
    }

    private static string MethodOf(HttpRequest request) =>
        request.Headers[TusHeaders.MethodOverride].ToString() is { Length: > 0 } instead ? instead.ToUpperInvariant() : request.Method;
}
