using System.Net;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Edits;

/// <summary>
/// Finds what a visitor has changed in a form. Each field has three values: the one that the visitor started from, the one that was sent,
/// and the one that is stored now.
/// </summary>
internal static class FormChanges
{
    /// <returns>The fields to save, with their new values.</returns>
    /// <exception cref="EditConflictException">One of them was also changed elsewhere, to another value.</exception>
    public static IReadOnlyList<EditedField> Of(IFormCollection form, IEnumerable<EditedField> stored)
    {
        List<EditedField> changes = [];
        List<EditConflict> conflicts = [];
        foreach (var field in stored.Where(each => each.IsCheckbox || form.ContainsKey(each.Name)))
        {
            var sent = $"{form[field.Name]}".Replace("\r\n", "\n", StringComparison.Ordinal);
            if (!form.TryGetValue(field.WasName, out var was))
            {
                // A page of 1.0.0 does not say what the visitor chose. Its fields are saved, unless one could widen the audience.
                if (field.Closed is not null && sent != field.Closed && !AreSame(sent, field.Value))
                {
                    throw new VideoPlatformException(HttpStatusCode.Conflict, Text("The page is too old. Reload it and try again."));
                }

                changes.Add(field with { Value = sent });
            }
            else if (!AreSame(sent, was) && !AreSame(sent, field.Value))
            {
                changes.Add(field with { Value = sent });
                if (!AreSame(was, field.Value))
                {
                    conflicts.Add(EditConflict.Of(field, sent));
                }
            }
        }

        return conflicts.Count == 0 ? changes : throw new EditConflictException(conflicts);
    }

    /// <summary>Browsers change the line breaks of an untouched field, and drop white space at its ends.</summary>
    private static bool AreSame(string? one, string? other) =>
        $"{one}".ReplaceLineEndings("\n").Trim() == $"{other}".ReplaceLineEndings("\n").Trim();
}
