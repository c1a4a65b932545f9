using Testing;

namespace TestRun;

/// <summary>A category of tests that this machine cannot run.</summary>
internal sealed record LeftOut(string Category, string Subject, string Needs)
{
    /// <summary>tests/release looks for these first words, so that such a run is no pass.</summary>
    public string Message => $"Not tested: {Subject}, which needs {Needs}.";

    public static IEnumerable<LeftOut> Of(Lane lane)
    {
        (bool CanRun, LeftOut Tests)[] all =
        [
            (TestPrograms.HasHelm, new("Helm", "the Helm chart", "micromamba")),
            (TestPrograms.HasMediaMtx, new("MediaMtx", "pushing with SRT and WHIP", "micromamba")),
            (TestPrograms.HasGeckodriver, new("Firefox", "Firefox", "micromamba")),
            (TestPrograms.HasCgroupV1 || lane != Lane.Containers, new("CgroupV1", "the installation on a new server", "cgroup v1")),
        ];
        return all.Where(each => !each.CanRun).Select(each => each.Tests);
    }
}
