using Lifecycle.Contracts.Media;
using Lifecycle.Store.Objects;
using VideoPlatform.Media;

namespace VideoPlatform.Management.Downloads;

/// <summary>
/// Keeps the headers of remuxed files, because each takes a read of every segment, and a player asks for many ranges. Requests for one
/// file share its header, and only unused headers are evicted, so the limit covers running downloads too.
/// </summary>
internal sealed class RemuxCache(ObjectStore objects, TimeProvider time) : IDisposable
{
    /// <summary>About 50 hours of video, whose headers have at most 20 bytes for each sample.</summary>
    private const long MaxSamples = 12_000_000;

    /// <summary>What a file is counted as at least, which bounds their number.</summary>
    private const long MinSamples = 10_000;

    private static readonly TimeSpan _planWithin = TimeSpan.FromMinutes(5);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _entries = [];
    private readonly SemaphoreSlim _planning = new(2);

    /// <summary>Returns the file, which stays in memory until the response has ended.</summary>
    /// <returns>Null if running downloads leave no room.</returns>
    public async Task<RemuxedMp4?> UseAsync(IReadOnlyList<Track> tracks, HttpResponse response, CancellationToken ct)
    {
        var key = string.Join(' ', tracks.Select(track => track.Init.Key));
        Task<RemuxedMp4> file;
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry))
            {
                entry = new(Math.Clamp(tracks.Sum(track => track.Segments.Sum(segment => (long)segment.Samples)), MinSamples, MaxSamples));
                if (!MakeRoom(entry.Samples))
                {
                    return null;
                }

                _entries.Add(key, entry);
            }

            file = entry.File is { IsFaulted: false, IsCanceled: false } known
                ? known
                : entry.File = Task.Run(() => PlanAsync(tracks), CancellationToken.None);
            entry.LastUsed = time.GetTimestamp();
            Interlocked.Increment(ref entry.Users);
            response.OnCompleted(() => Task.FromResult(Interlocked.Decrement(ref entry.Users)));
        }

        return await file.WaitAsync(ct);
    }

    public void Dispose() => _planning.Dispose();

    private bool MakeRoom(long samples)
    {
        var excess = _entries.Values.Sum(entry => entry.Samples) + samples - MaxSamples;
        var unused = _entries.Where(each => each.Value is { Users: 0, File.IsCompleted: true }).OrderBy(each => each.Value.LastUsed);
        foreach (var (key, entry) in unused.ToList().TakeWhile(_ => excess > 0))
        {
            _entries.Remove(key);
            excess -= entry.Samples;
        }

        return excess <= 0;
    }

    private async Task<RemuxedMp4> PlanAsync(IReadOnlyList<Track> tracks)
    {
        using CancellationTokenSource within = new(_planWithin, time);
        await _planning.WaitAsync(CancellationToken.None);
        try
        {
            return await RemuxedMp4.PlanAsync(tracks, async (stored, count) =>
            {
                var bytes = new byte[count];
                await using ObjectReadStream head = new(objects, stored.Key, count);
                await head.ReadExactlyAsync(bytes, within.Token);
                return bytes;
            });
        }
        catch (OperationCanceledException exception)
        {
            throw new TimeoutException("The object store did not send the segments' headers in time.", exception);
        }
        finally
        {
            _planning.Release();
        }
    }

    private sealed class Entry(long samples)
    {
        public Task<RemuxedMp4>? File;
        public long LastUsed;
        public int Users;

        public long Samples => samples;
    }
}
