namespace VideoPlatform.Management;

/// <summary>
/// A page of a list, newest first. Ids are UUIDv7 and therefore sort by creation time. A page starts after the last id of the previous
/// page.
/// </summary>
/// <param name="Below">The last id of the previous page, or <see langword="null"/> on the first.</param>
public sealed record Page(Guid? Below, int Size)
{
    private const int DefaultSize = 20;

    private const int MaxSize = 100;

    /// <summary>One row more than the page shows: it tells whether there is a next page.</summary>
    public int Asked => Size + 1;

    /// <param name="after">The <c>next</c> value of the previous page.</param>
    /// <returns>The problem with the arguments, or <see langword="null"/> if they are valid.</returns>
    public static ProblemResult? Read(string? after, int? limit, out Page page)
    {
        page = new(null, limit ?? DefaultSize);
        if (page.Size is < 1 or > MaxSize)
        {
            return Problems.InvalidField.ToResult($"limit must be between 1 and {MaxSize}.");
        }

        if (after is not null)
        {
            if (!Guid.TryParseExact(after, "D", out var below))
            {
                return Problems.InvalidField.ToResult("after must be the next value of the previous page.");
            }

            page = page with { Below = below };
        }

        return null;
    }

    /// <summary>Cuts the queried rows to the size of the page.</summary>
    /// <returns>The rows to show, and the start of the next page or <see langword="null"/> on the last one.</returns>
    public (IReadOnlyList<T> Shown, string? Next) Cut<T>(IReadOnlyList<T> rows, Func<T, Guid> id) =>
        rows.Count > Size ? ([.. rows.Take(Size)], id(rows[Size - 1]).ToString()) : (rows, null);
}
