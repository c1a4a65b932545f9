namespace VideoPlatform.Management.Requests;

/// <summary>The ways in which people write a field's value, beyond its JSON type.</summary>
public enum FieldSyntax
{
    Exact,

    /// <summary>Spaces around it mean nothing.</summary>
    Trimmed,

    /// <summary>One of a few words. Letter case and spaces around it mean nothing.</summary>
    Keyword,

    /// <summary>A list, or one string with commas.</summary>
    CommaList,

    /// <summary>A number, or a string such as 2M or 800 kbps.</summary>
    BitRate,

    /// <summary>An object with a boolean for each webhook event.</summary>
    Events,
}

/// <param name="aliases">Other names that mean this field.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FieldAttribute(FieldSyntax syntax, params string[] aliases) : Attribute
{
    public FieldSyntax Syntax => syntax;

    public string[] Aliases => aliases;

    /// <summary>Whether two different values are refused even in a body that is not strict.</summary>
    public bool LimitsAccess { get; set; }
}

/// <summary>Marks a body in which an ignored field could grant more access than was asked for. Unknown fields are refused.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class StrictBodyAttribute : Attribute;
