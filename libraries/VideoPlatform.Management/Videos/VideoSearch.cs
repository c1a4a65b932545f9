using System.Globalization;
using System.Text.RegularExpressions;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Reads which videos a list shall contain.</summary>
internal static partial class VideoSearch
{
    private const int MaxQueryChars = 200;

    /// <param name="all">The videos that the caller can see.</param>
    /// <param name="q">In the syntax of web search engines.</param>
    /// <returns>The problem with the arguments, or <see langword="null"/> if they are valid.</returns>
    public static ProblemResult? Read(
        VideoFilter all,
        string? q,
        string? visibility,
        string[]? tags,
        string? createdAfter,
        string? createdBefore,
        out VideoFilter filter
    )
    {
        filter = all;
        if (q?.Length > MaxQueryChars)
        {
            return Problems.InvalidField.ToResult($"q can have at most {MaxQueryChars} characters.");
        }

        if (!string.IsNullOrEmpty(visibility) && VisibilityNames.Find(visibility) is null)
        {
            return Problems.InvalidField.ToResult(VideoPatch.VisibilityRule);
        }

        if (VideoPatch.ReadTags(tags?.Where(tag => tag.Length > 0) ?? []) is not { } known)
        {
            return Problems.InvalidField.ToResult(VideoPatch.TagRule);
        }

        var isAfterValid = TryTime(createdAfter, out var after);
        if (!TryTime(createdBefore, out var before) || !isAfterValid)
        {
            var name = isAfterValid ? "created_before" : "created_after";
            return Problems.InvalidField.ToResult($"{name} must be in ISO 8601, such as 2025-01-17 or 2025-01-17T09:55:00Z.");
        }

        if (string.IsNullOrWhiteSpace(q) && all.Order == VideoOrder.Relevance)
        {
            return Problems.InvalidField.ToResult("sort=relevance needs a search: send q.");
        }

        var search = string.IsNullOrWhiteSpace(q) ? null : SearchText.ParseQuery(q);
        filter = all with
        {
            States = search is { Text: "" } ? [] : all.States, // punctuation alone matches nothing
            Search = search,
            Visibilities = VisibilityNames.Find(visibility) is { } only ? [only] : [],
            Tags = known,
            CreatedAfter = after,
            CreatedBefore = before,
        };
        return null;
    }

    /// <summary>Reads a search that has no other filters. The best match comes first.</summary>
    public static ProblemResult? Read(string? q, out VideoFilter filter)
    {
        VideoFilter all = new(null, VideoLifecycle.VisibleNames, string.IsNullOrWhiteSpace(q) ? VideoOrder.Newest : VideoOrder.Relevance);
        return Read(all, q, null, null, null, null, out filter);
    }

    internal static bool TryTime(string? text, out DateTimeOffset? time)
    {
        time = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        text = LostPlus().Replace(text.Trim(), "+");
        var culture = CultureInfo.InvariantCulture;
        var isTime =
            DateTimeOffset.TryParseExact(text, ["yyyyMMdd", "yyyyMMdd'T'HHmmssK"], culture, DateTimeStyles.AssumeUniversal, out var parsed)
            || (Unambiguous().IsMatch(text) && DateTimeOffset.TryParse(text, culture, DateTimeStyles.AssumeUniversal, out parsed));
        time = parsed;
        return isTime;
    }

    /// <summary>The plus of an offset arrives as a space unless the client has escaped it.</summary>
    [GeneratedRegex(@"(?<=:[0-9.]+) (?=[0-9]{2}(:?[0-9]{2})?\z)(?<=^[0-9]{4}-.*)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex LostPlus();

    /// <summary>The year comes first, or follows the name of a month.</summary>
    [GeneratedRegex(
        @"^[0-9]{4}[^0-9]|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec).{0,20}\b[0-9]{4}\b",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        1000
    )]
    private static partial Regex Unambiguous();
}
