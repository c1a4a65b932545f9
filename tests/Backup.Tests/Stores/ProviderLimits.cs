using System.Collections.Concurrent;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.Http;

namespace Backup.Tests.Stores;

/// <summary>Makes an <see cref="S3Proxy"/> refuse what a provider refuses. docs/tested.md has the sources.</summary>
/// <param name="provider">R2, B2, GCS, or MD5 for stores that require Content-MD5 with DeleteObjects.</param>
internal sealed class ProviderLimits(string provider, Uri store)
{
    private readonly ConcurrentDictionary<(string Upload, int Number), long> _parts = new();
    private readonly ConcurrentDictionary<string, long> _objects = new(StringComparer.Ordinal);

    /// <summary>Whether the key can create buckets, as a test class does for itself.</summary>
    public bool CreatesBuckets { get; init; }

    public static async Task<bool> RefuseAsync(HttpContext context, int status, string code)
    {
        context.Response.StatusCode = status;
        await context.Response.WriteAsync($"<Error><Code>{code}</Code><Message>{code}</Message></Error>");
        return true;
    }

    public async Task<S3Proxy> OpenAsync()
    {
        var proxy = await S3Proxy.OpenAsync(store);
        proxy.Responds = async context => RefusalOf(context.Request) is var (status, code) && await RefuseAsync(context, status, code);
        return proxy;
    }

    private (int Status, string Code)? RefusalOf(HttpRequest request)
    {
        var (headers, query) = (request.Headers, request.Query);
        var upload = query["uploadId"].ToString();
        if (int.TryParse(query["partNumber"], out var number))
        {
            _parts[(upload, number)] =
                RangeHeaderValue.TryParse(headers["x-amz-copy-source-range"], out var copied)
                    ? copied.Ranges.Sum(range => range.To - range.From + 1 ?? 0)
                : headers["x-amz-copy-source"] is [{ } whole] ? _objects.GetValueOrDefault(Uri.UnescapeDataString(whole).TrimStart('/'))
                : request.ContentLength ?? 0;
        }
        else if (request.Method == "PUT")
        {
            _objects[request.Path.Value!.TrimStart('/')] = request.ContentLength ?? 0;
        }

        var isBucket = request.Path.Value!.Trim('/').Split('/').Length == 1;
        return (provider, request.Method) switch
        {
            (_, "PUT") when isBucket && !CreatesBuckets => (403, "AccessDenied"),
            _ when headers["x-amz-content-sha256"].ToString().StartsWith("STREAMING", StringComparison.Ordinal) => (501, "NotImplemented"),
            _ when query.ContainsKey("x-id") => (400, "InvalidArgument"),
            ("R2", "POST") when upload.Length > 0 && !HasEqualParts(upload) => (400, "InvalidPart"),
            ("B2", "PUT") when headers.IfNoneMatch.Count > 0 => (501, "NotImplemented"),
            ("GCS", "PUT") when headers.IfNoneMatch.Count > 0 || headers.ContainsKey("x-amz-copy-source-range") => (400, "NotImplemented"),
            ("GCS", "POST") when query.ContainsKey("delete") => (400, "NotImplemented"),
            ("GCS", "DELETE") when request.Path.Value.EndsWith("-missing", StringComparison.Ordinal) => (404, "NoSuchKey"),
            ("MD5", "POST") when query.ContainsKey("delete") && headers.ContentMD5.Count == 0 => (400, "MissingContentMD5"),
            _ => null,
        };
    }

    private bool HasEqualParts(string upload)
    {
        var sizes = _parts.Where(part => part.Key.Upload == upload).OrderBy(part => part.Key.Number).Select(part => part.Value).ToList();
        return sizes is [] || (sizes.SkipLast(1).All(size => size == sizes[0]) && sizes[^1] <= sizes[0]);
    }
}
