namespace VideoPlatform.ServiceDefaults;

public static class BearerRequests
{
    private const string Scheme = "Bearer ";

    /// <returns>The credential in <c>Authorization: Bearer</c>, or <see langword="null"/> if there is none.</returns>
    public static string? BearerCredential(this HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        return header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) ? header[Scheme.Length..].Trim() : null;
    }
}
