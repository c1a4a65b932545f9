using Lifecycle.Contracts;

namespace Lifecycle.Tests;

/// <summary>The rules that all state tables share, shown with a door.</summary>
public sealed class StateTableTests
{
    private static readonly StateTable<Door, DoorTrigger> _table = new(
        state => state.ToString().ToLowerInvariant(),
        [
            new(Door.Open, DoorTrigger.Close, Door.Closed, "a visitor"),
            new(Door.Closed, DoorTrigger.Lock, Door.Locked, "the owner"),
            new(null, DoorTrigger.Build, Door.Open, "a joiner"),
        ]
    );

    public enum Door
    {
        Open,
        Closed,
        Locked,
    }

    public enum DoorTrigger
    {
        Build,
        Close,
        Lock,
    }

    [Fact]
    public void Only_a_trigger_without_a_state_before_it_creates()
    {
        Assert.Equal("open", _table.InitialName(DoorTrigger.Build));
        Assert.Throws<ArgumentException>(() => _table.Initial(DoorTrigger.Close));
    }

    [Theory]
    [InlineData(Door.Closed, DoorTrigger.Close, TransitionOutcome.AlreadyThere)]
    [InlineData(Door.Locked, DoorTrigger.Close, TransitionOutcome.NotAllowed)]
    [InlineData(Door.Open, DoorTrigger.Lock, TransitionOutcome.NotAllowed)]
    [InlineData(Door.Open, DoorTrigger.Build, TransitionOutcome.NotAllowed)]
    public void A_repeated_trigger_is_told_from_a_wrong_one(Door state, DoorTrigger trigger, TransitionOutcome outcome)
    {
        Assert.Null(_table.Next(state, trigger));
        Assert.Equal(outcome, _table.Refusal(state, trigger));
    }

    [Fact]
    public void A_state_of_a_newer_version_is_named() =>
        Assert.Contains("'ajar'", Assert.Throws<FormatException>(() => _table.Parse("ajar")).Message, StringComparison.Ordinal);
}
