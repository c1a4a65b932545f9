using FsCheck;

namespace Testing;

/// <summary>Configures FsCheck so that <c>./test --seed</c> repeats its cases.</summary>
internal static class SeededCheck
{
    /// <summary>SplitMix's default increment.</summary>
    private const ulong Gamma = 0x9E3779B97F4A7C15;

    /// <param name="row">Gives each row of a theory its own cases.</param>
    public static Config Of(int cases, string row = "") =>
        Config.QuickThrowOnFailure.WithMaxTest(cases).WithQuietOnSuccess(true).WithReplay(RunOrder.HashOf(RunOrder.Seed, row), Gamma);
}
