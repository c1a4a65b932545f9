using System.Collections.Concurrent;

namespace Storage.Metadata.Nodes;

/// <summary>
/// Finds the node for an address in a commit: by its registration, by a configured alias, or by the <c>X-Node-ID</c> that the address
/// returns. Its content is then checked at the registered address, so a false id gains nothing.
/// </summary>
internal sealed class NodeAddresses(NodeDirectory directory, NodeClient client, TimeProvider time, IOptions<MetadataOptions> options)
{
    private const int MaxRemembered = 4096;

    private static readonly TimeSpan _askAgainAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan _askNobodyAgainAfter = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, string> _configured = ParseAliases(options.Value.Aliases);
    private readonly ConcurrentDictionary<string, (string? NodeId, long At)> _asked = new(StringComparer.OrdinalIgnoreCase);

    /// <returns><see langword="null"/> if the address is unknown.</returns>
    public async Task<KnownNode?> ResolveAsync(string text, CancellationToken ct)
    {
        if (!NodeUrl.TryNormalize(text, out var url))
        {
            return null;
        }

        var nodes = await directory.CurrentAsync(ct);
        if (nodes.ByUrl(url) is { } registered)
        {
            return registered;
        }

        return (_configured.GetValueOrDefault(url) ?? await AskedAsync(url, ct)) is { } id ? nodes.ById(id) : null;
    }

    private static Dictionary<string, string> ParseAliases(IList<string> aliases)
    {
        Dictionary<string, string> ids = new(StringComparer.OrdinalIgnoreCase);
        foreach (var alias in aliases)
        {
            var at = alias.LastIndexOf('=');
            if (NodeUrl.TryNormalize(alias[..at].Trim(), out var url))
            {
                ids[url] = alias[(at + 1)..].Trim();
            }
        }

        return ids;
    }

    private async ValueTask<string?> AskedAsync(string url, CancellationToken ct)
    {
        if (
            _asked.TryGetValue(url, out var known)
            && time.GetElapsedTime(known.At) < (known.NodeId is null ? _askNobodyAgainAfter : _askAgainAfter)
        )
        {
            return known.NodeId;
        }

        string? id = null;
        try
        {
            id = await client.PingAsync(url, ct);
        }
        catch (Exception exception) when (ChunkHttp.IsFailure(exception, ct))
        {
            // Unreachable addresses are cached too. Otherwise each commit that names one would wait again.
        }

        if (_asked.Count >= MaxRemembered)
        {
            _asked.Clear();
        }

        _asked[url] = (id, time.GetTimestamp());
        return id;
    }
}
