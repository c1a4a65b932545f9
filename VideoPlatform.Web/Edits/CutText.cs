using System.Net;
using Lifecycle.Contracts.Media;
using VideoPlatform.Web.Components;

namespace VideoPlatform.Web.Edits;

/// <summary>Cuts in a form's field: one a line, to the millisecond. <c>client/trim/times.ts</c> does the same.</summary>
internal static class CutText
{
    private const int MaxQuotedChars = 40;

    public static string Write(VersionInfo? version) =>
        string.Join('\n', (version?.Cuts ?? []).Select(cut => $"{Timecode.Write(cut.Start)} - {Timecode.Write(cut.End)}"));

    /// <summary>Reads the cuts as they were typed. The API orders them, and joins those that overlap.</summary>
    /// <exception cref="VideoPlatformException">A line is no cut.</exception>
    public static IReadOnlyList<CutInfo> Read(string text) =>
        [.. text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(ReadLine)];

    private static CutInfo ReadLine(string line) =>
        line.Split('-', '–').Select(TimeText.SecondsOf).ToList() is [{ } start, { } end] && end > start
            ? new(start, end)
            : throw new VideoPlatformException(
                HttpStatusCode.BadRequest,
                PageLanguage.Current.Say(
                    "“{0}” is not a cut. Write its start and then its end, such as 1:05 - 1:12.5.",
                    line.Length > MaxQuotedChars ? $"{line[..MaxQuotedChars]}…" : line
                )
            );
}
