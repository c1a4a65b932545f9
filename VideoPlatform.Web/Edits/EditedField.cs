using System.Text.Json.Nodes;

namespace VideoPlatform.Web.Edits;

/// <summary>A field of a form that shows something stored.</summary>
/// <param name="Name">Its name in the form.</param>
/// <param name="Label">One of the pages' texts.</param>
/// <param name="Value">What is stored, as the form sends it if the visitor leaves the field alone.</param>
public sealed record EditedField(string Name, string Label, string? Value)
{
    /// <summary>What a ticked checkbox sends.</summary>
    public const string Ticked = "on";

    /// <summary>Its name in the API's request.</summary>
    public string Key { get; init; } = Name;

    public Func<string, JsonNode?> ToJson { get; init; } = text => text;

    /// <summary>Puts a value into the visitor's words.</summary>
    public Func<string, string> Show { get; init; } = text => text;

    /// <summary>A browser does not send a checkbox without a tick.</summary>
    public bool IsCheckbox { get; init; }

    /// <summary>If the field decides about an audience: the value that opens nothing.</summary>
    public string? Closed { get; init; }

    /// <summary>The hidden field with the value that the visitor started from.</summary>
    public string WasName => $"was.{Name}";
}
