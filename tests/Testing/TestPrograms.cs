using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using VideoPlatform.AppHost.Servers;

namespace Testing;

/// <summary>Gives tests the programs of scripts/setup, also if <c>dotnet test</c> or an IDE has started them.</summary>
public static class TestPrograms
{
    private const string List = "tests";

    /// <summary>The Python that has aiohttp. Another one can be first on PATH.</summary>
    public static string Python =>
        Path.Combine(
            !PinnedPrograms.PrefersDistribution && PinnedPrograms.PrefixOf(Repository.Root, List) is { } pinned ? pinned : "/usr",
            "bin/python3"
        );

    /// <summary>The folder of the .NET that runs the tests.</summary>
    public static string DotnetRoot => Environment.GetEnvironmentVariable("DOTNET_ROOT")!;

    /// <summary>Debian has no package of helm, so there is only the pinned one.</summary>
    public static bool HasHelm => !PinnedPrograms.PrefersDistribution && PinnedPrograms.PrefixOf(Repository.Root, "helm") is not null;

    public static bool HasMediaMtx =>
        !PinnedPrograms.PrefersDistribution && PinnedPrograms.PrefixOf(Repository.Root, "mediamtx") is not null;

    public static bool HasGeckodriver =>
        !PinnedPrograms.PrefersDistribution && PinnedPrograms.PrefixOf(Repository.Root, "geckodriver") is not null;

    public static bool HasCgroupV1 => Directory.Exists("/sys/fs/cgroup/memory");

    [ModuleInitializer]
    [SuppressMessage("Usage", "CA2255", Justification = "Every test assembly loads this one to order its tests.")]
    internal static void PutOnPath()
    {
        // The workers of all tests inherit this. Most tests count a video's jobs, and those of slides turn it on.
        Environment.SetEnvironmentVariable("Slides__NewUploads", "false");
        PinnedPrograms.Use(Repository.Root, PinnedPrograms.Tesseract);
        PinnedPrograms.Use(Repository.Root, "geckodriver");
        PinnedPrograms.Use(Repository.Root, "helm");
        PinnedPrograms.Use(Repository.Root, "mediamtx");
        PinnedPrograms.Use(Repository.Root, List);
        PinnedPrograms.Use(Repository.Root, PinnedPrograms.Platform);
    }
}
