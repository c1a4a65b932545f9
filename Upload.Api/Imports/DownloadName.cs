using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;
using MimeKit.Utils;
using Upload.Api.Uploads;

namespace Upload.Api.Imports;

/// <summary>Names a download as a browser does. Few servers follow RFC 6266.</summary>
public static partial class DownloadName
{
    /// <param name="disposition">The header, with a character for each of its bytes.</param>
    /// <param name="addresses">The first one, and those that it has redirected to.</param>
    public static string? Of(string disposition, IReadOnlyList<Uri> addresses)
    {
        // A CDN's address often ends in a hash.
        var ofPaths = addresses.Select(url => Decode(url.AbsolutePath)).OfType<string>().ToList();
        return Parameter()
            .Matches(disposition)
            .OrderByDescending(each => each.Groups["extended"].Success)
            .Select(each => Decode(each.Groups["name"].Value.Replace("\\\"", "\"").Trim(' ')))
            .FirstOrDefault(name => name is not null)
            ?? ofPaths.FindLast(name => MediaNames.WithoutExtension(name) != name)
            ?? ofPaths.LastOrDefault();
    }

    /// <summary>Reads percent escapes and the encoded words of mail. Bytes are UTF-8 if they can be, and otherwise Latin-1.</summary>
    private static string? Decode(string text)
    {
        var escaped = Encoding.Latin1.GetBytes(text.Replace("+", "%2B"));
        return FileNames.Clean(Rfc2047.DecodeText(WebUtility.UrlDecodeToBytes(escaped, 0, escaped.Length)));
    }

    [GeneratedRegex(
        """\bfilename(?<extended>\*)? *= *(?<quote>")?(?(extended)([\w-]*'[\w-]*')?|)(?<name>(?(quote)(\\"|[^"])*|[^;]*))""",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        1000
    )]
    private static partial Regex Parameter();
}
