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
        var refusal = Read<Guid>(after, limit, text => Guid.TryParseExact(text, "D", out var id) ? id : null, out page, out var below);
        page = page with { Below = below };
        return refusal;
    }

    /// <summary>Reads the arguments of a list that is not ordered by id.</summary>
    /// <param name="parse">Returns the position that a <c>next</c> value stands for, or <see langword="null"/> if it is malformed.</param>
    /// <param name="position">Null on the first page.</param>
    /// <returns>The problem with the arguments, or <see langword="null"/> if they are valid.</returns>
    public static ProblemResult? Read<T>(string? after, int? limit, Func<string, T?> parse, out Page page, out T? position)
        where T : struct
    {
        page = new(null, limit ?? DefaultSize);
        position = after is null ? null : parse(after);
        return page.Size is < 1 or > MaxSize ? Problems.InvalidField.ToResult($"limit must be between 1 and {MaxSize}.")
            : after is not null && position is null ? Problems.InvalidField.ToResult("after must be the next value of the previous page.")
            : null;
    }

    /// <summary>Cuts the queried rows to the size of the page.</summary>
    /// <returns>The rows to show, and the start of the next page or <see langword="null"/> on the last one.</returns>
    public (IReadOnlyList<T> Shown, string? Next) Cut<T>(IReadOnlyList<T> rows, Func<T, Guid> id) => Cut(rows, row => id(row).ToString());

    /// <summary>Cuts the rows of a list that is not ordered by id.</summary>
    /// <param name="positionOf">Returns the <c>next</c> value of a page that ends with this row.</param>
    public (IReadOnlyList<T> Shown, string? Next) Cut<T>(IReadOnlyList<T> rows, Func<T, string> positionOf) =>
        rows.Count > Size ? ([.. rows.Take(Size)], positionOf(rows[Size - 1])) : (rows, null);
}
