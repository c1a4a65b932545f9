using System.Security.Cryptography;
using System.Text;

namespace Lifecycle.Store.Live;

/// <summary>
/// Derives the keys with which only workers can play streams from the platform's own ingest: <c>{IngestPullUrl}/{streamId}?key=KEY</c>.
/// </summary>
public sealed class PlayKeys(IOptions<StreamOptions> options)
{
    /// <summary>One for each accepted secret. The first one is for new keys.</summary>
    private readonly byte[][] _keys =
    [
        .. from secret in options.Value.PlaySecret.Split('|', StringSplitOptions.RemoveEmptyEntries)
        select HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), 32, info: "videoplatform stream-play"u8.ToArray()),
    ];

    /// <exception cref="InvalidOperationException">Streams:PlaySecret is not set.</exception>
    public string KeyOf(string streamId) =>
        StreamMac.Of(
            _keys.FirstOrDefault()
                ?? throw new InvalidOperationException("Streams:PlaySecret is not set: workers cannot play from the ingest."),
            streamId
        );

    /// <summary>Returns the URL from which a worker pulls a stream from the platform's own ingest.</summary>
    /// <param name="ingest">HOST:PORT of one of several ingests, or empty for their common address.</param>
    public string PullUrlOf(string streamId, string ingest) =>
        $"{(ingest is "" ? options.Value.InnerIngestUrl.TrimEnd('/') : $"rtmp://{ingest}/live")}/{streamId}?key={KeyOf(streamId)}";

    public bool Matches(string streamId, string key) => Array.Exists(_keys, each => StreamMac.Matches(each, streamId, key));
}
