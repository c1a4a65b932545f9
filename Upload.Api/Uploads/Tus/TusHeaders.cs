using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Media;
using Microsoft.AspNetCore.Http.Features;
using VideoPlatform.Management.Requests;

namespace Upload.Api.Uploads.Tus;

/// <summary>What Upload-Metadata says about the upload, beside the video's fields.</summary>
/// <param name="Header">As it was sent, for the answers to HEAD.</param>
/// <param name="FileName">The value of the key <c>filename</c> or <c>name</c>.</param>
/// <param name="IsRecording">Whether it has the key <c>recording</c>, with any value.</param>
/// <param name="Continues">The value of the key <c>continues</c>.</param>
internal readonly record struct TusMetadata(string? Header, string? FileName, bool IsRecording, string? Continues);

/// <summary>
/// The protocol's headers. Each <c>Try</c> method returns <see langword="false"/> if the header is invalid, and yields
/// <see langword="null"/> if it is absent.
/// </summary>
internal static class TusHeaders
{
    public const string Version = "1.0.0";

    /// <summary>The response headers that CORS exposes to web pages.</summary>
    public const string Readable =
        "Location, Retry-After, Tus-Resumable, Tus-Version, Tus-Extension, Tus-Max-Size, Tus-Checksum-Algorithm, "
        + "Upload-Offset, Upload-Length, Upload-Metadata, Upload-Expires, Upload-Concat, X-Video-Id, "
        + "Upload-Defer-Length, Upload-Room, Upload-Max-Duration, "
        + Headers.IgnoredFields;

    public const string Resumable = "Tus-Resumable";
    public const string UploadOffset = "Upload-Offset";
    public const string UploadLength = "Upload-Length";
    public const string UploadMetadata = "Upload-Metadata";
    public const string UploadChecksum = "Upload-Checksum";
    public const string UploadConcat = "Upload-Concat";
    public const string UploadExpires = "Upload-Expires";
    public const string DeferLength = "Upload-Defer-Length";
    public const string Room = "Upload-Room";
    public const string MaxDuration = "Upload-Max-Duration";
    public const string MethodOverride = "X-HTTP-Method-Override";
    public const string VideoId = "X-Video-Id";

    public const string Extensions = "creation,creation-with-upload,creation-defer-length,expiration,checksum,termination,concatenation";
    public const string OffsetOctetStream = "application/offset+octet-stream";

    /// <summary>Maximum pieces of one final upload. Their addresses must fit into the 16 KiB that the gateway allows a header.</summary>
    public const int MaxPieces = 200;

    private static readonly Dictionary<string, (HashAlgorithmName Name, int Bytes)> _algorithms = new()
    {
        ["md5"] = (HashAlgorithmName.MD5, MD5.HashSizeInBytes),
        ["sha1"] = (HashAlgorithmName.SHA1, SHA1.HashSizeInBytes),
        ["sha256"] = (HashAlgorithmName.SHA256, SHA256.HashSizeInBytes),
    };

    public static string Algorithms { get; } = string.Join(',', _algorithms.Keys);

    public static string LengthRule => $"{UploadLength} must be the upload's size in bytes.";

    public static string ChecksumRule { get; } = $"{UploadChecksum} must be an algorithm ({Algorithms}), a space and the digest in base64.";

    public static bool HasBody(HttpRequest request) =>
        request.ContentLength is > 0
        || (request.ContentLength is null && request.HttpContext.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true);

    public static bool TryNumber(HttpRequest request, string name, out long? number)
    {
        number = null;
        if (request.Headers[name].ToString() is not { Length: > 0 } text)
        {
            return true;
        }

        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value))
        {
            return false;
        }

        number = value;
        return true;
    }

    /// <summary>Parses pairs of a unique key and a base64 value, which can be empty.</summary>
    public static bool TryMetadata(HttpRequest request, SentFields fields, out TusMetadata metadata)
    {
        metadata = default;
        if (request.Headers[UploadMetadata].ToString() is not { Length: > 0 } text)
        {
            return true;
        }

        if (!text.IsPrintableAscii())
        {
            return false; // HEAD returns this header and cannot send such characters
        }

        Dictionary<string, string> pairs = [];
        foreach (var pair in text.Split(',', StringSplitOptions.TrimEntries))
        {
            var words = pair.Split(' ');
            var base64 = words.ElementAtOrDefault(1) ?? "";
            var value = new byte[base64.Length];
            if (
                words.Length > 2
                || words[0].Length == 0
                || !Convert.TryFromBase64String(base64, value, out var written)
                || !pairs.TryAdd(words[0], Encoding.UTF8.GetString(value, 0, written))
            )
            {
                return false;
            }
        }

        var isRecording = pairs.Remove("recording");
        pairs.Remove("continues", out var continues);
        metadata = new(text, FileNames.Clean(ReadFields(pairs, fields)), isRecording, continues);
        return true;
    }

    /// <returns>The name of the file.</returns>
    private static string? ReadFields(Dictionary<string, string> pairs, SentFields fields)
    {
        // The type is read from the file itself.
        foreach (var (key, value) in pairs.Where(pair => FieldNames.KeyOf(pair.Key) is not ("filename" or "name" or "filetype" or "type")))
        {
            fields.Add(key, value);
        }

        var (fileName, name) = (ValueOf("filename"), ValueOf("name"));
        // Some clients send the file's name in both keys, and let the user edit the second.
        if (
            name is not null
            && fields.Title is null
            && name != FileNames.Clean(fileName ?? name)
            && name != fileName
            && (fileName is not null || MediaNames.WithoutExtension(name) == name)
        )
        {
            fields.Add("title", MediaNames.WithoutExtension(name));
        }

        return fileName ?? name;

        string? ValueOf(string key) =>
            pairs.GetValueOrDefault(key) ?? pairs.FirstOrDefault(pair => FieldNames.KeyOf(pair.Key) == key).Value;
    }

    public static bool TryChecksum(HttpRequest request, out Digest? checksum)
    {
        checksum = null;
        if (request.Headers[UploadChecksum].ToString() is not { Length: > 0 } text)
        {
            return true;
        }

        if (text.Split(' ') is [var name, var base64] && _algorithms.TryGetValue(name, out var algorithm))
        {
            checksum = Digest.Parse(algorithm.Name, algorithm.Bytes, base64);
        }

        return checksum is not null;
    }

    /// <summary>
    /// Parses <c>partial</c>, or <c>final;</c> and the addresses of the pieces, absolute or relative. Their origin is ignored.
    /// </summary>
    /// <param name="pieces">The pieces of a final upload, in order; none for a partial upload.</param>
    public static bool TryConcat(HttpRequest request, out IReadOnlyList<Guid>? pieces)
    {
        pieces = null;
        if (request.Headers[UploadConcat].ToString() is not { Length: > 0 } text)
        {
            return true;
        }

        if (text == "partial")
        {
            pieces = [];
            return true;
        }

        if (!text.StartsWith("final;", StringComparison.Ordinal))
        {
            return false;
        }

        List<Guid> ids = [];
        foreach (var address in text["final;".Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var path =
                Uri.TryCreate(address, UriKind.Absolute, out var absolute) && absolute.Scheme is "http" or "https"
                    ? absolute!.AbsolutePath
                    : address;
            if (!path.StartsWith("/files/", StringComparison.Ordinal) || !Guid.TryParseExact(path["/files/".Length..], "D", out var id))
            {
                return false;
            }

            ids.Add(id);
        }

        pieces = ids;
        return ids.Count is > 0 and <= MaxPieces && ids.Distinct().Count() == ids.Count;
    }
}
