using System.ComponentModel.DataAnnotations;
using System.Net.Http.Json;
using System.Net.Sockets;

namespace Lifecycle.Store.Objects;

/// <summary>Section <c>Cdn</c>: an optional third-party CDN in front of the gateway.</summary>
public sealed class CdnOptions : IValidatableObject
{
    public const string Section = "Cdn";

    internal const string Cloudflare = "cloudflare";

    /// <summary>Start of playback links, such as <c>https://cdn.example.com</c>. Without it, they are paths on the gateway.</summary>
    [Url(ErrorMessage = "Cdn:BaseUrl must be a URL such as https://cdn.example.com.")]
    public string? BaseUrl { get; set; }

    /// <summary>Receives the purge requests.</summary>
    [Url(ErrorMessage = "Cdn:PurgeUrl must be a URL such as https://purge.example.com/videos.")]
    public string? PurgeUrl { get; set; }

    /// <summary>Sent as <c>Authorization: Bearer</c>.</summary>
    public string? PurgeToken { get; set; }

    /// <summary>Selects the body of purge requests.</summary>
    [AllowedValues("prefix", Cloudflare, ErrorMessage = "Cdn:PurgeFormat must be prefix or cloudflare.")]
    public string PurgeFormat { get; set; } = "prefix";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (PurgeFormat == Cloudflare && !Uri.TryCreate(BaseUrl, UriKind.Absolute, out _))
        {
            yield return new("Cloudflare's prefixes begin with the host. Set Cdn:BaseUrl, as in https://video.example.com.");
        }
    }
}

/// <summary>Purges deleted and private videos from a CDN, which would otherwise serve their immutable segments for a year.</summary>
public sealed class Cdn(IHttpClientFactory clients, IOptions<CdnOptions> options)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(10);

    /// <param name="id">Of a video or a live stream.</param>
    /// <returns>Why the purge failed, or <see langword="null"/> if it did not.</returns>
    public async Task<string?> PurgeAsync(string id, CancellationToken ct)
    {
        if (options.Value.PurgeUrl is not { Length: > 0 } url)
        {
            return null;
        }

        using HttpRequestMessage request = new(HttpMethod.Post, url)
        {
            Content =
                options.Value.PurgeFormat == CdnOptions.Cloudflare
                    ? JsonContent.Create(new { prefixes = new[] { $"{new Uri(options.Value.BaseUrl!).IdnHost}/stream/{id}" } })
                    : JsonContent.Create(new { prefix = $"/stream/{id}/" }),
        };
        request.Headers.Authorization = options.Value.PurgeToken is { Length: > 0 } token ? new("Bearer", token) : null;
        using var limit = ct.Within(_timeout);
        using var client = clients.CreateClient(nameof(Cdn));
        try
        {
            using var answer = await client.SendAsync(request, limit.Token);
            return answer.IsSuccessStatusCode ? null : $"the purge URL returned status {(int)answer.StatusCode}";
        }
        catch (Exception exception)
            when (exception is HttpRequestException or SocketException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return exception.Message;
        }
    }
}
