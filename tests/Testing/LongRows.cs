using Xunit;

namespace Testing;

/// <summary>Rows of a slow theory. Some always run, some from <c>./test --thorough</c> on, the others with <c>./test --full</c>.</summary>
public static class LongRows
{
    public static TheoryData<string> Except(IEnumerable<string> always, IEnumerable<string> rows, IEnumerable<string>? thorough = null) =>
        [
            .. rows.Select(row =>
                always.Contains(row)
                    ? new TheoryDataRow<string>(row)
                    : new TheoryDataRow<string>(row).WithTrait("Category", thorough?.Contains(row) == true ? "Thorough" : "Long")
            ),
        ];
}
