namespace AppHost.Tests.Releases;

/// <summary>The sources and programs of one version. Projects and files are found by name, in whichever folder they are.</summary>
/// <param name="Files">Relative to the repository's root.</param>
/// <param name="Read">Returns the text of one of the files.</param>
/// <param name="ProgramOf">Returns the path of a project's assembly.</param>
internal sealed record Checkout(IReadOnlyList<string> Files, Func<string, string> Read, Func<string, string> ProgramOf)
{
    public static Checkout Current { get; } =
        new(
            [.. Repository.Files("").Select(file => file.Replace('\\', '/'))],
            file => File.ReadAllText(Repository.PathOf(file)),
            Repository.ProgramOf
        );

    /// <summary>The names of all projects except tests and benchmarks.</summary>
    public IEnumerable<string> Projects => ProductFiles(".csproj").Select(file => Path.GetFileNameWithoutExtension(file));

    public IEnumerable<string> Services =>
        ProductFiles(".csproj")
            .Where(file => Read(file).Contains("Microsoft.NET.Sdk.Web", StringComparison.Ordinal))
            .Select(file => Path.GetFileNameWithoutExtension(file));

    public IEnumerable<string> ProductFiles(string ending) =>
        Files.Where(file => file.EndsWith(ending, StringComparison.Ordinal) && file.Split('/')[0] is not ("tests" or "bench" or "docs"));

    /// <returns>The text of each C# file of a project; nothing if this version has no such project.</returns>
    public IEnumerable<string> SourcesOf(string project) =>
        from projectFile in Files
        where Path.GetFileName(projectFile) == $"{project}.csproj"
        let folder = projectFile[..(projectFile.LastIndexOf('/') + 1)]
        from file in Files
        where file.StartsWith(folder, StringComparison.Ordinal) && file.EndsWith(".cs", StringComparison.Ordinal)
        select Read(file);
}
