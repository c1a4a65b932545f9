using System.Net.Http.Headers;

namespace Storage.Protocol.Chunks;

/// <summary>
/// Adds the node credential to requests that change a node (PUT, DELETE, POST). Reads need no credential and go to any address in a
/// manifest, so they carry none.
/// </summary>
public sealed class ChunkCredential : DelegatingHandler
{
    private readonly AuthenticationHeaderValue _bearer;

    public ChunkCredential(string credential, HttpMessageHandler inner)
        : base(inner)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(credential);
        _bearer = HeaderOf(credential);
    }

    /// <param name="credential">While it is replaced, services accept several, separated by <c>|</c>. They send the first one.</param>
    public static AuthenticationHeaderValue HeaderOf(string credential) => new("Bearer", credential.Split('|')[0]);

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request.Method != HttpMethod.Get && request.Method != HttpMethod.Head)
        {
            request.Headers.Authorization = _bearer;
        }

        return base.SendAsync(request, cancellationToken);
    }
}
