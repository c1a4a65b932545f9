using System.Text;
using Microsoft.Net.Http.Headers;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Marks a route that decodes its body itself.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReadsAnyCharsetAttribute : Attribute;

/// <summary>Refuses unknown charsets with 415. The framework's JSON reader would throw an exception that looks like a defect.</summary>
internal static class Charsets
{
    public static Task RefuseUnknownAsync(HttpContext context, RequestDelegate next) =>
        IsKnown(context.Request.ContentType) || context.GetEndpoint()?.Metadata.GetMetadata<ReadsAnyCharsetAttribute>() is not null
            ? next(context)
            : Problems.UnsupportedMediaType.ToResult("The charset in the Content-Type is not supported. Send UTF-8.").ExecuteAsync(context);

    private static bool IsKnown(string? contentType)
    {
        if (
            contentType is null
            || !contentType.Contains("charset", StringComparison.OrdinalIgnoreCase)
            || !MediaTypeHeaderValue.TryParse(contentType, out var type)
            || type.Charset is not { Length: > 0 } charset
        )
        {
            return true;
        }

        try
        {
            Encoding.GetEncoding(HeaderUtilities.RemoveQuotes(charset).ToString());
            return true;
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return false; // UTF-7 gives a NotSupportedException
        }
    }
}
