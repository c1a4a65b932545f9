namespace AppHost.Tests.Releases;

/// <summary>The committed records: a folder for each released commit, and the list of exceptions.</summary>
internal static class ReleaseRecords
{
    public const string SurfaceFile = "surface.txt";
    public const string EndpointsFile = "endpoints.txt";
    public const string ClientsFile = "clients.txt";

    private static readonly string _exceptions = Repository.PathOf(Repository.Files(Path.Combine("Records", "exceptions.txt")).Single());
    private static readonly string _folder = Path.GetDirectoryName(_exceptions)!;

    public static IEnumerable<string> Commits =>
        new DirectoryInfo(_folder).GetDirectories().Select(release => release.Name).Order(StringComparer.Ordinal);

    /// <summary>The commits whose rows the tests run: all, unless <c>RELEASES</c> lists some.</summary>
    public static IEnumerable<string> Chosen =>
        Environment.GetEnvironmentVariable("RELEASES") is { Length: > 0 } given ? given.Split(',') : Commits;

    /// <summary>What the current version lacks on purpose. Each paragraph of the file begins with its reason, as a comment.</summary>
    public static IEnumerable<Promise> Exceptions => Surface.Parse(File.ReadLines(_exceptions).Where(line => line is [not '#', ..]));

    /// <summary>Whether a release is 1.0.0 or later. Older ones have no record of their clients, and their videos need a repair.</summary>
    public static bool IsNumbered(string commit) => commit is not ("3dc216e" or "09ba5978" or "b0c00146");

    public static IEnumerable<Promise> Read(string commit, string file) =>
        Surface.Parse(File.ReadLines(Path.Combine(_folder, commit, file)));

    /// <summary>Checks that a record is what its release really has. <c>UPDATE_RELEASES=1</c> writes it first.</summary>
    public static void Check(string commit, string file, IEnumerable<Promise> found)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_RELEASES") == "1")
        {
            File.WriteAllLines(Path.Combine(_folder, commit, file), Surface.Format(found));
        }

        Assert.Equal(Surface.Format(found), Surface.Format(Read(commit, file)));
    }

    public static void AssertKept(string commit, string file, IEnumerable<Promise> current)
    {
        var broken = string.Join('\n', Surface.Format(Surface.Broken(Read(commit, file), current).Except(Exceptions)));
        Assert.True(
            broken.Length == 0,
            $"Release {commit} has these, and this version does not. See docs/integrating/compatibility.md.\n{broken}"
        );
    }
}
