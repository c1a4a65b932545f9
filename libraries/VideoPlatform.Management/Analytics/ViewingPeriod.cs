using Lifecycle.Store.Analytics;

namespace VideoPlatform.Management.Analytics;

/// <summary>Reads the days for which viewing figures are requested.</summary>
internal static class ViewingPeriod
{
    private const int DefaultDays = 30;

    public static readonly ParameterDoc From = new(
        "from",
        "query",
        "The first day in UTC, such as 2025-01-17. Default: a period of 30 days."
    );

    public static readonly ParameterDoc To = new("to", "query", "The last day. Default: today.");

    /// <returns>Null if the period is invalid.</returns>
    public static (DateOnly First, DateOnly Last)? Read(string? from, string? to, TimeProvider time) =>
        DayOf(to, DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime)) is { } last
        && DayOf(from, DateOnly.FromDayNumber(Math.Max(0, last.DayNumber - DefaultDays + 1))) is { } first
        && last.DayNumber - first.DayNumber is >= 0 and < ViewingStore.KeptDays
            ? (first, last)
            : null;

    public static ProblemResult Refusal() =>
        Problems.InvalidField.ToResult($"from and to must be dates such as 2025-01-17, for a period of 1 to {ViewingStore.KeptDays} days.");

    private static DateOnly? DayOf(string? text, DateOnly otherwise) =>
        string.IsNullOrEmpty(text) ? otherwise
        : DateOnly.TryParseExact(text, "O", out var day) ? day
        : null;
}
