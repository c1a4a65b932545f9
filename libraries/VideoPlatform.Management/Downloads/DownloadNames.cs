using System.Text;
using System.Text.RegularExpressions;

namespace VideoPlatform.Management.Downloads;

/// <summary>Makes a file name that Windows, macOS and Linux accept from any text.</summary>
public static partial class DownloadNames
{
    /// <summary>File systems allow 255 bytes, and browsers append to a name.</summary>
    private const int MaxBytes = 200;

    /// <summary>Keeps the extension of an uploaded file's name.</summary>
    public static string Of(string fileName) =>
        Extension().Match(fileName).Value is var end && end.Length > 0 ? Of(fileName[..^end.Length], end) : Of(fileName, "");

    public static string Of(string title, string extension)
    {
        StringBuilder kept = new();
        var bytes = 0;
        foreach (var rune in Unsafe().Replace(title, " ").Trim(' ', '.', '-').EnumerateRunes())
        {
            if ((bytes += rune.Utf8SequenceLength) > MaxBytes)
            {
                break;
            }

            kept.Append(rune);
        }

        var name = kept.ToString().TrimEnd(' ', '.');
        return (
                name.Length == 0 ? "video"
                : Device().IsMatch(name) ? $"_{name}"
                : name
            ) + extension;
    }

    /// <summary>Includes the marks that reverse the direction of text, which can disguise an extension.</summary>
    [GeneratedRegex("""[\s\p{Cc}/\\:*?"<>|\u200e\u200f\u202a-\u202e\u2066-\u2069]+""", RegexOptions.None, 1000)]
    private static partial Regex Unsafe();

    [GeneratedRegex(@"^(?:con|prn|aux|nul|(?:com|lpt)[0-9]) *(?:\.|$)", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex Device();

    [GeneratedRegex(@"\.[A-Za-z0-9]{1,8}\z", RegexOptions.None, 1000)]
    private static partial Regex Extension();
}
