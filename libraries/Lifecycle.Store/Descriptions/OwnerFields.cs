using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Descriptions;

/// <summary>What a video's owner says about it.</summary>
/// <param name="Title">Null until the owner sets one.</param>
/// <param name="Language">A BCP 47 tag.</param>
/// <param name="Metadata">A JSON object.</param>
public sealed record OwnerFields(
    string? Title,
    string Description,
    IReadOnlyList<string> Tags,
    string? Language,
    string Metadata,
    Visibility Visibility
)
{
    internal const string Columns =
        "v.title, v.description, v.tags, v.language, v.metadata::text, v.privacy as visibility, v.allows_download, v.original_date";

    private const string Untitled = "Untitled";

    /// <summary>Whether those who can watch the video can also download it as an MP4.</summary>
    public bool AllowsDownload { get; init; }

    /// <summary>When the video first appeared, if that was elsewhere.</summary>
    public DateTimeOffset? OriginalDate { get; init; }

    /// <returns>The title, or else the name of the file without its extension.</returns>
    internal string TitleOr(string? fileName) => TitleOf(Title, fileName);

    internal static string TitleOf(string? title, string? fileName) =>
        title ?? (string.IsNullOrEmpty(fileName) ? Untitled : MediaNames.WithoutExtension(fileName));

    internal static OwnerFields Read(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<OwnerFields>());
}
