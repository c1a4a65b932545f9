using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;

namespace Processing.Worker.Live;

/// <summary>
/// Cycles through the addresses of a stream's input. A lost address is tried again first, because most broadcasters come back, then its
/// backup, and so on. After a round without input there is a delay: half a second, doubled up to eight.
/// </summary>
internal sealed class InputRing(IReadOnlyList<string?> urls)
{
    private static readonly TimeSpan _shortest = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan _longest = TimeSpan.FromSeconds(8);

    /// <summary>The platform's own ingest lets its players wait for the broadcaster, so that they miss nothing of the beginning.</summary>
    private static readonly TimeSpan _patienceWithOwn = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan _patienceAlone = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan _patienceAmongOthers = TimeSpan.FromSeconds(4);

    private int _current;
    private int _failed;

    /// <summary>True if broadcasters push to the platform's own ingest, which reports each push.</summary>
    public bool IsPushed => urls is [null];

    /// <summary><see langword="null"/> for the platform's own ingest, whose address depends on where the broadcaster is.</summary>
    public string? Current => urls[_current];

    public TimeSpan Patience =>
        urls.Count > 1 ? _patienceAmongOthers
        : IsPushed ? _patienceWithOwn
        : _patienceAlone;

    public void Gave() => _failed = 0;

    /// <summary>Notes that the current address gave no acceptable input, and moves to the next one.</summary>
    /// <returns>The delay before the next attempt.</returns>
    public TimeSpan GaveNothing()
    {
        _current = (_current + 1) % urls.Count;
        _failed++;
        var rounds = _failed / urls.Count;
        return rounds == 0 || _failed % urls.Count != 0
            ? TimeSpan.Zero
            : TimeSpan.FromTicks(Math.Min(_longest.Ticks, _shortest.Ticks << Math.Min(rounds - 1, 10)));
    }

    public static InputRing Of(ClaimedSession session, StreamOptions options)
    {
        IngestUrls ingest = new([options.IngestUrl, options.IngestPullUrl], []);
        var urls = session
            .Inputs.SelectMany(input => (string?[])[input.Url, input.BackupUrl])
            .Where(url => !string.IsNullOrEmpty(url))
            .Select(url => ingest.IsOwn(url!) ? null : url);
        return new([.. urls.Distinct()]);
    }
}
