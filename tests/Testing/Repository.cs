using System.IO.Enumeration;
using VideoPlatform.AppHost.Servers;

namespace Testing;

/// <summary>The checkout, with the documents that tests compare and the programs that they start.</summary>
public static class Repository
{
    /// <summary>The environment variable with the folder for a run's results.</summary>
    public const string ResultsVariable = "TESTING_RESULTS";

    private static readonly HashSet<string> _ignored =
    [
        ".git",
        ".local",
        ".vs",
        "artifacts",
        "bin",
        "node_modules",
        "obj",
        "results",
        "TestResults",
    ];

    public static string Root { get; } = Find();

    /// <summary>The project files of the product, without tests and benchmarks, as paths relative to the root.</summary>
    public static IReadOnlyList<string> Projects =>
        field ??= [.. Files(".csproj").Where(file => file.Split(Path.DirectorySeparatorChar)[0] is not ("tests" or "bench"))];

    /// <summary>The folder of the .NET that builds and runs releases up to 1.0.0.</summary>
    public static string Dotnet10 =>
        PinnedPrograms.PrefixOf(Root, "dotnet-10") is { } prefix
            ? $"{prefix}/lib/dotnet"
            : throw new InvalidOperationException("This version needs .NET 10. Run: scripts/setup --dotnet-10");

    public static string PathOf(string relative) => Path.Combine(Root, relative);

    /// <summary>The files of the checkout with one of these endings, as paths relative to its root. Leaves out what git ignores.</summary>
    public static IReadOnlyList<string> Files(params string[] endings) =>
        [
            .. new FileSystemEnumerable<string>(
                Root,
                (ref entry) => Path.GetRelativePath(Root, entry.ToFullPath()),
                new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.None }
            )
            {
                ShouldIncludePredicate = (ref entry) => !entry.IsDirectory,
                ShouldRecursePredicate = (ref entry) => !_ignored.Contains(entry.FileName.ToString()),
            }
                .Where(file => endings.Any(ending => file.EndsWith(ending, StringComparison.Ordinal)))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Path of a project's program, from the same build configuration as the caller.</summary>
    public static string ProgramOf(string project) =>
        Path.GetFullPath(
            Path.Combine(
                AppContext.BaseDirectory,
                $"../../{project}/{Path.GetFileName(AppContext.BaseDirectory.TrimEnd('/'))}/{project}.dll"
            )
        );

    private static string Find()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "VideoPlatform.sln")))
            {
                return folder.FullName;
            }
        }

        return Environment.GetEnvironmentVariable("VIDEOPLATFORM_ROOT")
            ?? throw new DirectoryNotFoundException("No VideoPlatform.sln above the test. Set VIDEOPLATFORM_ROOT.");
    }
}
