namespace VideoPlatform.Management;

/// <summary>The request header <c>Idempotency-Key</c>.</summary>
public static class IdempotencyHeader
{
    public static string Rule { get; } = $"Idempotency-Key must be 1 to {Limits.IdempotencyKeyChars} printable ASCII characters.";

    /// <param name="key">The key, or <see langword="null"/> if the header is absent.</param>
    /// <returns><see langword="false"/> if the header is invalid.</returns>
    public static bool TryRead(HttpRequest request, out string? key)
    {
        var values = request.Headers["Idempotency-Key"];
        key = values.Count == 0 ? null : values.ToString();
        return key is null || (values.Count == 1 && key.Length is > 0 and <= Limits.IdempotencyKeyChars && key.IsPrintableAscii());
    }
}
