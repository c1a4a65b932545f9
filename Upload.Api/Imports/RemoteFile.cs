using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;

namespace Upload.Api.Imports;

/// <summary>Opens the connections of imports. It is <see cref="WebhookTargets"/>, except in tests that imitate a provider.</summary>
public delegate ValueTask<Stream> ImportConnector(SocketsHttpConnectionContext context, CancellationToken ct);

/// <summary>
/// Requests a URL that a client has chosen. Every connection passes the webhooks' address rules, so every redirect does. The URL's user
/// and password go only to its own origin, cookies only to the host and port that set them, and no Referer reveals its query.
/// </summary>
internal sealed class RemoteFile(ImportConnector connect, TimeSpan timeout) : IDisposable
{
    private const int MaxRedirects = 5;
    private const int MaxValidatorChars = 1024;

    private readonly Dictionary<string, CookieContainer> _cookies = [];
    private readonly List<Uri> _visited = [];
    private HttpMessageInvoker? _http;
    private HttpResponseMessage? _response;
    private ImportConnection? _connection;

    private HttpResponseMessage Response => _response!;

    /// <summary>The length of this response's body, if it is declared.</summary>
    public long? Length => Response.Headers.TransferEncodingChunked == true ? null : Response.Content.Headers.ContentLength;

    /// <summary>The size of the whole file, if it is declared.</summary>
    public long? TotalBytes => IsWhole ? Length : Response.Content.Headers.ContentRange?.Length;

    public bool IsWhole => Response.StatusCode == HttpStatusCode.OK;

    public string? Name => DownloadName.Of(string.Join(';', RawOf(Response.Content.Headers, "Content-Disposition")), _visited);

    /// <summary>A strong validator (RFC 9110, 8.8.2.2 and 13.1.5), or <see langword="null"/>.</summary>
    public string? Validator =>
        Response.Headers.ETag is { } etag
            ? (etag is { IsWeak: false, Tag.Length: <= MaxValidatorChars } && etag.Tag.IsPrintableAscii() ? etag.Tag : null)
        : Response.Content.Headers.LastModified is { } changed && changed < Response.Headers.Date ? $"{changed:R}"
        : null;

    /// <summary>Whether the response is the whole rest of the same version. Some servers apply Range and ignore If-Range.</summary>
    public bool Continues(long offset, string? validator, long? totalBytes) =>
        Response is { StatusCode: HttpStatusCode.PartialContent, Content.Headers.ContentRange: { Length: { } total } range }
        && range.From == offset
        && range.To == total - 1
        && total == (totalBytes ?? total)
        && Validator == validator;

    /// <summary>Gets the head of a response, in place of any earlier one. From an offset, it can also be 206 or 416.</summary>
    /// <exception cref="ImportException">There is no such response.</exception>
    public async Task OpenAsync(Uri url, long offset, string? validator, CancellationToken ct)
    {
        var target = ExactAddress.Parse(url.OriginalString) ?? throw new ImportException("The URL is invalid.", isPermanent: true);
        for (var redirects = 0; ; redirects++)
        {
            using var request = RequestOf(target, url);
            if (offset > 0)
            {
                request.Headers.Range = new(offset, null);
                request.Headers.TryAddWithoutValidation("If-Range", validator);
            }

            await SendAsync(request, ct);
            _visited.Add(target.Canonical);
            KeepCookies(target.Canonical);
            if (await NextAddressAsync(target.Canonical, ct) is not { } next)
            {
                break;
            }

            if (redirects == MaxRedirects)
            {
                throw new ImportException($"The server redirected more than {MaxRedirects} times.", isPermanent: true);
            }

            target = ExactAddress.Parse(next, target)
                ?? throw new ImportException("The server redirected to an address that is not http or https.", isPermanent: true);
            if (url.Host == DrivePages.Host && target.Canonical.Host == DrivePages.SignInHost)
            {
                throw new ImportException(DrivePages.NotShared, isPermanent: true);
            }
        }

        var status = (int)Response.StatusCode;
        if (!IsWhole && !(offset > 0 && status is 206 or 416))
        {
            var advice = status is 401 or 403 or 404 ? " Check that the link works without signing in, as in a private window." : "";
            throw new ImportException($"The server returned status {status}.{advice}", isPermanent: status is not (408 or 429 or >= 500));
        }

        if (Response.Content.Headers.ContentEncoding.Any(coding => coding is "gzip" or "deflate" or "br" or "zstd"))
        {
            throw new ImportException("The server sends the file only compressed.", isPermanent: true);
        }
    }

