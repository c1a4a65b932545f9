using Lifecycle.Contracts;
using Lifecycle.Contracts.Captions;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>What the captions tab, its editor and the upload page do.</summary>
internal static class CaptionActions
{
    /// <summary>Above the API's limit, so that the API explains a refusal.</summary>
    private const int MaxFormBytes = 16 << 20;

    private const int MaxNames = 5000;

    public static void MapCaptionActions(this RouteGroupBuilder own)
    {
        own.MapPost("/caption-names", Pair);
        var captions = own.MapGroup("/videos/{id:guid}/captions");
        captions.MapPost("/", PutAsync).WithMetadata(new RequestSizeLimitAttribute(MaxFormBytes));
        captions.MapGet("/{language}", GetAsync);
        captions.MapPost("/delete", async (HttpContext context, PlatformApi api, Guid id, [FromForm] string language) =>
        {
            using var deleted = await api.SendAsync(HttpMethod.Delete, PathOf(id, language), null);
            return context.Done("Deleted.");
        });
        captions.MapPost("/approve", async (HttpContext context, PlatformApi api, Guid id, [FromForm] string language) =>
        {
            using var approved = await api.SendAsync(HttpMethod.Post, $"{PathOf(id, language)}/approve", null);
            return context.Done("Saved.");
        });
        captions.MapPost("/transcribe", async (HttpContext context, PlatformApi api, Guid id, IFormCollection form) =>
        {
            using var started = await api.SendAsync(HttpMethod.Post, $"{PathOf(id, LanguageOf(form))}/transcribe", null);
            return context.Done("The captions are being made.");
        });
    }

    /// <summary>Lets the pages read file names by the rules of the command line. Slashes separate the names, as none has one.</summary>
    private static IResult Pair(IFormCollection form)
    {
        CaptionPairing pairing = new(NamesOf("videos"));
        return Results.Json(new { pairs = NamesOf("captions").Select(PairOf).ToList() });

        CaptionPair PairOf(string name) => form.ContainsKey("videos") ? pairing.Find(name) : new([], CaptionSuffix.LanguageOf(name));
        IEnumerable<string> NamesOf(string field) =>
            $"{form[field]}".Split('/').Take(MaxNames).Select(name => name.Length <= Limits.FileNameChars ? name : "");
    }

    /// <summary>Reads the two fields of <c>LanguageChoice</c>.</summary>
    private static string LanguageOf(IFormCollection form) => $"{form[form["language"] == "other" ? "other_language" : "language"]}".Trim();

    /// <summary>An empty segment, or one of dots, would lead to another route.</summary>
    private static string PathOf(Guid id, string language) =>
        $"/api/v1/videos/{id}/captions/{Uri.EscapeDataString(language.Trim().Replace('.', '-').PadRight(1, '-'))}";

    private static async Task<IResult> GetAsync(HttpContext context, PlatformApi api, Guid id, string language, bool? untrimmed)
    {
        using var track = await api.SendAsync(HttpMethod.Get, PathOf(id, language) + (untrimmed == true ? "?untrimmed=true" : ""), null);
        context.Response.Headers.ETag = track.Headers.ETag?.Tag;
        return Results.Bytes(await track.Content.ReadAsByteArrayAsync(context.RequestAborted), "text/vtt; charset=utf-8");
    }

    private static async Task<IResult> PutAsync(HttpContext context, PlatformApi api, Guid id, IFormCollection form)
    {
        using StreamContent file = new(form.Files is [var first, ..] ? first.OpenReadStream() : Stream.Null);
        var language = form["kind"] == "descriptions" ? DescriptionTags.Of(LanguageOf(form)) : LanguageOf(form);
        var path = $"{PathOf(id, language)}?label={Uri.EscapeDataString($"{form["label"]}")}";
        var screens = form.ContainsKey("screen");
        using var saved = await api.SendAsync(HttpMethod.Put, screens ? $"{path}&screen=true" : path, file, ifMatch: form["etag"]);
        if (screens)
        {
            var list = await api.Client.GetCaptionListAsync(id, context.RequestAborted);
            return Results.Json(
                new { isWithheld = list.Withheld.Any(track => track.Language == LanguageTags.Normalize(form["language"])) }
            );
        }

        return form.ContainsKey("etag") ? Results.Json(new { etag = saved.Headers.ETag?.Tag }) : context.Done("Saved.");
    }
}
