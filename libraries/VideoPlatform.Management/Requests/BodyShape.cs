using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json.Nodes;
using Lifecycle.Contracts.Webhooks;

namespace VideoPlatform.Management.Requests;

/// <summary>The fields of a JSON object in a request.</summary>
internal sealed class BodyShape
{
    private static readonly ConcurrentDictionary<Type, BodyShape> _known = [];
    private static readonly FieldAttribute _exact = new(FieldSyntax.Exact);
    private static readonly BodyShape _events = new(
        WebhookEvents.Keys.Select(key => new BodyField(key, typeof(bool), _exact)),
        isStrict: true
    );

    private readonly OrderedDictionary<string, BodyField> _fields = [];

    private BodyShape(IEnumerable<BodyField> fields, bool isStrict)
    {
        IsStrict = isStrict;
        foreach (var field in fields)
        {
            foreach (var name in field.Rule.Aliases.Prepend(field.Name))
            {
                _fields.TryAdd(FieldNames.KeyOf(name), field);
            }
        }
    }

    public bool IsStrict { get; }

    public static BodyShape Of(Type body) =>
        _known.GetOrAdd(body, static type => new(type.GetProperties().Select(FieldOf), type.IsDefined(typeof(StrictBodyAttribute))));

    public BodyField? Find(string name) => _fields.GetValueOrDefault(FieldNames.KeyOf(name));

    /// <summary>Rewrites an object with the documented names and values.</summary>
    /// <param name="path">Precedes the names of a nested object in messages.</param>
    /// <returns>Why the object is refused, or <see langword="null"/>.</returns>
    public string? Read(JsonElement sent, HttpResponse response, out JsonObject read, string path = "")
    {
        read = [];
        foreach (var spellings in sent.EnumerateObject().GroupBy(member => Find(member.Name)))
        {
            var field = spellings.Key;
            if (field is null && IsStrict)
            {
                var known = string.Join(", ", _fields.Values.Select(each => each.Name).Distinct());
                return $"{path}{FieldNames.Escape(spellings.First().Name)} is not a field of this request. Send only: {known}.";
            }

            if (field is null)
            {
                Report(spellings);
                continue;
            }

            // Generated clients send null for the spelling that they do not use.
            var chosen = spellings.OrderBy(member => (!IsNull(member), member.Name == field.Name)).Last();
            var text = chosen.Value.GetRawText();
            var others = spellings.Where(member => (IsStrict || !IsNull(member)) && member.Value.GetRawText() != text).ToList();
            if (others.Count > 0 && (IsStrict || field.Rule.LimitsAccess))
            {
                return $"{path}{field.Name} was sent twice with different values, as {FieldNames.Escape(others[0].Name)} "
                    + $"and {FieldNames.Escape(chosen.Name)}. Send it once.";
            }

            Report(others);
            if (field.Read(chosen.Value, out var value) is { } expected)
            {
                return $"{path}{field.Name} must be {expected}.";
            }

            if (field.Rule.Syntax == FieldSyntax.Events && value is not null)
            {
                if (_events.Read(chosen.Value, response, out var events, $"{path}{field.Name}.") is { } refusal)
                {
                    return refusal;
                }

                value = events;
            }

            read[field.Name] = value;
        }

        return null;

        void Report(IEnumerable<JsonProperty> ignored)
        {
            foreach (var member in ignored)
            {
                response.ReportIgnored(path + member.Name);
            }
        }
    }

    private static bool IsNull(JsonProperty member) => member.Value.ValueKind == JsonValueKind.Null;

    private static BodyField FieldOf(PropertyInfo property) =>
        new(
            property.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name),
            property.PropertyType,
            property.GetCustomAttribute<FieldAttribute>() ?? _exact
        );
}
