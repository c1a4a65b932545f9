using System.Text.RegularExpressions;

namespace AppHost.Tests.Conventions;

/// <summary>Finds what would tie the build or the product to one system, and what CA1416 does not see.</summary>
public sealed class PortabilityTests
{
    [Fact]
    public void No_lock_file_names_a_runtime() =>
        Assert.Empty(Matching(Repository.Files("packages.lock.json"), @"[./](linux|osx|win)(-musl)?-(x64|x86|arm)"));

    [Fact]
    public void Only_the_portability_layer_calls_the_system_directly() =>
        Assert.Empty(
            Matching(
                Repository
                    .Files(".cs", ".csproj", ".props", ".targets")
                    .Where(file => file.Split('/') is not (["tests" or "bench", ..] or [_, "VideoPlatform.Portability", ..])),
                @"LibraryImport|DllImport|\(PosixSignal\)|""/proc/|SupportedOSPlatform|CA1416"
            )
        );

    private static IEnumerable<string> Matching(IEnumerable<string> files, string pattern) =>
        files.Where(file => Regex.IsMatch(File.ReadAllText(Repository.PathOf(file)), pattern, RegexOptions.NonBacktracking));
}
