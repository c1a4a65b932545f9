using System.Text.RegularExpressions;

namespace Lifecycle.Contracts.Live;

/// <summary>
/// Validates the URLs from which encoders pull their input. Strangers send them and ffmpeg opens them, so only what is known to be harmless
/// is allowed: no credentials before the host, no characters that start ffmpeg options, and SRT only in caller mode.
/// </summary>
/// <param name="ownUrls">The addresses of the platform's own ingest, as <c>rtmp://HOST:PORT/live</c>. Empty ones are ignored.</param>
/// <param name="allowedHosts">Entries of the form <c>host</c> or <c>host:port</c>.</param>
public sealed partial class IngestUrls(IEnumerable<string> ownUrls, IEnumerable<string> allowedHosts)
{
    public const int MaxUrl = 2048;

    /// <summary>ffmpeg's SRT options that neither listen nor read files.</summary>
    private static readonly string[] _srtOptions = ["streamid", "passphrase", "pbkeylen", "latency", "mode"];

    private readonly Uri[] _own = [.. ownUrls.Where(url => url.Length > 0).Select(url => new Uri(url))];
    private readonly HashSet<string> _allowed = new(allowedHosts, StringComparer.OrdinalIgnoreCase);

    /// <summary>The supported protocols, which are also the URL schemes.</summary>
    public static IReadOnlyList<string> Protocols { get; } = ["rtmp", "rtmps", "srt"];

    /// <summary>Whether the address is the platform's own ingest.</summary>
    public bool IsOwn(string url) => Parse(url) is { } uri && Own(uri) is not null;

    /// <summary>Whether the platform's own ingest is a stream's only input.</summary>
    public bool AreOwn(IEnumerable<IngestEndpoint> inputs) =>
        inputs.All(input => IsOwn(input.Url) && (string.IsNullOrEmpty(input.BackupUrl) || IsOwn(input.BackupUrl)));

    /// <param name="url">The URL as the broadcaster sent it.</param>
    /// <param name="kept">The URL to use. For the platform's own ingest it has no query, because the query can contain the stream's
    /// key.</param>
    /// <returns>The error, as the end of a sentence that begins with the field's name, or <see langword="null"/> if the URL is
    /// allowed.</returns>
    public string? Refusal(string streamId, string protocol, string url, out string kept)
    {
        kept = url;
        if (Parse(url) is not { } uri)
        {
            return $"must be a URI such as {protocol}://host:port/path, of at most {MaxUrl} characters.";
        }

        if (uri.Scheme != protocol)
        {
            return $"must begin with {protocol}://, to match the protocol.";
        }

        if (Own(uri) is { } own)
        {
            kept = $"{own.GetLeftPart(UriPartial.Path).TrimEnd('/')}/{streamId}";
            return uri.AbsolutePath == new Uri(kept).AbsolutePath
                ? null
                : $"must be {kept}, the stream's URL on the platform's own ingest.";
        }

        if (!_allowed.Contains(uri.Host) && !_allowed.Contains($"{uri.Host}:{PortOf(uri)}"))
        {
            return "names a host that is not allowed.";
        }

        return protocol == "srt" ? SrtRefusal(uri) : null;
    }

    private static string? SrtRefusal(Uri uri)
    {
        if (uri.Port <= 0)
        {
            return "needs a port.";
        }

        foreach (var option in uri.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            var name = option.Split('=')[0];
            if (!_srtOptions.Contains(name) || (name == "mode" && option != "mode=caller"))
            {
                return $"has the option {name}, which is not allowed.";
            }
        }

        return null;
    }

    private static Uri? Parse(string url) =>
        url.Length <= MaxUrl && Shape().IsMatch(url) && Uri.TryCreate(url, UriKind.Absolute, out var uri) && uri.Host.Length > 0
            ? uri
            : null;

    private Uri? Own(Uri uri) =>
        Array.Find(_own, own =>
            own.Scheme == uri.Scheme && PortOf(own) == PortOf(uri) && string.Equals(own.Host, uri.Host, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns the URL's port, its scheme's default port, or -1 if there is neither.</summary>
    public static int PortOf(Uri uri) =>
        (uri.Port, uri.Scheme) switch
        {
            (> 0, _) => uri.Port,
            (_, "rtmp") => 1935,
            (_, "rtmps") => 443,
            _ => -1,
        };

    /// <summary>Matches a scheme, host, port, path and query of characters that need no quoting. Rejects user info and fragments.</summary>
    [GeneratedRegex(
        @"^[a-z]{3,5}://(?:[A-Za-z0-9.\-]+|\[[0-9A-Fa-f:.]+\])(?::[0-9]{1,5})?"
            + @"(?:/[A-Za-z0-9\-._~!$&()*+,;=:@%/]*)?(?:\?[A-Za-z0-9\-._~!$&()*+,;=:@%/?]*)?\z",
        RegexOptions.None,
        1000
    )]
    private static partial Regex Shape();
}
