using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace VideoPlatform.Management.Requests;

/// <summary>A field of a JSON body. Checks the type of its value; the route checks the bounds.</summary>
internal sealed partial record BodyField(string Name, Type Type, FieldAttribute Rule)
{
    /// <param name="value">As the API's documentation writes it. The keys of an object stay as they are.</param>
    /// <returns>What the field takes if it was sent something else, or <see langword="null"/>.</returns>
    public string? Read(JsonElement sent, out JsonNode? value)
    {
        var kind = sent.ValueKind;
        var type = Nullable.GetUnderlyingType(Type) ?? Type;
        var text = kind == JsonValueKind.String ? sent.GetString() : null;
        value = kind switch
        {
            JsonValueKind.Object => JsonObject.Create(sent),
            JsonValueKind.Array => JsonArray.Create(sent),
            _ => JsonValue.Create(sent),
        };
        if (kind == JsonValueKind.Null && (!Type.IsValueType || type != Type))
        {
            return null;
        }

        if (type == typeof(string))
        {
            value = Rule.Syntax switch
            {
                FieldSyntax.Trimmed => text?.Trim(),
                FieldSyntax.Keyword => text?.Trim().ToLowerInvariant(),
                _ => text,
            };
            return text is null ? "a string" : null;
        }

        if (type == typeof(int) || type == typeof(long))
        {
            var max = type == typeof(int) ? int.MaxValue : long.MaxValue;
            value =
                NumberOf(text ?? sent.GetRawText()) is { } number && decimal.IsInteger(number) && Math.Abs(number) <= max
                    ? JsonValue.Create((long)number)
                    : null;
            return value is not null ? null
                : Rule.Syntax == FieldSyntax.BitRate ? "a number of bit/s, or a string such as 800k or 2.5M"
                : $"a whole number that fits in {(type == typeof(int) ? 32 : 64)} bits";
        }

        if (type == typeof(double))
        {
            value = NumberOf(text ?? sent.GetRawText());
            return value is null ? "a number, such as 12.5" : null;
        }

        if (type == typeof(IReadOnlyList<string>))
        {
            if (text is not null && Rule.Syntax == FieldSyntax.CommaList)
            {
                value = new JsonArray([.. text.Split(',', StringSplitOptions.TrimEntries).Select(item => (JsonNode)item)]);
            }

            return value is JsonArray items && items.All(item => item?.GetValueKind() is null or JsonValueKind.String)
                ? null
                : "a list of strings";
        }

        if (type == typeof(IReadOnlyList<CutRequest>))
        {
            return value is JsonArray cuts && cuts.All(cut => cut is null or JsonObject) ? null : "a list of objects with start and end";
        }

        return type == typeof(bool) && kind is not (JsonValueKind.True or JsonValueKind.False) ? "true or false"
            : (type == typeof(JsonObject) || Rule.Syntax == FieldSyntax.Events) && kind != JsonValueKind.Object ? "a JSON object"
            : null;
    }

    private decimal? NumberOf(string text)
    {
        var factor = 1;
        if (Rule.Syntax == FieldSyntax.BitRate && BitRate().Match(text.Trim()) is { Success: true } rate)
        {
            (text, factor) = (rate.Groups["number"].Value, rate.Groups["unit"].Value is "k" or "K" ? 1000 : 1_000_000);
        }

        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number * factor : null;
    }

    /// <summary>A capital B would mean bytes.</summary>
    [GeneratedRegex(@"^(?<number>[0-9]{1,9}(\.[0-9]{1,6})?) ?(?<unit>[kKmM])(bps|(b|bit)(/s)?)?\z", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BitRate();
}
