using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Live;

namespace Processing.Worker.Live;

/// <summary>Why an input connection, and with it a generation, ended.</summary>
internal enum GenerationEnd
{
    NoInput,

    /// <summary>The broadcaster disconnected.</summary>
    InputEnded,

    /// <summary>The connection is open, but no data arrived for a while.</summary>
    InputStalled,

    /// <summary>The object store could not keep up with the recording. Its buffer is bounded, so the input was no longer read.</summary>
    StoreBehind,

    /// <summary>The object store rejected the recording. A broadcast that is not recorded must not continue unnoticed.</summary>
    StoreRefused,

    InputTooFast,

    /// <summary>A codec changed within the connection. The next connection begins with the new one.</summary>
    InputChanged,

    /// <summary>The input has no picture, or one that is not accepted.</summary>
    InputRefused,

    /// <summary>Several encoders in a row have failed without any output.</summary>
    EncoderFailed,

    /// <summary>The worker stops, the stream was completed, or the broadcast reached its maximum length.</summary>
    Stopped,

    /// <summary>The session ended, or another worker holds it.</summary>
    SessionOver,
}

/// <summary>
/// A part of a live stream with constant parameters: its own initialization segments, timestamps that continue those before, and a
/// discontinuity at its start. It gets its number with its first segments, so that numbers have no gaps. A connection has one or more
/// generations and one recording, in the folder of the first.
/// </summary>
/// <param name="index">Index of the generation within the lease.</param>
internal sealed class Generation(ClaimedSession session, int index)
{
    public ClaimedSession Session => session;

    public int Index => index;

    public int? Number { get; set; }

    public string KeyOf(string name) => ObjectKeys.StreamOutput(session.StreamId, session.LeaseToken, $"{index}/{name}");
}
