using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using EndToEnd.Tests.Crashes;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Videos;
using Testing.Media;

namespace EndToEnd.Tests.Streaming;

/// <summary>Plays a video while it is processed and the processes that do this are killed.</summary>
public sealed class EarlyPlay(Platform platform)
{
    private const int SourceSeconds = 120;

    private static readonly TimeSpan _answersWithin = TimeSpan.FromMinutes(1);

    private static readonly int _kills = Amount.Of(usual: 6, full: 20);

    private static readonly string[] _victims = [.. Platform.Workers, "streaming-api-1", "streaming-api-2", "gateway"];

    private readonly Random _random = RunOrder.NewRandom();

    [Fact]
    [Trait("Category", "Long")]
    public async Task Every_entry_that_was_ever_listed_can_be_loaded_and_is_in_the_finished_version()
    {
        await Pool.IdleAsync(platform);
        var source = await File.ReadAllBytesAsync(
            await Sources.ClipAsync(
                "long",
                "mp4",
                Sources.Picture("25", SourceSeconds, size: "854x480"),
                Sources.Sine(SourceSeconds),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -b:v 500k -c:a aac"
            ),
            Ct
        );
        for (var killed = 0; killed < _kills; )
        {
            killed += await PlayAsync(source, _kills - killed);
        }
    }

    /// <summary>Uploads a video, and kills processes until it has been played.</summary>
    /// <returns>The number of kills.</returns>
    private async Task<int> PlayAsync(byte[] source, int maxKills)
    {
        var video = await platform.Http.UploadAsync(source);
        var watching = WatchAsync(platform.ManifestOf(video));
        var killed = 0;
        for (; killed < maxKills && !watching.IsCompleted; killed++)
        {
            var victim = _victims[_random.Next(_victims.Length)];
            TestContext.Current.TestOutputHelper?.WriteLine(victim);
            await platform.KillAsync(victim).WaitAsync(Library.EndsWithin, Ct);
        }

        var loaded = await watching;
        Assert.NotEqual(0, killed);
        var published = await platform.Store.Get<VideoStore>().PublishedAsync(video, Ct);
        var version = JsonSerializer.Deserialize(published!.Catalogue!, MediaJson.Default.Catalogue)!;
        Assert.Equal(version.Tracks.Sum(track => track.Segments.Count + 1), loaded.Count);
        foreach (var (name, content) in loaded)
        {
            Assert.True(SegmentId.TryParse(name, out var id), name);
            Assert.Equal(version.Find(id)?.Sha256, Convert.ToHexStringLower(SHA256.HashData(content)));
        }

        await new CrashChecks(platform).CheckAsync(source, video);
        return killed;
    }

    /// <summary>Loads every entry as soon as a playlist lists it, until all playlists have ended.</summary>
    /// <returns>The segments by name.</returns>
    private async Task<Dictionary<string, byte[]>> WatchAsync(Uri manifest)
    {
        Dictionary<string, byte[]> loaded = new(StringComparer.Ordinal);
        Dictionary<Uri, string> playlists = [];
        Uri early = new(manifest, "manifest?early=1");
        await Poll.UntilAsync(
            async () =>
            {
                var (status, _) = await AskAsync(early);
                Assert.True(status is HttpStatusCode.OK or HttpStatusCode.Conflict, $"{early}: {status}");
                return status;
            },
            status => status == HttpStatusCode.OK,
            Library.EndsWithin,
            "something to play"
        );
        await Poll.UntilAsync(
            async () =>
            {
                // Players keep the addresses with which they have begun. The finished version's are added in the end.
                var multivariant = await TextAsync(early);
                foreach (var playlist in AddressesIn(early, multivariant))
                {
                    playlists.TryAdd(playlist, "");
                }

                foreach (var playlist in playlists.Keys.ToList())
                {
                    var text = await TextAsync(playlist);
                    Assert.StartsWith(EntriesOf(playlists[playlist]), EntriesOf(text), StringComparison.Ordinal);
                    playlists[playlist] = text;
                    foreach (var segment in AddressesIn(playlist, text).Where(segment => !loaded.ContainsKey(segment.Segments[^1])))
                    {
                        loaded.Add(segment.Segments[^1], await LoadAsync(segment));
                    }
                }

                return !multivariant.Contains("early=1", StringComparison.Ordinal)
                    && playlists.Values.All(text => text.Contains("#EXT-X-PLAYLIST-TYPE:VOD", StringComparison.Ordinal));
            },
            Timely.Within(SourceSeconds),
            "the end of all playlists"
        );
        return loaded;
    }

    private async Task<string> TextAsync(Uri playlist)
    {
        var text = System.Text.Encoding.UTF8.GetString(await LoadAsync(playlist));
        HlsRules.Check($"{playlist}", text);
        return text;
    }

    private async Task<byte[]> LoadAsync(Uri address)
    {
        var (status, content) = await AskAsync(address);
        Assert.True(status == HttpStatusCode.OK, $"{address}: {status}");
        return content;
    }

    /// <summary>Repeats a request until it is answered, because killing the gateway or a replica breaks connections.</summary>
    private Task<(HttpStatusCode Status, byte[] Content)> AskAsync(Uri address) =>
        Poll.UntilAsync(
            async () =>
            {
                try
                {
                    using var answer = await platform.Http.GetAsync(address, Ct);
                    return (Status: answer.StatusCode, Content: await answer.Content.ReadAsByteArrayAsync(Ct));
                }
                catch (HttpRequestException)
                {
                    return default;
                }
            },
            answer => answer.Content is not null,
            _answersWithin,
            $"an answer from {address}"
        );

    /// <summary>What follows the playlist's head, without the end.</summary>
    private static string EntriesOf(string playlist) =>
        playlist.Length == 0
            ? ""
            : playlist[playlist.IndexOf("#EXT-X-MAP", StringComparison.Ordinal)..]
                .Replace("#EXT-X-ENDLIST\n", "", StringComparison.Ordinal);

    private static IEnumerable<Uri> AddressesIn(Uri playlist, string text) =>
        text.Split('\n')
            .Select(line => line.Contains("URI=\"", StringComparison.Ordinal) ? line.Split("URI=\"")[1].Split('"')[0] : line)
            .Where(line => line is [not '#', ..])
            .Select(line => new Uri(playlist, line));
}
