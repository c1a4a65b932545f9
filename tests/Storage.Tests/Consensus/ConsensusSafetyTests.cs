using Storage.Tests.Consensus.Simulation;

namespace Storage.Tests.Consensus;

/// <summary>Runs the production Acceptor and Proposer in thousands of simulated schedules.</summary>
public sealed class ConsensusSafetyTests
{
    private static readonly int _schedules = Amount.Of(usual: 3_000, full: 1_000_000);

    /// <summary>The number of schedules within which every broken rule must be detected.</summary>
    private const int Mutants = 3_000;

    /// <summary>Events that must occur in the schedules. Without them, the schedules prove nothing.</summary>
    private static readonly string[] _events =
    [
        "crash",
        "crash between durable and answer",
        "unfinished write kept",
        "unfinished write lost",
        "failed write",
        "lost message",
        "Postgres' answer lost",
        "accept of the first ballot",
        "first ballot given out again",
        "accept of a later ballot",
        "won",
        "lost to another value",
        "undecided",
        "placement moved",
    ];

    /// <summary>Uses its own thread, because servers of parallel tests need the thread pool.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    [Trait("Category", "Background")]
    public Task Every_schedule_chooses_one_value() =>
        Task.Factory.StartNew(() => AssertSafe(_schedules), Ct, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(Mutation.PromiseIsNotDurable)]
    [InlineData(Mutation.AcceptsBelowThePromise)]
    [InlineData(Mutation.HidesWhatIsAccepted)]
    [InlineData(Mutation.MisstatesTheAcceptedBallot)]
    [InlineData(Mutation.TakesTwoCallsAtOnce)]
    [InlineData(Mutation.GroupOfTheRequest)]
    public void A_broken_rule_is_caught(Mutation mutation)
    {
        var caught = Enumerable.Range(0, Mutants).FirstOrDefault(seed => Schedule.Run(seed, mutation).Violation is not null, -1);
        Assert.True(caught >= 0, $"{mutation}: {Mutants} schedules, and nothing was noticed.");
        TestContext.Current.SendDiagnosticMessage($"{mutation}: caught by seed {caught}");
    }

    [Fact]
    public void A_seed_gives_the_same_schedule_again()
    {
        for (var seed = 0; seed < 50; seed++)
        {
            var trace = Schedule.Run(seed, traced: true).TraceLines;
            Assert.NotEmpty(trace);
            Assert.Equal(trace, Schedule.Run(seed, traced: true).TraceLines);
        }
    }

    private static void AssertSafe(int count)
    {
        Dictionary<string, int> seen = new(StringComparer.Ordinal);
        for (var seed = 0; seed < count; seed++)
        {
            var world = Schedule.Run(seed);
            if (world.Violation is not null)
            {
                Assert.Fail($"Seed {seed}: {world.Violation}\n{string.Join('\n', Schedule.Run(seed, traced: true).TraceLines)}");
            }

            foreach (var (what, times) in world.Seen)
            {
                seen[what] = seen.GetValueOrDefault(what) + times;
            }
        }

        TestContext.Current.SendDiagnosticMessage(
            $"{count} schedules: "
                + $"{string.Join(", ", seen.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => $"{one.Key} {one.Value}"))}"
        );
        Assert.All(_events, what => Assert.True(seen.GetValueOrDefault(what) > 0, $"No schedule had: {what}"));
    }
}
