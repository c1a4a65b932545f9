namespace FaultRun.Clients;

/// <summary>The addresses in an HLS playlist.</summary>
internal sealed class Playlist(Uri address, string text)
{
    private readonly string[] _lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The variants of a multivariant playlist, or the segments of a media playlist.</summary>
    public IEnumerable<Uri> Items => _lines.Where(line => line[0] != '#').Select(line => new Uri(address, line));

    public IEnumerable<Uri> Tracks => Items.Concat(AddressesOf("#EXT-X-MEDIA:TYPE=AUDIO,"));

    public IEnumerable<Uri> Subtitles => AddressesOf("#EXT-X-MEDIA:TYPE=SUBTITLES,");

    public IEnumerable<Uri> Inits => AddressesOf("#EXT-X-MAP:");

    public long FirstSequence => ValuesOf("#EXT-X-MEDIA-SEQUENCE:").Select(long.Parse).FirstOrDefault();

    private IEnumerable<string> ValuesOf(string tag) =>
        _lines.Where(line => line.StartsWith(tag, StringComparison.Ordinal)).Select(line => line[tag.Length..]);

    private IEnumerable<Uri> AddressesOf(string tag) =>
        ValuesOf(tag).Select(value => new Uri(address, value.Split("URI=\"")[1].Split('"')[0]));
}
