using Lifecycle.Contracts.Access;

namespace Lifecycle.Tests.Access;

/// <summary>Reads the table of docs/administering/access.md.</summary>
internal static class AccessTable
{
    public const string Allowed = "if the owner allows it";

    private static readonly string[][] _rows =
    [
        .. File.ReadLines(Repository.PathOf("docs/administering/access.md"))
            .SkipWhile(line => !line.StartsWith("| action |", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith('|'))
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries)),
    ];

    private static readonly string[] _actions = ["find", "watch", "download", "download a transcode", "edit", "manage"];

    public static IEnumerable<string> Callers => _rows[0][2..];

    /// <exception cref="InvalidOperationException">Not exactly one row has the action and the visibility.</exception>
    public static bool Allows(string caller, AccessAction action, Visibility visibility, bool allowsDownload) =>
        _rows.Single(row => row[0] == _actions[(int)action] && (row[1] == "any" || row[1].Split(", ").Contains(visibility.Name())))[
            Array.IndexOf(_rows[0], caller)
        ] switch
        {
            "yes" => true,
            "no" => false,
            Allowed => allowsDownload,
            var other => throw new FormatException($"The table has '{other}'."),
        };
}
