namespace Web.Tests;

public sealed class ImportExportPageTests(Site site) : IClassFixture<Site>
{
    private const string Id = "0194a000-0000-7000-8000-000000000001";

    private const string Figures = """
        {"total":{"views":4},"days":[{"date":"2025-01-17","views":4}],"startup":[{"up_to_ms":250,"views":4},{"views":0}],
         "retention":{"version":2,"duration":60,"views":4,"parts":[4,1]},"versions":[1,2]}
        """;

    [Theory]
    [InlineData("", "No imports yet")]
    [InlineData("""{"status":"fetching","host":"a.example","total_size":4000,"received_bytes":1000}""", "<progress value=\"0.25\"")]
    [InlineData("""{"status":"queued","host":"a.example","reason":"It broke."}""", "It broke. Another attempt follows.")]
    [InlineData("""{"status":"failed","host":"a.example","reason":"<b>"}""", "class=\"problem\">&lt;b&gt;")]
    public async Task The_list_of_imports_shows_each_state(string import, string expected)
    {
        site.Answer("/api/v1/imports", 200, $$"""{"imports":[{{import}}]}""");
        Assert.Contains(expected, (await site.OpenAsync("/imports")).Html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(200, """{"versions":[]}""", "No views in this period")]
    [InlineData(429, """{"detail":"Wait."}""", "could not be loaded")]
    [InlineData(200, Figures, "<th scope=\"row\">0:30</th><td class=\"number\">25%</td>")]
    [InlineData(200, Figures, "version=1\">Version 1</a>")]
    public async Task The_viewing_figures_show_each_state(int status, string body, string expected)
    {
        site.Answer($"/api/v1/videos/{Id}", 200, $$"""{"id":"{{Id}}","status":"ready"}""");
        site.Answer($"/api/v1/videos/{Id}/analytics", status, body);
        Assert.Contains(expected, (await site.OpenAsync($"/videos/{Id}?tab=analytics")).Html, StringComparison.Ordinal);
    }
}
