using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace FaultRun.Clients;

/// <summary>Plays without an account, and records every response.</summary>
internal sealed class Player(Api api, History history, string folder)
{
    private readonly ConcurrentDictionary<Uri, bool> _served = new();
    private readonly ConcurrentDictionary<(long Sequence, Uri Address), bool> _liveSegments = new();
    private readonly ConcurrentDictionary<string, int> _versions = new();

    /// <summary>Makes <see cref="DecodeAsync"/> wait for this version or a later one, because caches can have an earlier one.</summary>
    public void ExpectVersion(string video, int version) => _versions[video] = version;

    /// <summary>Loads every track of a READY video and decodes it.</summary>
    public async Task DecodeAsync(string video, string query = "")
    {
        Uri manifest = new(api.Gateway, $"/stream/{video}/manifest{query}");
        var isEdited = _versions.TryGetValue(video, out var version);
        var top = await Wait.ForResultAsync($"version {version} of {video}", async () =>
        {
            var text = (await RequireAsync(manifest)).Text;
            return version < 2 || text.Split("/v").Any(rest => int.TryParse(rest.Split('-')[0], out var shown) && shown >= version)
                ? new Playlist(manifest, text)
                : null;
        });
        await (isEdited ? LoadCaptionsAsync(video, top) : Task.CompletedTask);
        foreach (var track in top.Tracks)
        {
            Playlist playlist = new(track, (await RequireAsync(track)).Text);
            var file = Path.Combine(folder, $"{Guid.NewGuid()}.mp4");
            foreach (var segment in playlist.Inits.Concat(playlist.Items))
            {
                await File.AppendAllBytesAsync(file, (await RequireAsync(segment)).Body);
            }

            history.Add(await Decoder.DecodeAsync(video, file, readsNumbers: isEdited));
            File.Delete(file);
        }
    }

    /// <summary>Loads the new segments of a video that is still being processed.</summary>
    public async Task PlayEarlyAsync(string video)
    {
        await foreach (var (_, playlist) in TracksAsync($"/stream/{video}/manifest?early=1"))
        {
            await Task.WhenAll(playlist.Inits.Concat(playlist.Items).Where(segment => !_served.ContainsKey(segment)).Select(FetchAsync));
        }
    }

    /// <returns>Whether the stream had a new segment.</returns>
    public async Task<bool> PlayLiveAsync(string stream)
    {
        var hasPlayed = false;
        await foreach (var (track, playlist) in TracksAsync($"/stream/{stream}/manifest"))
        {
            await Task.WhenAll(playlist.Inits.Where(init => !_served.ContainsKey(init)).Select(FetchAsync));
            foreach (var (index, segment) in playlist.Items.Index())
            {
                var sequence = playlist.FirstSequence + index;
                if (!_liveSegments.ContainsKey((sequence, segment)) && await FetchAsync(segment) is { Status: 200 } reply)
                {
                    history.Add(new LiveSegmentSeen(track.AbsolutePath, sequence, segment.AbsolutePath, DecodeTimeOf(reply.Body)));
                    _liveSegments[(sequence, segment)] = hasPlayed = true;
                }
            }
        }

        return hasPlayed;
    }

    /// <summary>Requests an address that was served before, even if its video is now private or deleted.</summary>
    public async Task RevisitAsync(Random random)
    {
        if (_served.Keys.GroupBy(SubjectOf).ToList() is { Count: > 0 } subjects)
        {
            var addresses = subjects[random.Next(subjects.Count)].ToList();
            var address = addresses[random.Next(addresses.Count)];
            await Task.WhenAll(FetchAsync(address), FetchAsync(address)); // a cache treats a concurrent request differently
        }
    }

    public Task RevisitAllAsync() => Parallel.ForEachAsync(_served.Keys, async (address, _) => await InsistAsync(address));

    private static string SubjectOf(Uri address) => address.AbsolutePath.Split('/')[2];

    private static long DecodeTimeOf(ReadOnlySpan<byte> segment)
    {
        var box = segment[segment.IndexOf("tfdt"u8)..];
        return box[4] == 1 ? BinaryPrimitives.ReadInt64BigEndian(box[8..]) : BinaryPrimitives.ReadUInt32BigEndian(box[8..]);
    }

    private async IAsyncEnumerable<(Uri Address, Playlist Playlist)> TracksAsync(string path)
    {
        Uri manifest = new(api.Gateway, path);
        foreach (var track in await FetchAsync(manifest) is { Status: 200 } top ? new Playlist(manifest, top.Text).Tracks : [])
        {
            if (await FetchAsync(track) is { Status: 200 } reply)
            {
                yield return (track, new(track, reply.Text));
            }
        }
    }

    private async Task LoadCaptionsAsync(string video, Playlist top)
    {
        List<string> files = [];
        foreach (var track in top.Subtitles)
        {
            foreach (var file in new Playlist(track, (await RequireAsync(track)).Text).Items)
            {
                files.Add((await RequireAsync(file)).Text);
            }
        }

        history.Add(new CaptionsLoaded(video, string.Join('\n', files)));
    }

    private async Task<Reply> RequireAsync(Uri address) => (await InsistAsync(address)).Expect(200);

    private Task<Reply> InsistAsync(Uri address) => Wait.ForResultAsync(address.AbsolutePath, () => FetchAsync(address));

    private async Task<Reply?> FetchAsync(Uri address)
    {
        var sentAt = history.Now;
        if (await api.TryAsync(new(HttpMethod.Get, address)) is not { } reply)
        {
            return null;
        }

        var hasToken = address.Query.Contains("token=", StringComparison.Ordinal);
        var isSegment = reply.Status == 200 && address.Segments.Contains("segment/");
        var digest = isSegment ? Convert.ToHexStringLower(SHA256.HashData(reply.Body)) : null;
        history.Add(new Fetched(SubjectOf(address), address.AbsolutePath, hasToken, sentAt, reply.Status, digest));
        if (reply.Status == 200 && !hasToken)
        {
            _served[address] = true;
        }

        return reply;
    }
}
