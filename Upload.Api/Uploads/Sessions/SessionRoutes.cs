using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Descriptions;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads.Sessions;

/// <summary>
/// <c>/api/v1/uploads</c> (the Transcoding API): a client opens a session, sends its parts in any order to any replica, repeatedly if
/// needed, and completes it to create the video. Another account's session gets 404. An upload token can use only its own session.
/// </summary>
public static class SessionRoutes
{
    private const string PartExample = "\"part_number\":1,\"size\":5242880,\"etag\":\"9b2cf535f27731c974343645a3985328\"";

    private const string SessionExample = $$"""
        "id":"{{Example.Upload}}","filename":"large_video.mp4","total_size":5368709120,"part_size":5242880,"total_parts":1024,
        "status":"active","expires_at":"2025-01-18T10:00:00Z"
        """;

    public static IServiceCollection AddUploadSessions(this IServiceCollection services) =>
        services.AddSingleton<SessionOpening>().AddSingleton<PartReceiver>();

    public static void MapUploadSessions(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Uploads in parts",
            "Resumable uploads: send the parts in any order, repeat them if needed, then complete the upload. "
                + "An upload that expires before it is completed is removed."
        );
        routes
            .MapGet("/api/v1/uploads", ListAsync)
            .RequireAuthorization()
            .Describe("listUploads", "List the account's open uploads")
            .Reads(Parameters.Paging)
            .Returns<SessionsBody>(200, "A page of uploads.")
            .WithExample($$"""{"uploads":[{{{SessionExample}},"uploaded_bytes":5242880}],{{Example.Next}}}""");
        var sessions = routes.MapGroup("/api/v1/uploads").RequireUploader();
        sessions
            .MapPost("/initiate", InitiateAsync)
            .Describe("initiateUpload", "Start an upload in parts")
            .Note("With an upload token, a repeated request for the same file continues the token's upload.")
            .Reads(Parameters.IdempotencyKey)
            .Takes<InitiateRequest>("""{"filename":"large_video.mp4","total_size":5368709120}""")
            .Returns<SessionBody>(201, "The upload and its part size.", $$"""{{{SessionExample}},"uploaded_bytes":0}""")
            .WithHeaders(Headers.Location)
            .Fails(Problems.MalformedHeader, Problems.UploadTokenUsed, Problems.TooLarge, Problems.IdempotencyReused)
            .Fails(Problems.UploadLocked, Problems.QuotaExceeded, Problems.InsufficientStorage);
        sessions
            .MapGet("/{uploadId}", GetAsync)
            .Describe("getUpload", "Get an upload and its received parts")
            .Returns<SessionBody>(200, "The upload.")
            .WithExample(
                $$"""{{{SessionExample}},"uploaded_bytes":5242880,"parts":[{{{PartExample}},"uploaded_at":"2025-01-17T10:05:00Z"}]}"""
            );
        sessions
            .MapPut("/{uploadId}/parts/{partNumber}", PutPartAsync)
            .IsDataPlane()
            .Describe("putPart", "Upload or replace a part")
            .Note("Every part has `part_size` bytes, except the last one, which can be smaller.")
            .Reads(Parameters.ContentMd5, Parameters.ContentDigest)
            .Takes(new("application/octet-stream"))
            .Returns<PartAcceptedBody>(200, "The part is stored durably.")
            .WithExample($$"""{{{PartExample}},"uploaded":true,"uploaded_at":"2025-01-17T10:05:00Z"}""")
            .WithHeaders(Headers.ETag)
            .Fails(Problems.InvalidField, Problems.MalformedHeader, Problems.DigestMismatch, Problems.NotMedia, Problems.StateConflict);
        sessions
            .MapPost("/{uploadId}/complete", CompleteAsync)
            .Describe("completeUpload", "Complete an upload; a repeated request gets the same answer")
            .Note("With an upload token, the answer has only the video's `id`, `filename`, `size` and `status`.")
            .Returns<VideoBody>(200, "The video, as in the answer to an upload.", VideoExamples.NewVideo)
            .Fails(Problems.UploadIncomplete, Problems.NothingReplaced);
        sessions
            .MapDelete("/{uploadId}", AbortAsync)
            .Describe("abortUpload", "Abort an upload")
            .Returns(204, "The upload and its parts are removed.")
            .Fails(Problems.StateConflict);
    }

    private static async Task<IResult> InitiateAsync(
        HttpContext context,
        InitiateRequest request,
        Uploader uploader,
        SessionOpening opening,
        CancellationToken ct
    )
    {
        if (request.TotalSize is not > 0)
        {
            return Problems.InvalidField.ToResult("total_size must be the file's size in bytes, at least 1.");
        }

        if (FileNames.Clean(request.Filename) is not { } fileName)
        {
            return Problems.InvalidField.ToResult("filename is required.");
        }

        if (!IdempotencyHeader.TryRead(context.Request, out var key))
        {
            return Problems.MalformedHeader.ToResult(IdempotencyHeader.Rule);
        }

        SentFields sent = new(context);
        sent.Add("title", request.Title);
        sent.Add("description", request.Description);
        sent.Add("visibility", request.Visibility);
        sent.AddTags(request.Tags ?? []);
        if (sent.Read(uploader.Token, out var fields) is { } refusal)
        {
            return Problems.InvalidField.ToResult(refusal);
        }

        var opened = await opening.OpenAsync(
            new(
                uploader.OwnerId,
                UploadKind.Parts,
                fileName,
                request.TotalSize.Value,
                fields,
                Metadata: fields == (uploader.Token?.Fields ?? UploadFields.None) ? null : HashOf(fields),
                // An upload token is its own key. Keys of its owner must not lead to the owner's uploads.
                IdempotencyKey: uploader.Token is null ? key : null,
                Token: uploader.Token
            ),
            ct
        );
        if (opened.Session is not { } session)
        {
            return opened.Refusal!;
        }

        context.Response.Headers.Location = $"/api/v1/uploads/{session.Id}";
        return PlainJson.Answer(SessionBody.Of(session), SessionJson.Default.SessionBody, statusCode: Status201Created);
    }

    private static async Task<IResult> ListAsync(Caller caller, UploadSessions sessions, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await sessions.ListOpenAsync(caller.UserId, page.Below, page.Asked, ct), session => session.Id);
        return PlainJson.Answer(
            new SessionsBody([.. shown.Select(session => SessionBody.Of(session))], next),
            SessionJson.Default.SessionsBody
        );
    }

    private static async Task<IResult> GetAsync(string uploadId, Uploader uploader, UploadSessions sessions, CancellationToken ct) =>
        await FindAsync(uploadId, uploader, sessions, ct) is { } session
            ? PlainJson.Answer(SessionBody.Of(session, await sessions.PartsAsync(session.Id, ct)), SessionJson.Default.SessionBody)
            : Problems.UnknownUpload.ToResult();

    private static async Task<IResult> PutPartAsync(
        HttpContext context,
        string uploadId,
        string partNumber,
        Uploader uploader,
        UploadSessions sessions,
        PartReceiver receiver,
        PartConcurrencyLimit limit,
        CancellationToken ct
    )
    {
        using var place = limit.TryEnter(uploader.Client);
        if (place is null)
        {
            return Refusals.Busy;
        }

        if (await FindAsync(uploadId, uploader, sessions, ct) is not { } session)
        {
            return Problems.UnknownUpload.ToResult();
        }

        if (!session.IsOpen)
        {
            return Conflict(session);
        }

        return
            int.TryParse(partNumber, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= 1
            && number <= session.TotalParts
            ? await receiver.ReceiveAsync(context, session, number, ct)
            : Problems.InvalidField.ToResult($"The part number must be between 1 and {session.TotalParts}.");
    }

    private static async Task<IResult> CompleteAsync(
        string uploadId,
        HttpRequest request,
        Uploader uploader,
        UploadSessions sessions,
        UploadCompletion completion,
        VideoStore videos,
        UploadInspection inspection,
        CancellationToken ct
    )
    {
        if (await FindAsync(uploadId, uploader, sessions, ct) is not { } session)
        {
            return Problems.UnknownUpload.ToResult();
        }

        if (await completion.CompleteAsync(session, ct) is { } refusal)
        {
            return refusal;
        }

        if (uploader.Token is not null)
        {
            return PlainJson.Answer(SentVideoBody.Of(session), UploadTokenJson.Default.SentVideoBody);
        }

        return await videos.FindAsync(session.TargetId, ct) is { } video
            ? PlainJson.Answer(await inspection.AnswerAsync(video, request, ct), VideoJson.Default.VideoBody)
            : Problems.UnknownUpload.ToResult();
    }

    private static async Task<IResult> AbortAsync(
        string uploadId,
        Uploader uploader,
        UploadSessions sessions,
        UploadRemoval removal,
        CancellationToken ct
    )
    {
        if (await FindAsync(uploadId, uploader, sessions, ct) is not { } session)
        {
            return Problems.UnknownUpload.ToResult();
        }

        if (session.IsOpen && await removal.AbortAsync(session.VideoId, session.UploadToken ?? 0))
        {
            return TypedResults.NoContent();
        }

        return await sessions.FindAsync(session.Id, ct) switch
        {
            null => Problems.UnknownUpload.ToResult(),
            { IsOpen: true } => Problems.Unavailable.ToResult(),
            { } now => Conflict(now),
        };
    }

    /// <returns>The session, or <see langword="null"/> if it is a tus upload or the caller has no access.</returns>
    private static async Task<UploadSession?> FindAsync(
        string uploadId,
        Uploader uploader,
        UploadSessions sessions,
        CancellationToken ct
    ) =>
        Guid.TryParseExact(uploadId, "D", out var id)
        && await sessions.FindAsync(id, ct) is { Kind: UploadKind.Parts } session
        && uploader.MayUse(session)
            ? session
            : null;

    /// <summary>Tells a repeated request from one with other fields.</summary>
    private static string HashOf(UploadFields fields) =>
        Convert.ToHexString(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(
                    string.Join('\0', [fields.Title, fields.Description, fields.Visibility?.Name(), .. fields.Tags ?? []])
                )
            )
        );

    private static ProblemResult Conflict(UploadSession session) =>
        new(
            Problems.StateConflict,
            state: VideoLifecycle.Table.NameOf(session.State),
            allowed: [.. VideoLifecycle.Table.AllowedIn(session.State).Select(trigger => trigger.ToString())]
        );
}
