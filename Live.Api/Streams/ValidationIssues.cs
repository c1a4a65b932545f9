using System.Text;
using Live.Api.Orchestration;

namespace Live.Api.Streams;

/// <summary>Collects what is wrong with a request, in order of discovery and in the specification's words.</summary>
internal sealed class ValidationIssues
{
    /// <summary>Further issues are dropped.</summary>
    private const int Max = 50;

    private readonly List<string> _all = [];

    public int Count => _all.Count;

    public void Add(string issue)
    {
        if (_all.Count < Max)
        {
            _all.Add(issue);
        }
    }

    public MessageResult? Refusal => Count > 0 ? new(Status400BadRequest, "Validation failed.", _all) : null;

    /// <summary>Adds an issue if a field is absent, null or empty, as the specification's handler does.</summary>
    /// <param name="path">Ends with the field's name.</param>
    public bool Requires(JsonElement parent, string path, out JsonElement value)
    {
        if (parent.TryGetProperty(path.AsSpan(path.LastIndexOf('.') + 1), out value) && !IsEmpty(value))
        {
            return true;
        }

        Add($"{path} is required.");
        return false;
    }

    /// <summary>Reads a string of limited length without control characters.</summary>
    public bool ReadsText(JsonElement value, string path, int longest, out string text)
    {
        text = value.ValueKind == JsonValueKind.String ? value.GetString()! : "";
        var issue =
            value.ValueKind != JsonValueKind.String ? "must be a string."
            : text.EnumerateRunes().Count() > longest ? $"must have at most {longest} characters."
            : text.EnumerateRunes().Any(Rune.IsControl) ? "must not contain control characters."
            : null;
        if (issue is not null)
        {
            Add($"{path} {issue}");
        }

        return issue is null;
    }

    /// <summary>Implements the schema's <c>additionalProperties: false</c>.</summary>
    /// <param name="path">The prefix of the names in issues; empty at the root.</param>
    public void RefuseOthers(JsonElement parent, string path, params ReadOnlySpan<string> known)
    {
        foreach (var member in parent.EnumerateObject())
        {
            if (!known.Contains(member.Name))
            {
                Add($"{path}{Shortened(member.Name)} is not expected.");
            }
        }
    }

    /// <summary>Shortens a name that the client chose, so that an issue can repeat it.</summary>
    public static string Shortened(string name) =>
        name.Length <= StreamMetadata.MaxKey
            ? name
            : $"{string.Concat(name.EnumerateRunes().Take(StreamMetadata.MaxKey).Select(rune => rune.ToString()))}...";

    private static bool IsEmpty(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Null or JsonValueKind.Undefined => true,
            JsonValueKind.String => value.ValueEquals(""),
            JsonValueKind.Array => value.GetArrayLength() == 0,
            _ => false,
        };
}
