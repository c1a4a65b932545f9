using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

internal static class Axe
{
    /// <summary>The default rules include the best practices, but neither WCAG 2.2 nor the experimental ones.</summary>
    private const string Check = """
        async () => {
            scrollTo(0, 0); // a control that is half under the header would count as too small
            const added = axe.getRules(['wcag22aa', 'experimental']).map(rule => [rule.ruleId, { enabled: true }]);
            const { violations } = await axe.run(document, { resultTypes: ['violations'], rules: Object.fromEntries(added) });
            return violations.flatMap(rule => rule.nodes.map(node => `${rule.id} ${node.target} ${node.failureSummary}`));
        }
        """;

    private static readonly Lazy<Task<string>> _script = new(async () =>
    {
        var folder = Repository.PathOf("tests/EndToEnd.Tests/Browser");
        await NodePackages.InstallAsync(folder);
        return await File.ReadAllTextAsync(Path.Combine(folder, "node_modules/axe-core/axe.min.js"), Ct);
    });

    /// <summary>Returns the page's accessibility faults of any severity, and whether it is wider than its window.</summary>
    public static Task<string[]> FindingsAsync(IPage page) => FindingsAsync(page.MainFrame);

    public static async Task<string[]> FindingsAsync(IFrame page)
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
