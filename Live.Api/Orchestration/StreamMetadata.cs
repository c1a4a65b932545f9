namespace Live.Api.Orchestration;

/// <summary>The limits and the normalization of a stream's metadata.</summary>
internal static class StreamMetadata
{
    /// <summary>The key whose value viewers must send. The value is a secret and appears in no event.</summary>
    public const string Entitlement = "entitlement";

    private const string VisibilityKey = "visibility";

    public const int MaxEntries = 64;

    public const int MaxKey = 64;

    public const int MaxValue = 1024;

    /// <summary>Total length of all keys and values.</summary>
    public const int MaxChars = 16 * 1024;

    /// <summary>Trims keys and values and drops empty ones. If two keys become equal, the first in ordinal order counts.</summary>
    public static IReadOnlyDictionary<string, string> Normalized(IReadOnlyDictionary<string, string> metadata)
    {
        SortedDictionary<string, string> normalized = new(StringComparer.Ordinal);
        foreach (var (key, value) in metadata.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            if (key.Trim() is { Length: > 0 } name && value.Trim() is { Length: > 0 } text)
            {
                normalized.TryAdd(name, text);
            }
        }

        // These two limit access, so every letter case counts, and the narrowest visibility. The keys that were sent stay.
        foreach (var (key, value) in normalized.ToList())
        {
            if (IsEntitlement(key))
            {
                normalized.TryAdd(Entitlement, value);
            }
            else if (
                key.Equals(VisibilityKey, StringComparison.OrdinalIgnoreCase)
                && VisibilityNames.Find(value.ToLowerInvariant()) is { } sent
                && !(VisibilityNames.Find(normalized.GetValueOrDefault(VisibilityKey)) > sent)
            )
            {
                normalized[VisibilityKey] = (sent.NeedsToken() ? Visibility.Private : sent).Name(); // no stream is internal
            }
        }

        return normalized;
    }

    /// <summary>The entries that events may contain.</summary>
    public static IReadOnlyDictionary<string, string> WithoutEntitlement(IReadOnlyDictionary<string, string> metadata) =>
        metadata.Where(pair => !IsEntitlement(pair.Key)).ToDictionary();

    public static bool IsEntitlement(string key) => key.Equals(Entitlement, StringComparison.OrdinalIgnoreCase);
}
