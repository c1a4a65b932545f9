using Lifecycle.Contracts;
using Lifecycle.Contracts.Captions;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>Uploads and deletes a video's audio descriptions.</summary>
internal static class AudioDescriptionActions
{
    public static void MapAudioDescriptionActions(this RouteGroupBuilder own)
    {
        var descriptions = own.MapGroup("/videos/{id:guid}/audio-descriptions");
        descriptions.MapPost("/", PutAsync);
        descriptions.MapPost(
            "/delete",
            async (HttpContext context, PlatformApi api, Guid id, [FromForm] string language, [FromForm] bool pending) =>
            {
                await api.Client.DeleteAudioDescriptionAsync(id, TagOf(language), pending, context.RequestAborted);
                return context.Done("Deleted.");
            }
        );
    }

    /// <summary>The API explains the refusal of what is no language.</summary>
    private static string TagOf(string? language) => LanguageTags.Normalize(language?.Trim()) ?? "-";

    /// <summary>Passes the body on while it arrives, which takes longer than other calls may.</summary>
    private static async Task<IResult> PutAsync(
        HttpContext context,
        IHttpClientFactory clients,
        IHttpContextAccessor accessor,
        Guid id,
        string? language,
        string? filename
    )
    {
        // Raised only now, because the check of the antiforgery token buffers a form.
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = Limits.AudioDescriptionBytes;
        }

        using var http = clients.CreateClient(nameof(PlatformApi));
        http.Timeout = TimeSpan.FromHours(2);
        using StreamContent file = new(context.Request.Body) { Headers = { ContentLength = context.Request.ContentLength } };
        var path = $"/api/v1/videos/{id}/audio-descriptions/{TagOf(language)}?filename={Uri.EscapeDataString($"{filename}")}";
        using var stored = await new PlatformApi(http, accessor).Client.SendAsync(
            new(HttpMethod.Put, path, file) { Timeout = http.Timeout, Prepare = message => message.Headers.ExpectContinue = true },
            context.RequestAborted
        );
        return context.Done("The audio description is being processed.");
    }
}