    /// <exception cref="ImportException">The body broke off, or is longer than declared.</exception>
    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken ct)
    {
        // The HTTP client cancels a read by disposing its stream, which leaves the socket open here.
        await using var closing = ct.Register(CloseSocket);
        try
        {
            return await (await Response.Content.ReadAsStreamAsync(ct)).ReadAsync(buffer, ct);
        }
        catch (Exception exception) when (exception is IOException or HttpRequestException or ObjectDisposedException)
        {
            ct.ThrowIfCancellationRequested();
            throw new ImportException("The server closed the connection before the end of the file.");
        }
    }

    /// <summary>Whether bytes follow the body, which must have been read.</summary>
    public async Task<bool> HasExcessAsync(CancellationToken ct) => Length is { } declared && await _connection!.ExceedsAsync(declared, ct);

    public void Dispose()
    {
        _response?.Dispose();
        _http?.Dispose();
        _connection?.Dispose();
        CloseSocket();
    }

    private void CloseSocket() => _connection?.Inner.Dispose();

    private static string[] RawOf(HttpHeaders headers, string name) =>
        headers.NonValidated.TryGetValues(name, out var values) ? [.. values] : [];

    /// <returns>Where a redirect or Google Drive's confirmation page leads, or <see langword="null"/> for any other response.</returns>
    private async Task<string?> NextAddressAsync(Uri url, CancellationToken ct)
    {
        if ((int)Response.StatusCode is 301 or 302 or 303 or 307 or 308)
        {
            return RawOf(Response.Headers, "Location").FirstOrDefault("");
        }

        var isPage = url.Host == DrivePages.Host && IsWhole && Response.Content.Headers.ContentType?.MediaType == "text/html";
        return isPage ? DrivePages.Confirm(await ReadPageAsync(ct)) : null;
    }

    private async Task<string> ReadPageAsync(CancellationToken ct)
    {
        using var within = ct.Within(timeout);
        var (page, length) = (new byte[DrivePages.MaxBytes], 0);
        try
        {
            while (length < page.Length && await ReadAsync(page.AsMemory(length), within.Token) is > 0 and var read)
            {
                length += read;
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw new ImportException($"The server did not respond within {timeout.TotalSeconds:0.#} s.");
        }

        return Encoding.UTF8.GetString(page, 0, length);
    }

    private void KeepCookies(Uri url)
    {
        _cookies.TryAdd(url.Authority, new());
        foreach (var cookie in RawOf(Response.Headers, "Set-Cookie").Where(each => each.IsPrintableAscii()))
        {
            try
            {
                _cookies[url.Authority].SetCookies(url, cookie);
            }
            catch (CookieException)
            {
                // A browser ignores a malformed cookie too.
            }
        }
    }

    private HttpRequestMessage RequestOf(ExactAddress address, Uri first)
    {
        var target = address.Canonical;
        HttpRequestMessage request = new(HttpMethod.Get, address.Verbatim);
        if (_cookies.GetValueOrDefault(target.Authority)?.GetCookieHeader(target) is { Length: > 0 } cookies)
        {
            request.Headers.TryAddWithoutValidation("Cookie", cookies);
        }

        request.Headers.Add("User-Agent", "VideoPlatform-Imports/1.0");
        request.Headers.Add("Accept", "*/*");
        request.Headers.Add("Accept-Encoding", "identity");
        request.Headers.ConnectionClose = true;
        if (first.UserInfo is { Length: > 0 } user && (target.Scheme, target.Host, target.Port) == (first.Scheme, first.Host, first.Port))
        {
            var pair = Uri.UnescapeDataString(user.Contains(':') ? user : $"{user}:");
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(pair)));
        }

        return request;
    }

    private async Task SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        Dispose();
        using var within = ct.Within(timeout);
        var limit = within.Token;
        _http = new(
            new SocketsHttpHandler
            {
                ConnectCallback = connect.Invoke,
                ConnectTimeout = timeout,
                PlaintextStreamFilter = (context, _) =>
                {
                    CloseSocket(); // the client connects again if a server closes without a response
                    _connection = new(context.PlaintextStream);
                    limit.ThrowIfCancellationRequested();
                    return ValueTask.FromResult<Stream>(_connection);
                },
                PooledConnectionLifetime = TimeSpan.Zero,
                AllowAutoRedirect = false,
                UseCookies = false,
                UseProxy = false,
                ActivityHeadersPropagator = null, // the HTTP client's span would contain the URL
                MaxResponseDrainSize = 0,
            }
        );
        await using var closing = limit.Register(CloseSocket);
        try
        {
            _response = await _http.SendAsync(request, limit);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or SocketException or OperationCanceledException or UriFormatException)
        {
            ct.ThrowIfCancellationRequested();
            throw exception.GetBaseException() switch
            {
                RefusedTargetException refused => new ImportException(refused.Message, isPermanent: true),
                _ when exception is OperationCanceledException => new($"The server did not respond within {timeout.TotalSeconds:0.#} s."),
                SocketException socket => new($"The connection failed: {socket.SocketErrorCode}."),
                _ => new($"The request failed: {(exception as HttpRequestException)?.HttpRequestError ?? HttpRequestError.Unknown}."),
            };
        }
    }
}
