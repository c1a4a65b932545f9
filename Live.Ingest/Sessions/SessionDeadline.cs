using Live.Ingest.Rtmp;

namespace Live.Ingest.Sessions;

/// <summary>Limits the time for what a session expects next from its client. Each expectation replaces the previous one.</summary>
internal sealed class SessionDeadline(RtmpWriter writer, IngestOptions options, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan _never = Timeout.InfiniteTimeSpan;

    private readonly CancellationTokenSource _expiry = new(_never, time);
    private readonly ITimer _ping = time.CreateTimer(_ => writer.Send(ServerMessages.Ping), null, _never, _never);

    public CancellationToken Expired => _expiry.Token;

    /// <summary>What is expected, for the log.</summary>
    public string Expected { get; private set; } = "";

    public void ExpectStart()
    {
        _ping.Change(_never, _never);
        Expect("a publish or play command", options.StartTimeoutSeconds);
    }

    public void ExpectMedia() => Expect("audio or video", options.IdleTimeoutSeconds);

    /// <summary>An SRT or WHIP push without audio has no media until its second key frame.</summary>
    public void ExpectKeyFrame() => Expect("a key frame", 2 * options.IdleTimeoutSeconds);

    /// <summary>A player has nothing to send while it waits for a broadcast, so only a ping shows whether it is still there.</summary>
    public void ExpectPong()
    {
        _ping.Change(TimeSpan.FromSeconds(options.PingSeconds), _never);
        Expect("the response to a ping", options.PingSeconds + options.PingTimeoutSeconds);
    }

    /// <summary>Stops the clock while the client waits for the server.</summary>
    public void Suspend() => _expiry.CancelAfter(_never);

    public void Dispose()
    {
        _ping.Dispose();
        _expiry.Dispose();
    }

    private void Expect(string what, double seconds)
    {
        Expected = what;
        _expiry.CancelAfter(TimeSpan.FromSeconds(seconds));
    }
}
