using State = Lifecycle.Contracts.Live.LiveSessionState;
using Trigger = Lifecycle.Contracts.Live.LiveSessionTrigger;

namespace Lifecycle.Contracts.Live;

/// <summary>
/// The states of a live session: the encoder's side of a live stream. It holds slots of the pool while it is reserved or encoding.
/// </summary>
public enum LiveSessionState
{
    /// <summary>Slots are reserved. Any worker with free slots, or with tasks that it can postpone, can claim the session.</summary>
    Reserved,

    /// <summary>A worker holds the lease. It waits for the input or encodes it.</summary>
    Encoding,

    /// <summary>The input could not be shown. The session holds no slots until the broadcaster pushes again.</summary>
    Parked,

    /// <summary>A broadcaster was admitted while the pool had no slot. It is recorded, and shown when Live.Api finds one.</summary>
    Waiting,

    /// <summary>The broadcast is over. Its recording is being made a video's source.</summary>
    Recording,

    /// <summary>Final.</summary>
    Closed,
}

public enum LiveSessionTrigger
{
    Provisioned,
    Claimed,
    GivenBack,
    LeaseExpired,
    Unusable,
    PushedAgain,
    NoSlot,
    Ended,
    NothingRecorded,
    Recorded,
    RecordingFailed,
}

/// <summary>Defines all allowed transitions of a live session.</summary>
public static class LiveSessionLifecycle
{
    public static StateTable<LiveSessionState, LiveSessionTrigger> Table { get; } =
        new(
            state => state.ToString().ToLowerInvariant(),
            [
                new(null, Trigger.Provisioned, State.Reserved, "the orchestrator's ProvisionEncoderInfrastructure", "workers poll"),
                new(State.Reserved, Trigger.Claimed, State.Encoding, "worker", "another worker, when the lease of 5 s runs out"),
                new(State.Encoding, Trigger.GivenBack, State.Reserved, "worker: shutting down", "workers poll"),
                new(State.Encoding, Trigger.LeaseExpired, State.Reserved, "any worker", "workers poll"),
                new(
                    State.Encoding,
                    Trigger.Unusable,
                    State.Parked,
                    "worker: this input cannot be shown, and nothing was shown before",
                    "the orchestrator gives the stream up after 15 min"
                ),
                new(State.Parked, Trigger.PushedAgain, State.Reserved, "Live.Api: a broadcaster has connected", "workers poll"),
                new(null, Trigger.NoSlot, State.Waiting, "Live.Api: a broadcaster has connected", "Live.Api polls"),
                new(State.Parked, Trigger.NoSlot, State.Waiting, "Live.Api: a broadcaster has connected", "Live.Api polls"),
                new(State.Waiting, Trigger.Provisioned, State.Reserved, "Live.Api: a slot is free", "workers poll"),
                new(State.Reserved, Trigger.Ended, State.Recording, "who ends the stream, where something was recorded", "workers poll"),
                new(State.Encoding, Trigger.Ended, State.Recording, "who ends the stream, where something was recorded", "workers poll"),
                new(State.Parked, Trigger.Ended, State.Recording, "who ends the stream, where something was recorded", "workers poll"),
                new(State.Waiting, Trigger.Ended, State.Recording, "who ends the stream, where something was recorded", "workers poll"),
                new(State.Reserved, Trigger.NothingRecorded, State.Closed, "who ends the stream"),
                new(State.Encoding, Trigger.NothingRecorded, State.Closed, "who ends the stream"),
                new(State.Parked, Trigger.NothingRecorded, State.Closed, "who ends the stream"),
                new(State.Waiting, Trigger.NothingRecorded, State.Closed, "who ends the stream"),
                new(State.Recording, Trigger.NothingRecorded, State.Closed, "worker: no push has usable video"),
                new(State.Recording, Trigger.Recorded, State.Closed, "worker", "another worker, when the lease runs out"),
                new(State.Recording, Trigger.RecordingFailed, State.Closed, "worker, out of attempts"),
            ]
        );

    /// <summary>The lease's duration without a heartbeat. Another worker continues within 10 s.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);

    public static bool HoldsSlots(LiveSessionState state) => state is LiveSessionState.Reserved or LiveSessionState.Encoding;
}
