namespace VideoPlatform.Client;

public sealed class VideoPlatformSettings
{
    /// <summary>The gateway, such as https://video.example.com.</summary>
    public Uri? Endpoint { get; set; }

    public string? ApiKey { get; set; }

    /// <summary>A login's token, instead of an API key.</summary>
    public string? Token { get; set; }

    /// <summary>For how long after its first failure a request is retried. Zero turns retries off.</summary>
    public TimeSpan RetryFor { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>For one attempt, and for a pause in a transfer. Sending a file or a part has 30 minutes.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(100);

    /// <summary>How many parts of an upload are sent together.</summary>
    public int ParallelParts { get; set; } = 4;

    /// <summary>Changes every message before it is sent, for example to add a header.</summary>
    public Action<HttpRequestMessage>? Prepare { get; set; }

    public bool DisableHealthChecks { get; set; }
}
