using System.Security.Cryptography;
using System.Text;

namespace Testing;

/// <summary>The order in which a run's test classes start.</summary>
public static class RunOrder
{
    /// <summary>Set by <c>./test</c>.</summary>
    public const string SeedVariable = "TESTING_SEED";

    public static string? Seed { get; } = Environment.GetEnvironmentVariable(SeedVariable);

    /// <summary>For choices that <c>./test --seed</c> should repeat.</summary>
    public static Random NewRandom() => int.TryParse(Seed, out var seed) ? new(seed) : new();

    /// <summary>Two items keep their order when others are left out, so that a part of a run can be repeated.</summary>
    public static IReadOnlyCollection<T> Shuffle<T>(IEnumerable<T> items, Func<T, string> nameOf, string? seed) =>
        [.. items.OrderBy(item => HashOf(seed, nameOf(item)))];

    public static ulong HashOf(string? seed, string name) =>
        BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {name}")));
}
