using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

internal static class Axe
{
    private const string Check = """
        async () => (await axe.run(document, { resultTypes: ['violations'] })).violations
            .filter(rule => ['serious', 'critical'].includes(rule.impact))
            .flatMap(rule => rule.nodes.map(node => `${rule.id} ${node.target} ${node.failureSummary}`))
        """;

    private static readonly Lazy<Task<string>> _script = new(async () =>
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        return await File.ReadAllTextAsync(Path.Combine(folder, "node_modules/axe-core/axe.min.js"), Ct);
    });

    /// <summary>Returns the page's serious accessibility faults, and whether it is wider than its window.</summary>
    public static async Task<string[]> FindingsAsync(IPage page)
    {
        if (await page.EvaluateAsync<bool>("() => !window.axe"))
        {
            await page.EvaluateAsync(await _script.Value);
        }

        var findings = await page.EvaluateAsync<string[]>(Check);
        var excess = await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth - innerWidth");
        return excess > 0 ? [.. findings, $"{excess} pixels wider than the window"] : findings;
    }
}
