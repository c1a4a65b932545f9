using System.Globalization;
using System.Text;
using Xunit;

namespace Testing.Media;

/// <summary>A finished video as a player sees it: read only from its multivariant playlist, in a file or on a server.</summary>
public sealed class HlsVideo
{
    private HlsVideo(Uri manifest, IReadOnlyList<HlsTrack> tracks) => (Manifest, Tracks) = (manifest, tracks);

    public Uri Manifest { get; }

    public IReadOnlyList<HlsTrack> Tracks { get; }

    public IEnumerable<HlsTrack> Video => Tracks.Where(track => track.Attributes.ContainsKey("RESOLUTION"));

    public IEnumerable<HlsTrack> Audio => Tracks.Where(track => !track.Attributes.ContainsKey("RESOLUTION"));

    /// <summary>Arguments for ffmpeg and ffprobe to read the video.</summary>
    public IEnumerable<string> Input => HlsTrack.InputOf(Manifest);

    /// <param name="isOfRelease">Whether an earlier release serves it, which does not follow all of today's rules.</param>
    public static async Task<HlsVideo> OpenAsync(Uri manifest, bool isOfRelease = false)
    {
        var tracks = new List<HlsTrack>();
        var lines = await HlsTrack.LinesAsync(manifest, isOfRelease);
        for (var i = 0; i < lines.Length; i++)
        {
            if (
                lines[i].StartsWith("#EXT-X-MEDIA:", StringComparison.Ordinal)
                && HlsTrack.AttributesOf(lines[i])["TYPE"] != "CLOSED-CAPTIONS"
            )
            {
                var attributes = HlsTrack.AttributesOf(lines[i]);
                tracks.Add(await HlsTrack.OpenAsync(new(manifest, attributes["URI"]), attributes, isOfRelease));
            }
            else if (lines[i].StartsWith("#EXT-X-STREAM-INF:", StringComparison.Ordinal))
            {
                tracks.Add(await HlsTrack.OpenAsync(new(manifest, lines[i + 1]), HlsTrack.AttributesOf(lines[i]), isOfRelease));
            }
        }

        foreach (var line in lines.Where(line => line.StartsWith("#EXT-X-I-FRAME-STREAM-INF:", StringComparison.Ordinal)))
        {
            await HlsTrack.LinesAsync(new(manifest, HlsTrack.AttributesOf(line)["URI"]), isOfRelease);
        }

        Assert.True(
            isOfRelease || tracks.DistinctBy(track => track.TargetSeconds).Count() <= 1,
            $"RFC 8216, 6.2.4: one target duration for all of {manifest}"
        );
        return new(manifest, tracks);
    }
}

/// <param name="Seconds">From its EXTINF.</param>
public sealed record HlsSegment(double Seconds, byte[] Content);

/// <summary>A media playlist with its segments.</summary>
/// <param name="Attributes">From its line in the multivariant playlist, without quotes.</param>
public sealed record HlsTrack(
    string Name,
    Uri Playlist,
    IReadOnlyDictionary<string, string> Attributes,
    int TargetSeconds,
    byte[] Init,
    IReadOnlyList<HlsSegment> Segments
)
{
    private static readonly HttpClient _http = LocalClient.Create();

    public double Seconds => Segments.Sum(segment => segment.Seconds);

    public double PeakBandwidth => Segments.Max(segment => segment.Content.Length * 8 / segment.Seconds);

    public double AverageBandwidth => Segments.Sum(segment => (long)segment.Content.Length) * 8 / Seconds;

    public IEnumerable<string> Input => InputOf(Playlist);

    public SampleTimes Times => SampleTimes.Read([Init, .. Segments.Select(segment => segment.Content)]);

    internal static IEnumerable<string> InputOf(Uri playlist) =>
        playlist.IsFile ? ["-allowed_extensions", "ALL", "-i", playlist.LocalPath] : ["-i", playlist.AbsoluteUri];

    /// <summary>Reads a playlist and checks it against <see cref="HlsRules"/>.</summary>
    internal static async Task<string[]> LinesAsync(Uri playlist, bool isOfRelease)
    {
        var text = Encoding.UTF8.GetString(await ReadAsync(playlist));
        if (!isOfRelease)
        {
            HlsRules.Check(playlist.ToString(), text);
        }

        return text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    internal static Dictionary<string, string> AttributesOf(string line) =>
        HlsText
            .Attributes(line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..])
            .ToDictionary(values => values.Key, values => values.Single().Trim('"'), StringComparer.Ordinal);

    internal static async Task<HlsTrack> OpenAsync(Uri playlist, IReadOnlyDictionary<string, string> attributes, bool isOfRelease)
    {
        var name = Path.GetFileNameWithoutExtension(playlist.AbsolutePath);
        var (seconds, target, init, segments) = (0d, 0, Array.Empty<byte>(), new List<HlsSegment>());
        foreach (var line in await LinesAsync(playlist, isOfRelease))
        {
            if (line.StartsWith("#EXT-X-TARGETDURATION:", StringComparison.Ordinal))
            {
                target = int.Parse(line.Split(':')[1], CultureInfo.InvariantCulture);
            }
            else if (line.StartsWith("#EXT-X-MAP:", StringComparison.Ordinal))
            {
                init = await ReadAsync(new(playlist, AttributesOf(line)["URI"]));
            }
            else if (line.StartsWith("#EXTINF:", StringComparison.Ordinal))
            {
                seconds = double.Parse(line[8..].TrimEnd(','), CultureInfo.InvariantCulture);
            }
            else if (!line.StartsWith('#'))
            {
                segments.Add(new(seconds, await ReadAsync(new(playlist, line))));
            }
        }

        return new(name, playlist, attributes, target, init, segments);
    }

    private static Task<byte[]> ReadAsync(Uri address) =>
        address.IsFile ? File.ReadAllBytesAsync(address.LocalPath) : _http.GetByteArrayAsync(address);
}
