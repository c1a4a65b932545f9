using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace FaultRun.Clients;

/// <summary>Plays without an account, and records every response.</summary>
internal sealed class Player(Api api, History history, string folder)
{
    private readonly ConcurrentDictionary<Uri, bool> _served = new();
    private readonly ConcurrentDictionary<(long Sequence, Uri Address), bool> _liveSegments = new();

    /// <summary>Loads every track of a READY video and decodes it.</summary>
    public async Task DecodeAsync(string video, string query = "")
    {
        Uri manifest = new(api.Gateway, $"/stream/{video}/manifest{query}");
        foreach (var track in new Playlist(manifest, (await RequireAsync(manifest)).Text).Tracks)
        {
            Playlist playlist = new(track, (await RequireAsync(track)).Text);
            var file = Path.Combine(folder, $"{Guid.NewGuid()}.mp4");
            foreach (var segment in playlist.Inits.Concat(playlist.Items))
            {
                await File.AppendAllBytesAsync(file, (await RequireAsync(segment)).Body);
            }

            var (_, output, errors) = await Command.TryAsync([
                .. "ffprobe -v error -count_frames -show_entries stream=codec_type,nb_read_frames -of csv=p=0".Split(' '),
                file,
            ]);
            var fields = output.Split(',');
            history.Add(new Decoded(video, fields[0] == "audio", int.TryParse(fields.ElementAtOrDefault(1), out var n) ? n : 0, errors));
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

    private async Task<Reply> RequireAsync(Uri address)
    {
        Reply? reply = null;
        await Wait.ForAsync(address.AbsolutePath, async () => (reply = await FetchAsync(address)) is not null);
        return reply!.Expect(200);
    }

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
