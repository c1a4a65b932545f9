namespace Lifecycle.Store.Descriptions;

/// <summary>What a video's owner says about it.</summary>
/// <param name="Title">Null until the owner sets one.</param>
/// <param name="Language">A BCP 47 tag.</param>
/// <param name="Metadata">A JSON object.</param>
/// <param name="Visibility">public, unlisted, internal or private.</param>
public sealed record OwnerFields(
    string? Title,
    string Description,
    IReadOnlyList<string> Tags,
    string? Language,
    string Metadata,
    string Visibility
)
{
    public const string Public = "public";

    public const string Unlisted = "unlisted";

    /// <summary>For every account. Stored as private with a flag, so SQL that compares the column with private includes it.</summary>
    public const string Internal = "internal";

    public const string Private = "private";

    /// <summary>SQL: the visibility of video <c>v</c>, as clients know it.</summary>
    internal const string VisibilitySql = "case when v.is_internal then 'internal' else v.visibility end";

    internal const string Columns = $"v.title, v.description, v.tags, v.language, v.metadata::text, {VisibilitySql}";

    private const string Untitled = "Untitled";

    /// <summary>Whether those who can watch the video can also download it as an MP4.</summary>
    public bool AllowsDownload { get; init; }

    public static bool NeedsToken(string? visibility) => visibility is Private or Internal;

    /// <returns>The title, or else the name of the file without its extension.</returns>
    internal string TitleOr(string? fileName) => TitleOf(Title, fileName);

    internal static string TitleOf(string? title, string? fileName) =>
        title ?? (string.IsNullOrEmpty(fileName) ? Untitled : MediaExtensions.Remove(fileName));

    /// <param name="first">The index of the first of the <see cref="Columns"/>.</param>
    internal static OwnerFields Read(NpgsqlDataReader row, int first) =>
        new(
            row.GetNullable<string>(first),
            row.GetString(first + 1),
            row.GetFieldValue<string[]>(first + 2),
            row.GetNullable<string>(first + 3),
            row.GetString(first + 4),
            row.GetString(first + 5)
        );
}
