using System.Text.Json.Nodes;
using VideoPlatform.Management.Retention;

namespace VideoPlatform.Management.PersonalData;

/// <param name="Complete">False while the account's videos and streams are still being removed. That goes on by itself.</param>
/// <param name="Held">The account's videos whose files a hold has kept.</param>
/// <param name="Unchanged">What an erasure does not reach.</param>
public sealed record ErasureBody(bool Complete, IReadOnlyList<HoldBody> Held, string Unchanged);

/// <summary>A person's right to their data, and to its erasure.</summary>
internal static class PersonalDataRoutes
{
    private const string Unchanged = "Backups and the services' logs are not changed, nor is content that was left to the admins.";
    private const string Contents =
        "A list for each kind of data, without secrets or other people's data. Files are downloaded separately.";
    private const string Sample = """{"account":[{"email":"user@example.com","role":"user"}],"groups":[{"name":"7b","role":"member"}]}""";

    public static IServiceCollection AddPersonalData(this IServiceCollection services) =>
        services.AddSingleton<PersonalDataStore>().AddBodies(PersonalDataJson.Default);

    public static void MapPersonalData(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Personal data", "Export and erasure. docs/administering/personal-data.md describes them.");
        routes
            .MapGet("/api/v1/profile/data", (Caller caller, HttpResponse response, PersonalDataStore store) =>
                Export(caller.UserId, response, store)
            )
            .RequireAuthorization()
            .Describe("exportOwnData", "Download what is stored about you")
            .Returns<Dictionary<string, JsonObject[]>>(200, Contents, Sample);
        var admin = routes.MapGroup("/api/v1/users/{userId}").RequireAuthorization(AccountAuthentication.AdminOnly);
        admin
            .MapGet("/data", ExportAsync)
            .Describe("exportUserData", "Download what is stored about a person, which is logged")
            .Returns<Dictionary<string, JsonObject[]>>(200, Contents, Sample);
        admin
            .MapPost("/erase", EraseAsync)
            .Describe("eraseUser", "Remove what identifies a deleted account")
            .Note("The audit log keeps its entries, without names and addresses. Its action `user.delete` has the account's id.")
            .Returns<ErasureBody>(200, "What was kept.", $$"""{"complete":true,"held":[],"unchanged":"{{Unchanged}}"}""")
            .Fails(Problems.AccountOpen);
    }

    private static IResult Export(Guid userId, HttpResponse response, PersonalDataStore store)
    {
        response.Headers.CacheControl = "private, no-store";
        return Results.Stream(
            body => store.ExportAsync(userId, body, response.HttpContext.RequestAborted),
            "application/json",
            "personal-data.json"
        );
    }

    private static async Task<IResult> ExportAsync(
        string userId,
        HttpResponse response,
        UserStore users,
        PersonalDataStore store,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(userId, "D", out var id) || await users.FindAsync(id, ct) is null)
        {
            return Problems.UnknownUser.ToResult();
        }

        await store.NoteExportAsync(id, ct);
        return Export(id, response, store);
    }

    private static async Task<IResult> EraseAsync(string userId, PersonalDataStore store, HoldStore holds, CancellationToken ct) =>
        (Guid.TryParseExact(userId, "D", out var id) ? await store.EraseAsync(id, ct) : ErasureOutcome.UnknownUser) switch
        {
            ErasureOutcome.UnknownUser => Problems.UnknownUser.ToResult(),
            ErasureOutcome.StillOpen => Problems.AccountOpen.ToResult(),
            var outcome => PlainJson.Answer(
                new ErasureBody(outcome == ErasureOutcome.Erased, await holds.OfAccountAsync(id, ct), Unchanged),
                PersonalDataJson.Default.ErasureBody
            ),
        };
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ErasureBody))]
[JsonSerializable(typeof(Dictionary<string, JsonObject[]>))]
internal sealed partial class PersonalDataJson : JsonSerializerContext;
