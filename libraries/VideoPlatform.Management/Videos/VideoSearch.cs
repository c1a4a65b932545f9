using System.Globalization;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Reads which videos a list shall contain.</summary>
internal static class VideoSearch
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

        if (!string.IsNullOrEmpty(visibility) && !VideoPatch.Visibilities.Contains(visibility))
        {
            return Problems.InvalidField.ToResult(VideoPatch.VisibilityRule);
        }

        if (VideoPatch.ReadTags(tags?.Where(tag => tag.Length > 0) ?? []) is not { } known)
        {
            return Problems.InvalidField.ToResult(VideoPatch.TagRule);
        }

        if (!TryTime(createdAfter, out var after) || !TryTime(createdBefore, out var before))
        {
            return Problems.InvalidField.ToResult("created_after and created_before must be times like 2025-01-17T09:55:00Z.");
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
            Visibility = string.IsNullOrEmpty(visibility) ? null : visibility,
            Tags = known,
            CreatedAfter = after,
            CreatedBefore = before,
        };
        return null;
    }

    private static bool TryTime(string? text, out DateTimeOffset? time)
    {
        time = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        var isTime = DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var parsed);
        time = parsed;
        return isTime;
    }
}
