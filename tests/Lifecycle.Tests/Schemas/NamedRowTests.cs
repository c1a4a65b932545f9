using Lifecycle.Store.Database;
using VideoPlatform.Data;

namespace Lifecycle.Tests.Schemas;

public sealed class NamedRowTests(SharedStore shared) : IClassFixture<SharedStore>
{
    [Theory]
    [InlineData("select 1 as id, 'a' as file_name", "Row.Note needs one column with its name, but the query has 0.")]
    [InlineData("select 1 as id, 'b' as note", "Row.FileName needs one column with its name, but the query has 0.")]
    [InlineData("select 1 as id, 2 as id, 'a' as file_name, 'b' as note", "Row.Id needs one column with its name, but the query has 2.")]
    public async Task A_member_without_exactly_one_column_is_an_error(string sql, string message) =>
        Assert.Equal(message, (await Assert.ThrowsAsync<InvalidOperationException>(() => ReadAsync(sql))).Message);

    [Fact]
    public async Task Each_order_of_columns_gets_its_own_parser()
    {
        Assert.Equal(1, (await ReadAsync("select 1 as id, 'a' as file_name, 'b' as note"))!.Id);
        Assert.Equal(2, (await ReadAsync("select 'b' as note, 'a' as file_name, 2 as id, 3 as unused"))!.Id);
    }

    /// <summary>The parser keeps the column's position, as those of Dapper do.</summary>
    private Task<Row?> ReadAsync(string sql) =>
        shared.Store.Database.Source.FirstAsync(
            sql,
            [],
            row =>
                row.Map<Row>(rows =>
                {
                    var id = rows.GetOrdinal("id");
                    return each => new(each.GetInt32(id), null);
                }),
            Ct
        );

    private sealed record Row(int Id, string? FileName)
    {
        public string Note { get; init; } = "";

        public string Computed => $"{Id}";
    }
}
