using VideoPlatform.Management.Requests;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Languages;

/// <param name="Language">A tag such as `de`. Without one, pages and mails follow the browser.</param>
[StrictBody]
public sealed record LanguageBody([property: Field(FieldSyntax.Trimmed)] string? Language);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(LanguageBody))]
internal sealed partial class LanguageJson : JsonSerializerContext;

/// <summary>The language of an account's pages and mails.</summary>
internal static class LanguageRoutes
{
    private const string Sample = """{"language":"de"}""";

    public static IServiceCollection AddLanguages(this IServiceCollection services) =>
        services.AddSingleton<LanguageStore>().AddBodies(LanguageJson.Default);

    public static void MapLanguages(this IEndpointRouteBuilder routes)
    {
        var own = routes
            .Tagged("Languages", "The language of an account's pages and mails. The API always responds in English.")
            .MapGroup("/api/v1/profile/language")
            .RequireAuthorization()
            .AllowViewers();
        own.MapGet("/", GetAsync).Describe("getLanguage", "The account's language").Returns<LanguageBody>(200, "The choice.", Sample);
        own.MapPut("/", SetAsync)
            .Describe("setLanguage", "Set or remove the account's language")
            .Takes<LanguageBody>(Sample)
            .Returns<LanguageBody>(200, "The choice.", Sample);
    }

    private static async Task<IResult> GetAsync(Caller caller, LanguageStore languages, CancellationToken ct) =>
        PlainJson.Answer(new LanguageBody(await languages.FindAsync(caller.UserId, ct)), LanguageJson.Default.LanguageBody);

    private static async Task<IResult> SetAsync(LanguageBody body, Caller caller, LanguageStore languages, CancellationToken ct)
    {
        var tag = SiteLanguages.Find(body.Language)?.Tag;
        if (tag is null && !string.IsNullOrEmpty(body.Language))
        {
            var offered = string.Join(", ", SiteLanguages.Offered.Select(language => language.Tag));
            return Problems.InvalidField.ToResult($"language must be null or one of: {offered}.");
        }

        await languages.SetAsync(caller.UserId, tag, ct);
        return PlainJson.Answer(new LanguageBody(tag), LanguageJson.Default.LanguageBody);
    }
}
