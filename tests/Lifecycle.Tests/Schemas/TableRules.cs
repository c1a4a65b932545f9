using System.Text.RegularExpressions;

namespace Lifecycle.Tests.Schemas;

/// <summary>What the tables.md of a feature declares for a table: the first word of each cell.</summary>
internal sealed partial record TableRules(
    string VideoDeleted,
    string AccountDeleted,
    string Transfer,
    string Backup,
    string Export,
    string Erasure
)
{
    private static readonly string[] _lines = File.ReadAllLines(Repository.PathOf("docs/developing/data-model.md"));

    private static readonly string[] _deletions = ["-", "removed", "expires", "erased", "kept"];

    public static IReadOnlyDictionary<string, TableRules> All { get; } =
        FilesNamed("tables.md")
            .SelectMany(File.ReadLines)
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries))
            .SelectMany(cells => NamesIn(cells[0]), (cells, name) => (name, Read(cells)))
            .ToDictionary(StringComparer.Ordinal);

    public static IEnumerable<string> Unowned =>
        _lines.SkipWhile(line => line != "## Tables of the platform").Skip(1).TakeWhile(line => line.Length > 0).SelectMany(NamesIn);

    public static IEnumerable<string> FilesNamed(string pattern) =>
        ((string[])["libraries", "Upload.Api"]).SelectMany(folder =>
            Directory.EnumerateFiles(Repository.PathOf(folder), pattern, SearchOption.AllDirectories)
        );

    private static TableRules Read(string[] cells)
    {
        var words = Array.ConvertAll(cells[2..], cell => cell.Split(' ', ',', ';', ':')[0]);
        Assert.Contains(words[0], _deletions);
        Assert.Contains(words[1], _deletions);
        Assert.Contains(words[2], (string[])["-", "follows", "moved", "removed", "stays"]);
        Assert.Contains(words[3], (string[])["saved", "reset", "dropped"]);
        Assert.Contains(words[4], (string[])["-", "listed"]);
        Assert.Contains(words[5], (string[])["-", "removed", "erased"]);
        return new(words[0], words[1], words[2], words[3], words[4], words[5]);
    }

    private static IEnumerable<string> NamesIn(string text) => Name().Matches(text).Select(match => match.Value.Trim('`'));

    [GeneratedRegex(@"`\w+`", RegexOptions.None, 1000)]
    private static partial Regex Name();
}
