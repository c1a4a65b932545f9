using System.Collections.Frozen;

namespace Lifecycle.Contracts;

/// <summary>An allowed transition. <paramref name="From"/> is null if the transition creates the entity.</summary>
/// <param name="Who">The component that makes the transition.</param>
/// <param name="Rescue">The component that moves a stuck entity on.</param>
public sealed record Transition<TState, TTrigger>(TState? From, TTrigger Trigger, TState To, string Who, string Rescue = "-")
    where TState : struct, Enum
    where TTrigger : struct, Enum;

/// <summary>
/// Defines all states and transitions of one kind of entity. Code changes states only through <see cref="Next"/>. Tests compare
/// docs/developing/lifecycle.md and the schema's check constraints with this table.
/// </summary>
public sealed class StateTable<TState, TTrigger>
    where TState : struct, Enum
    where TTrigger : struct, Enum
{
    private readonly FrozenDictionary<(TState, TTrigger), TState> _moves;
    private readonly FrozenDictionary<TState, string> _names;
    private readonly FrozenDictionary<string, TState> _states;

    /// <param name="name">Returns a state's name in the database and on the wire.</param>
    public StateTable(Func<TState, string> name, IReadOnlyList<Transition<TState, TTrigger>> transitions)
    {
        Transitions = transitions;
        _names = Enum.GetValues<TState>().ToFrozenDictionary(state => state, name);
        _states = _names.ToFrozenDictionary(pair => pair.Value, pair => pair.Key);
        _moves = transitions.Where(t => t.From is not null).ToFrozenDictionary(t => (t.From!.Value, t.Trigger), t => t.To);
    }

    public IReadOnlyList<Transition<TState, TTrigger>> Transitions { get; }

    /// <summary>The names of all states, in the order of the enum.</summary>
    public IEnumerable<string> Names => Enum.GetValues<TState>().Select(NameOf);

    /// <returns>The state that <paramref name="trigger"/> leads to, or <see langword="null"/> if <paramref name="from"/> does not allow
    /// it.</returns>
    public TState? Next(TState from, TTrigger trigger) => _moves.TryGetValue((from, trigger), out var to) ? to : null;

    /// <summary>Returns the first state of an entity that <paramref name="trigger"/> creates.</summary>
    /// <exception cref="ArgumentException">The trigger creates no entity.</exception>
    public TState Initial(TTrigger trigger) =>
        Transitions.FirstOrDefault(t => t.From is null && t.Trigger.Equals(trigger))?.To
        ?? throw new ArgumentException($"{trigger} does not create anything.", nameof(trigger));

    /// <summary>Returns the name of the first state of an entity that <paramref name="trigger"/> creates.</summary>
    public string InitialName(TTrigger trigger) => NameOf(Initial(trigger));

    /// <summary>Returns the name of the state that <paramref name="trigger"/> leads to. <paramref name="from"/> must allow it.</summary>
    public string NameAfter(TState from, TTrigger trigger) => NameOf(Next(from, trigger)!.Value);

    /// <summary>Returns the triggers that <paramref name="state"/> allows, as listed in a 409 response.</summary>
    public IReadOnlyList<TTrigger> AllowedIn(TState state) =>
        [.. Transitions.Where(t => t.From is { } from && from.Equals(state)).Select(t => t.Trigger)];

    /// <summary>
    /// Says why a transition is not in the table: the entity is already where <paramref name="trigger"/> leads, or its state does not allow
    /// it.
    /// </summary>
    public TransitionOutcome Refusal(TState state, TTrigger trigger) =>
        Transitions.Any(t => t.From is not null && t.Trigger.Equals(trigger) && t.To.Equals(state))
            ? TransitionOutcome.AlreadyThere
            : TransitionOutcome.NotAllowed;

    /// <summary>Returns the state's name in the database and on the wire.</summary>
    public string NameOf(TState state) => _names[state];

    /// <returns>The state with this name, or <see langword="null"/> if there is none.</returns>
    public TState? Find(string name) => _states.TryGetValue(name, out var state) ? state : null;

    /// <exception cref="FormatException">No state has this name: a newer version wrote the row.</exception>
    public TState Parse(string name) => Find(name) ?? throw new FormatException($"'{name}' is not a known {typeof(TState).Name}.");
}

public enum TransitionOutcome
{
    /// <summary>The transition was made. It is durable once its transaction commits.</summary>
    Moved,

    /// <summary>The entity is already in the target state. For a repeated message, this is a success.</summary>
    AlreadyThere,

    /// <summary>The state does not allow the trigger (409).</summary>
    NotAllowed,

    /// <summary>The entity does not exist (404).</summary>
    Missing,
}
