using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace VideoPlatform.Management.Requests;

/// <summary>
/// Rewrites a request's query and JSON body in the documented spelling before its route reads them (ADR 42). The route's
/// <see cref="OperationDoc"/> says which names it knows. Others are refused in a strict body, and otherwise named in a response header.
/// </summary>
public static class RequestFields
{
    /// <summary>Routes for large transfers lift the limit of bodies. Theirs are never read into memory.</summary>
    private const int MaxUnusedBytes = 1 << 20;

    private static readonly UTF8Encoding _utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Must run after authorization and rate limits.</summary>
    public static IApplicationBuilder UseRequestFields(this IApplicationBuilder app) => app.Use(ApplyAsync);

    internal static async Task ApplyAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        ProblemResult? refusal = null;
        if (context.GetEndpoint()?.Metadata.GetMetadata<OperationDoc>() is { } operation)
        {
            var shape = operation.Request is { MediaType: BodyDoc.Json, Type: { } type } ? BodyShape.Of(type) : null;
            refusal = request.QueryString.HasValue ? ReadQuery(request, operation, shape) : null;
            if (
                refusal is null
                && request.HasJsonContentType()
                && request.Path.StartsWithSegments("/api/v1", StringComparison.OrdinalIgnoreCase)
            )
            {
                if (shape is not null)
                {
                    refusal = await ReadBodyAsync(request, shape);
                }
                else if (
                    operation.Request is null
                    && context.Features.Get<IHttpMaxRequestBodySizeFeature>()?.MaxRequestBodySize <= MaxUnusedBytes
                )
                {
                    await ReadBodyAsync(request, BodyShape.Of(typeof(object))); // the route reads no body, so this only names the fields
                }
            }
        }

        await (refusal?.ExecuteAsync(context) ?? next(context));
    }

    private static ProblemResult? ReadQuery(HttpRequest request, OperationDoc operation, BodyShape? body)
    {
        Dictionary<string, StringValues> read = new(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, values) in request.Query)
        {
            var key = FieldNames.KeyOf(name);
            var known = operation.Parameters.FirstOrDefault(each => each.In == "query" && FieldNames.KeyOf(each.Name) == key);
            if (key == "token") // a credential, not an argument
            {
                read[name] = values;
            }
            else if (known is null)
            {
                if (body is { IsStrict: true } && body.Find(name) is { } field)
                {
                    return Problems.InvalidField.ToResult($"Send {field.Name} in the JSON body, not in the query.");
                }

                request.HttpContext.Response.ReportIgnored(name);
            }
            else
            {
                string?[] all = [.. read.GetValueOrDefault(known.Name).Union(values.Select(value => Spell(known, value)))];
                if (known.Name == "q") // more words of a search do not contradict each other
                {
                    all = [string.Join(' ', all)];
                }

                if (all.Length > 1 && known.Type != typeof(string[]))
                {
                    return Problems.InvalidField.ToResult($"{known.Name} was sent twice with different values. Send it once.");
                }

                if (
                    known.Type == typeof(int)
                    && all is [{ Length: > 0 } number]
                    && !int.TryParse(number, CultureInfo.InvariantCulture, out _)
                )
                {
                    return Problems.InvalidField.ToResult($"{known.Name} must be a whole number. {known.Description}");
                }

                read[known.Name] = known.Type == typeof(int) && all is [""] ? StringValues.Empty : new(all);
            }
        }

        request.Query = new QueryCollection(read);
        return null;
    }

    /// <summary>A hyphen counts in a value: it reverses a sort order.</summary>
    private static string? Spell(ParameterDoc parameter, string? value) =>
        parameter.Values?.FirstOrDefault(known =>
            known.Replace("_", "").Equals(value?.Trim().Replace("_", ""), StringComparison.OrdinalIgnoreCase)
        )
        ?? value;

    private static async Task<ProblemResult?> ReadBodyAsync(HttpRequest request, BodyShape shape)
    {
        var charset = HeaderUtilities.RemoveQuotes(request.GetTypedHeaders().ContentType!.Charset);
        var encoding = charset.Length > 0 && Encoding.GetEncoding(charset.ToString()) is not UTF8Encoding and var other ? other : _utf8;
        JsonElement sent;
        try
        {
            using StreamReader reader = new(request.Body, encoding, leaveOpen: true);
            var text = await reader.ReadToEndAsync(request.HttpContext.RequestAborted);
            sent = JsonElement.Parse(text.Length > 0 ? text : "null");
            JsonStrings.RequireReadable(sent);
        }
        catch (JsonException exception)
        {
            return Problems.MalformedBody.ToResult(
                $"The body is not valid JSON at line {exception.LineNumber + 1}, byte {exception.BytePositionInLine + 1}."
            );
        }
        catch (Exception exception) when (exception is DecoderFallbackException or InvalidOperationException)
        {
            return Problems.MalformedBody.ToResult("The body is not valid UTF-8, or a string contains half of a surrogate pair.");
        }

        var json = "null"; // the route decides whether it needs a body
        if (sent.ValueKind == JsonValueKind.Object)
        {
            if (shape.Read(sent, request.HttpContext.Response, out var read) is { } refusal)
            {
                return Problems.InvalidField.ToResult(refusal);
            }

            json = read.ToJsonString();
        }
        else if (sent.ValueKind != JsonValueKind.Null)
        {
            return Problems.InvalidField.ToResult("The body must be a JSON object.");
        }

        request.Body = new MemoryStream(Encoding.UTF8.GetBytes(json));
        (request.ContentLength, request.ContentType) = (request.Body.Length, BodyDoc.Json);
        return null;
    }
}
