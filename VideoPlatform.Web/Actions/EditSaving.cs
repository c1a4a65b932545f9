using System.Text.Json.Nodes;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Edits;

namespace VideoPlatform.Web.Actions;

/// <summary>The action of a form with <see cref="EditedFields"/>.</summary>
internal static class EditSaving
{
    /// <summary>Reads a resource, and patches the fields that the visitor has changed.</summary>
    public static async Task<IResult> SaveAsync<T>(
        this HttpContext context,
        PlatformApi api,
        string path,
        Func<T, EditedField[]> fieldsOf
    ) => await context.SaveAsync(api, HttpMethod.Patch, path, fieldsOf(await api.GetAsync<T>(path)));

    /// <summary>Sends the API the fields that the visitor has changed, if there are any.</summary>
    /// <param name="to">The page to open next.</param>
    public static async Task<IResult> SaveAsync(
        this HttpContext context,
        PlatformApi api,
        HttpMethod method,
        string path,
        EditedField[] stored,
        string? to = null
    )
    {
        if (FormChanges.Of(await context.Request.ReadFormAsync(context.RequestAborted), stored) is [_, ..] changes)
        {
            JsonObject body = [.. changes.Select(field => KeyValuePair.Create(field.Key, field.ToJson($"{field.Value}")))];
            using var saved = await api.SendAsync(method, path, body);
        }

        return context.Done("Saved.", to);
    }
}
