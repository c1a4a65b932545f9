using System.Globalization;

namespace Live.Api.Streams;

/// <summary>A page of the list of streams, newest first.</summary>
/// <param name="After">The last stream of the previous page; <see langword="null"/> for the first page.</param>
/// <param name="Size">The maximum number of streams.</param>
internal sealed record StreamPage(string? After, int Size)
{
    private const int DefaultSize = 20;

    public const int MaxSize = 100;

    /// <returns>The refusal, or <see langword="null"/>.</returns>
    public static MessageResult? Read(string? limit, string? after, out StreamPage page)
    {
        ValidationIssues issues = new();
        var size = DefaultSize;
        if (
            limit is not null
            && (!int.TryParse(limit, NumberStyles.None, CultureInfo.InvariantCulture, out size) || size is < 1 or > MaxSize)
        )
        {
            issues.Add($"limit must be between 1 and {MaxSize}.");
        }

        if (after is not null && !StreamIds.IsValid(after))
        {
            issues.Add("after must be the value of next from the previous page.");
        }

        page = new(after, size);
        return issues.Refusal;
    }
}
