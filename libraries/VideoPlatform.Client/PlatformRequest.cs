using System.Net;

namespace VideoPlatform.Client;

/// <summary>A call of any route, for what the typed methods lack.</summary>
/// <param name="Path">Begins with a slash, and can have a query.</param>
/// <param name="Body">Is sent as JSON, unless it is an <see cref="HttpContent"/>. That must be readable again for a retry.</param>
public sealed record PlatformRequest(HttpMethod Method, string Path, object? Body = null)
{
    /// <summary>Makes a POST safe to retry, on the routes that accept one.</summary>
    public string? IdempotencyKey { get; init; }

    /// <summary>Whether it is sent again if it may already have had its effect.</summary>
    public bool IsRepeatable { get; init; } = Method != Post;

    /// <summary>Whether the response is returned before its body has arrived.</summary>
    public bool IsStreamed { get; init; }

    /// <summary>A status besides 2xx that is no exception.</summary>
    public HttpStatusCode? Accepts { get; init; }

    public TimeSpan? Timeout { get; init; }

    /// <summary>Changes the message of each attempt.</summary>
    public Action<HttpRequestMessage>? Prepare { get; init; }
}
