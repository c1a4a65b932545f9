using System.Globalization;

namespace Storage.Metadata.Http;

/// <summary>
/// Reads the fields of a JSON object and collects all errors, so that a client gets them together. Accepts numbers written as text, for
/// compatibility.
/// </summary>
internal sealed class Fields(JsonElement body, params string[] loc)
{
    private static readonly JsonDocumentOptions _strict = new() { MaxDepth = 8 };
    private static readonly JsonElement _nothing = JsonElement.Parse("{}");

    private readonly List<ValidationIssue> _issues = [];
    private readonly IResult? _unreadable;

    private Fields(IResult unreadable)
        : this(_nothing, "body") => _unreadable = unreadable;

    /// <summary>Whether the request had a JSON object at all.</summary>
    public bool IsReadable => _unreadable is null;

    public bool AreValid => IsReadable && _issues.Count == 0;

    public IResult Refusal => _unreadable ?? new InvalidResult(_issues);

    /// <summary>Parses the request body as a JSON object. Without one, <see cref="Refusal"/> says what is wrong.</summary>
    public static async Task<Fields> OfBodyAsync(HttpContext context)
    {
        if (context.Request.HasOtherThanJson())
        {
            return new(new DetailResult(Status415UnsupportedMediaType, "Send the body as Content-Type: application/json."));
        }

        ValidationIssue issue;
        try
        {
            using var document = await JsonDocument.ParseAsync(context.Request.Body, _strict, context.RequestAborted);
            JsonStrings.RequireReadable(document.RootElement);
            if (document.RootElement.ValueKind == JsonValueKind.Object)
            {
                return new(document.RootElement.Clone(), "body");
            }

            issue = new(["body"], "Input should be a valid dictionary or object to extract fields from", "model_attributes_type");
        }
        catch (InvalidOperationException)
        {
            issue = new(["body"], "JSON decode error: unpaired surrogate", "json_invalid");
        }
        catch (JsonException exception)
        {
            var isEmpty = exception is { LineNumber: 0, BytePositionInLine: 0 } && context.Request.ContentLength is null or 0;
            issue = isEmpty ? ValidationIssue.Missing("body") : new(["body"], "JSON decode error", "json_invalid");
        }

        return new(new InvalidResult([issue]));
    }

    public void AddErrorsOf(Fields part) => _issues.AddRange(part._issues);

    public void Refuse(string name, string message, string type) => _issues.Add(new([.. loc, name], message, type));

    /// <param name="fallback">For a missing field or null. Without a fallback, the field is required.</param>
    public string Text(string name, int min, int max, string? fallback = null)
    {
        if (Find(name) is not { } value)
        {
            return fallback ?? Missing(name, "");
        }

        if (value.ValueKind != JsonValueKind.String)
        {
            Refuse(name, "Input should be a valid string", "string_type");
            return "";
        }

        var text = value.GetString()!;
        if (text.Length < min)
        {
            Refuse(name, $"String should have at least {min} character{(min == 1 ? "" : "s")}", "string_too_short");
        }
        else if (text.Length > max)
        {
            Refuse(name, $"String should have at most {max} characters", "string_too_long");
        }
        else if (text.Contains('\0'))
        {
            Refuse(name, "String should not contain NUL characters", "value_error"); // Postgres cannot store it
        }

        return text;
    }

    public long Integer(string name, long min, long max)
    {
        var number = Number(name, min, max, "integer", "int");
        if (Math.Truncate(number) == number)
        {
            return (long)number;
        }

        Refuse(name, "Input should be a valid integer, got a number with a fractional part", "int_from_float");
        return 0;
    }

    public double Double(string name, double min, double max) => Number(name, min, max, "number", "float");

    /// <summary>Reads a required array of 1 to <paramref name="max"/> elements.</summary>
    public IReadOnlyList<JsonElement> List(string name, int max)
    {
        if (Find(name) is not { } value)
        {
            return Missing<IReadOnlyList<JsonElement>>(name, []);
        }

        if (value.ValueKind != JsonValueKind.Array)
        {
            Refuse(name, "Input should be a valid list", "list_type");
            return [];
        }

        var length = value.GetArrayLength();
        if (length == 0)
        {
            Refuse(name, "List should have at least 1 item after validation, not 0", "too_short");
        }
        else if (length > max)
        {
            Refuse(name, $"List should have at most {max} items after validation, not {length}", "too_long");
            return [];
        }

        return [.. value.EnumerateArray()];
    }

    /// <summary>
    /// Whether an optional field has this text. Undocumented fields are not validated, so any other value counts as missing.
    /// </summary>
    public bool Is(string name, string text) => Find(name) is { ValueKind: JsonValueKind.String } value && value.ValueEquals(text);

    private double Number(string name, double min, double max, string noun, string type)
    {
        if (Find(name) is not { } value)
        {
            return Missing(name, min);
        }

        double number = 0;
        var isText = value.ValueKind == JsonValueKind.String;
        var isNumber = isText
            ? double.TryParse(value.GetString(), NumberStyles.Float, null, out number)
            : value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out number);
        if (!isNumber || !double.IsFinite(number))
        {
            Refuse(name, $"Input should be a valid {noun}", isText ? $"{type}_parsing" : $"{type}_type");
            return min;
        }

        if (number < min)
        {
            Refuse(name, $"Input should be greater than or equal to {min}", "greater_than_equal");
        }
        else if (number > max)
        {
            Refuse(name, $"Input should be less than or equal to {max}", "less_than_equal");
        }

        return number;
    }

    private T Missing<T>(string name, T instead)
    {
        _issues.Add(ValidationIssue.Missing([.. loc, name]));
        return instead;
    }

    private JsonElement? Find(string name) =>
        body.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;
}
