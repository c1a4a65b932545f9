namespace VideoPlatform.Web.Edits;

/// <summary>A field that the visitor and another person or tab have changed in different ways.</summary>
/// <param name="Label">In the visitor's language.</param>
public sealed record EditConflict(string Name, string WasName, string Label, ConflictSide Mine, ConflictSide Theirs)
{
    public static EditConflict Of(EditedField stored, string sent) =>
        new(
            stored.Name,
            stored.WasName,
            PageLanguage.Current.Translate(stored.Label),
            new(sent, stored.Show(sent)),
            new($"{stored.Value}", stored.Show($"{stored.Value}"))
        );
}

/// <param name="Value">What the form sends for it.</param>
/// <param name="Text">What the visitor reads.</param>
public sealed record ConflictSide(string Value, string Text);

/// <summary>Nothing is saved until the visitor has chosen between the values.</summary>
public sealed class EditConflictException(IReadOnlyList<EditConflict> conflicts) : Exception("A field was also changed elsewhere.")
{
    public IReadOnlyList<EditConflict> Conflicts { get; } = conflicts;
}
