using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Cli.Folders;

/// <summary>An audio description beside its video: <c>talk.described.en.mp3</c>.</summary>
/// <param name="Stem">The video's path without its extension.</param>
internal sealed record DescribedFile(string File, string Stem, string Language)
{
    private const string Mark = "described";
    private const string UnknownFormat = ".audio";

    public static DescribedFile? Parse(string path) =>
        path.Split('.') is [.. var stem, Mark, var language, _]
        && (MediaNames.IsMedia(path) || Path.GetExtension(path) == UnknownFormat)
        && LanguageTags.Normalize(language) is { } tag
            ? new(path, string.Join('.', stem), tag)
            : null;

    /// <summary>Returns the paths that a language's file can have, the one for this upload first.</summary>
    public static IEnumerable<string> PathsOf(string video, AudioDescriptionInfo upload)
    {
        var language = LanguageTags.Normalize(upload.Language) ?? throw new InvalidDataException($"'{upload.Language}' is no language.");
        return MediaNames
            .Extensions.Prepend(UnknownFormat)
            .OrderByDescending(extension => extension.Equals(Path.GetExtension(upload.Filename), StringComparison.OrdinalIgnoreCase))
            .Select(extension => Path.ChangeExtension(video, $"{Mark}.{language}{extension}"));
    }
}
