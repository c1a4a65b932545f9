using Npgsql;
using Upload.Api.Uploads.Tokens;
using VideoPlatform.Management.Limiting;

namespace Upload.Api.Uploads.Forms;

/// <summary>The answer to an accepted upload.</summary>
public sealed record UploadAccepted([property: JsonPropertyName("videoId")] Guid VideoId);

/// <summary>One file in a form, as three APIs define it; see <see cref="FormApi"/>.</summary>
public static class FormRoutes
{
    public static IServiceCollection AddFormUploads(this IServiceCollection services) =>
        services.AddAccess().AddSingleton<SourceUpload>().AddSingleton<FormUpload>();

    public static void MapFormUploads(this IEndpointRouteBuilder routes)
    {
        var open = routes
            .MapGroup("")
            .TakesLargeBodies()
            .DisableAntiforgery()
            .WithMetadata(RouteAccess.AccountUnless(nameof(AccessOptions.OpenUpload)));
        open.MapPost("/upload", UploadAsync)
            .WithMetadata(
                new TakesUploadTokens(InAddress: true),
                new RouteAccess("an account, or its upload token; everyone if `Access:OpenUpload` is set")
            );
        open.MapPost("/upload/{videoId}", UploadWithIdAsync);
        routes
            .MapPost("/api/v1/videos/upload", (HttpContext context, Uploader uploader, FormUpload form, CancellationToken ct) =>
                form.ReceiveAsync(context, uploader, [FormApi.Transcoding], Guid.CreateVersion7(), ct)
            )
            .RequireAuthorization()
            .IsDataPlane()
            .DisableAntiforgery();
    }

    /// <summary>An upload token does not reach the chunk store. An invalid one is refused, even where everyone can upload.</summary>
    private static async Task<IResult> UploadAsync(
        HttpContext context,
        Uploader? uploader,
        FormUpload form,
        IOptions<AccessOptions> access,
        CancellationToken ct
    ) =>
        uploader is null
        && (context.Request.Query.ContainsKey(UploadTokenAccess.Parameter) || access.Value.RefusesUpload(context.Request, null))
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
        IOptions<AccessOptions> access,
        CancellationToken ct
    )
    {
        if (access.Value.RefusesUpload(context.Request, uploader?.Caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (!Guid.TryParseExact(videoId, "D", out var id) || id == Guid.Empty)
        {
            return FormApi.VStack.Refuse(Problems.UnknownVideo);
        }

        try
        {
            return await uploads.IsTakenAsync(id, ct)
                ? FormApi.VStack.Refuse(Problems.VideoTaken)
                : await form.ReceiveAsync(context, uploader, [FormApi.VStack], id, ct);
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UniqueViolation)
        {
            return FormApi.VStack.Refuse(Problems.VideoTaken); // by a concurrent request
        }
    }
}
