using Upload.Api.Uploads;
using VideoPlatform.Management.Requests;

namespace Upload.Api.Imports;

/// <param name="Url">The http or https address of a media file. A user and password in it are sent as Basic authentication.</param>
/// <param name="Visibility">public, unlisted, internal or private.</param>
[StrictBody]
public sealed record ImportRequest(
    [property: Field(FieldSyntax.Trimmed)] string? Url,
    string? Title = null,
    string? Description = null,
    [property: Field(FieldSyntax.CommaList)] IReadOnlyList<string?>? Tags = null,
    [property: Field(FieldSyntax.Keyword)] string? Visibility = null
);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record ImportsBody(IReadOnlyList<ImportDetails> Imports, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ImportRequest))]
[JsonSerializable(typeof(ImportsBody))]
internal sealed partial class ImportJson : JsonSerializerContext;

/// <summary><c>/api/v1/imports</c>: videos that the platform fetches from a URL. Another account's import gets 404.</summary>
internal static class ImportRoutes
{
    /// <summary>Presigned addresses with temporary credentials have about 2,000.</summary>
    private const int MaxUrlChars = 8000;

    private const string ImportExample = $$"""
        {"id":"{{Example.Upload}}","status":"fetching","host":"media.example.com","filename":"talk.mp4",
         "total_size":1234567,"received_bytes":1000000,"created_at":"2025-01-17T09:55:00Z"}
        """;

    public static IServiceCollection AddImports(this IServiceCollection services)
    {
        services.AddValidatedOptions<ImportOptions>(ImportOptions.Section);
        services.AddSingleton<ImportStore>().AddSingleton<ImportCreation>().AddBodies(ImportJson.Default);
        services.AddSingleton<ImportLeases>().AddSingleton<ImportTransfer>().AddSingleton<ImportSignal>();
        services.AddSingleton(provider => new ImportConnector(provider.GetRequiredService<WebhookTargets>().ConnectAsync));
        services.AddHostedService<ImportDispatcher>();
        return services.AddPeriodicService<ImportStore>("import retention", TimeSpan.FromMinutes(10), (imports, ct) =>
            imports.ForgetEndedAsync(ct)
        );
    }

    public static void MapImports(this IEndpointRouteBuilder routes)
    {
        var imports = routes
            .Tagged("Imports", "Videos from a URL. docs/integrating/import-export.md describes them.")
            .MapGroup("/api/v1/imports")
            .RequireAuthorization();
        imports
            .MapPost("/", CreateAsync)
            .Describe("createImport", "Fetch a video from a URL")
            .Reads(Parameters.IdempotencyKey)
            .Takes<ImportRequest>("""{"url":"https://media.example.com/talk.mp4","title":"Lecture 1","visibility":"private"}""")
            .Returns<ImportDetails>(202, "The import. A repeated request gets its current state.", ImportExample)
            .WithHeaders(Headers.Location)
            .Fails(Problems.MalformedHeader, Problems.IdempotencyReused, Problems.QuotaExceeded, Problems.StorageQuotaExceeded);
        imports
            .MapGet("/", ListAsync)
            .Describe("listImports", "List the account's imports; ended ones are kept for a week")
            .Reads(Parameters.Paging)
            .Returns<ImportsBody>(200, "A page of imports.", $$"""{"imports":[{{ImportExample}}],{{Example.Next}}}""");
        imports
            .MapGet("/{importId}", GetAsync)
            .Describe("getImport", "An import and its progress")
            .Returns<ImportDetails>(200, "The import.", ImportExample);
        imports
            .MapDelete("/{importId}", CancelAsync)
            .Describe("cancelImport", "Cancel an import")
            .Returns(204, "It is cancelled. What has arrived is being removed.")
            .Fails(Problems.StateConflict);
    }

    private static async Task<IResult> CreateAsync(
        HttpContext context,
        ImportRequest request,
        Caller caller,
        WebhookTargets targets,
        ImportCreation creation,
        CancellationToken ct
    )
    {
        if (
            request.Url is not { Length: <= MaxUrlChars } text
            || !text.IsText()
            || !Uri.TryCreate(text, UriKind.Absolute, out var url)
            || ExactAddress.Parse(text) is null
        )
        {
            return Problems.InvalidField.ToResult($"url must be an http or https address of at most {MaxUrlChars} characters.");
        }

        if (CloudLinks.IsFolder(url))
        {
            return Problems.InvalidField.ToResult("url is a folder in Google Drive. Open the video there, and paste its link from Share.");
        }

        if (targets.Refuses(url.Host))
        {
            return Problems.InvalidField.ToResult(
                "url contains an address that is not public. The platform's operator can allow the host with webhooks:allowedHosts."
            );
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
        return sent.Read(null, out var fields) is { } refusal
            ? Problems.InvalidField.ToResult(refusal)
            : await creation.CreateAsync(caller.UserId, url, fields, key, ct);
    }

    private static async Task<IResult> ListAsync(Caller caller, ImportStore imports, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await imports.ListAsync(caller.UserId, page.Below, page.Asked, ct), import => import.Id);
        return PlainJson.Answer(new ImportsBody(shown, next), ImportJson.Default.ImportsBody);
    }

    private static async Task<IResult> GetAsync(string importId, Caller caller, ImportStore imports, CancellationToken ct) =>
        await FindAsync(importId, caller, imports, ct) is { } import
            ? PlainJson.Answer(import, ImportJson.Default.ImportDetails)
            : Problems.UnknownImport.ToResult();

    private static async Task<IResult> CancelAsync(string importId, Caller caller, ImportStore imports, CancellationToken ct)
    {
        if (await FindAsync(importId, caller, imports, ct) is not { } import)
        {
            return Problems.UnknownImport.ToResult();
        }

        var status = await imports.CancelAsync(import.Id, ct)
            ? ImportStore.Cancelled
            : (await imports.FindAsync(import.Id, null, ct))?.Status;
        return status == ImportStore.Cancelled
            ? TypedResults.NoContent()
            : new ProblemResult(Problems.StateConflict, "The transfer has already ended.", state: status, allowed: []);
    }

    private static async Task<ImportDetails?> FindAsync(string importId, Caller caller, ImportStore imports, CancellationToken ct) =>
        Guid.TryParseExact(importId, "D", out var id) ? await imports.FindAsync(id, caller.OnlyOwner, ct) : null;
}
