using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace AppHost.Tests;

/// <summary>
/// Checks that the gateway routes by the path that the service reads. Each target is sent unchanged, through the gateway and directly to a
/// service, which answers with the path that it read.
/// </summary>
public sealed partial class GatewayTargets(GatewayFixture gateway) : IClassFixture<GatewayFixture>
{
    private const string Victim = "c0ffee00-0000-4000-8000-00000000cafe";

    private static readonly string[] _routes =
    [
        $"/stream/{Victim}/segment/v1-240p-00000.m4s",
        $"/stream/{Victim}/manifest",
        "/stream/my-show/segment/v1-240p-00000.m4s",
        $"/stream/{Victim}/poster",
        "/api/v1/videos",
        "/upload",
        "/files/1",
        "/streams/a",
        "/video/1/status",
        "/video/1",
        "/videos",
        "/videos/",
        "/nodes/all",
        "/ready",
        "/alive",
        "/ingest/publish",
        "/deletions",
        "/ping",
        "/health",
        "/workers",
        "/openapi.json",
        "/nowhere/x",
    ];

    private static readonly string[] _pieces =
    [
        "/",
        "//",
        "/.",
        "/..",
        "/../",
        "/./",
        "..",
        "%2f",
        "%2F",
        "%5c",
        "%5C",
        "\\",
        "%2e",
        "%2E%2e",
        "%2e%2e%2f",
        "%252f",
        "%252e",
        "%00",
        "%0a",
        "%7f",
        "#",
        "#/",
        "%23",
        "?",
        "%3f",
        "?a=/../b",
        ";",
        ";a=1",
        "%20",
        "+",
        "%c0%af",
        "%ff",
        "%C3%A4",
        "%e2%81%84",
        "%4d",
        "a",
        "A",
        ":",
        "@",
        "*",
        "|",
        "\"",
        "<",
        "{",
        "^",
        "`",
        "%",
        "%2",
        "%zz",
        "~",
        "&",
        "=",
        ",",
        "'",
        "$",
        "$uri",
        "é",
    ];

    /// <returns>The service that a path belongs to, or <see langword="null"/> if the path is not published.</returns>
    private static string? ServiceOf(string path) =>
        path.Split('/') is not ["", var first, .. var rest]
            ? null
            : (first, rest) switch
            {
                ("upload", []) => "WEB", // its page; files are posted there
                ("upload" or "files" or "health" or "docs" or "openapi.json", _) => "UPLOAD_API",
                ("api", ["v1", not "", ..]) => "UPLOAD_API",
                ("video", [_, "status", ..]) => "UPLOAD_API",
                ("workers", _) => "PROCESSING_WORKER",
                (
                    "stream",
                    [_, "manifest" or "manifest.m3u8" or "segment" or "poster" or "storyboard.vtt" or "storyboard.jpg" or "conformance", ..]
                        or [_, "slides", _]
                ) => "STREAMING_API",
                ("streams", _) => "LIVE_API",
                ("", []) => "STORAGE_METADATA",
                ("videos" or "video" or "manifest" or "chunk" or "consensus" or "nodes" or "redundancy" or "storage" or "stats", _) =>
                    "STORAGE_METADATA",
                _ => null,
            };

    [Theory]
    [InlineData("/stream/a/a%2f..%2f..%2fc0ffee00-0000-4000-8000-00000000cafe%2fx/../segment/v1-240p-00000.m4s")]
    [InlineData("/stream/..%2fready")]
    [InlineData("/streams/%2e%2e/ingest/publish")]
    [InlineData("/videos/../deletions")]
    [InlineData("/videos//deletions")]
    [InlineData("/api/v1/videos#/../../../deletions")]
    [InlineData("/upload\\..\\ready")]
    [InlineData("/upload/%00")]
    [InlineData("/upload/%252e%252e")]
    public async Task A_path_that_can_be_read_in_two_ways_is_400(string target)
    {
        using Connection through = new(gateway.Http.BaseAddress!);
        Assert.Equal(400, (await through.GetAsync(target, Ct)).Status);
        using Connection uploader = new(gateway.Uploader.BaseAddress!);
        Assert.InRange((await uploader.GetAsync(target, Ct)).Status, 400, 404);
    }

    /// <summary>The client gets the answer even if it sends the whole body before it reads.</summary>
    [Theory]
    [InlineData("POST", "/api/v1/auth/login")]
    [InlineData("POST", "/streams")]
    [InlineData("PATCH", "/video/1/status")]
    [InlineData("POST", "/chunk/1/commit")]
    public async Task JSON_that_is_too_large_is_413_and_reaches_no_service(string method, string path)
    {
        gateway.Seen.Clear();
        foreach (var chunked in (bool[])[false, true])
        {
            using HttpRequestMessage request = new(new(method), path) { Content = new ByteArrayContent(new byte[3 << 20]) };
            request.Headers.TransferEncodingChunked = chunked;
            using var answer = await gateway.Http.SendAsync(request, Ct);
            Assert.Equal(
                (HttpStatusCode.RequestEntityTooLarge, "application/problem+json"),
                (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType)
            );
        }

        Assert.DoesNotContain(gateway.Seen, seen => seen.Request.EndsWith(path, StringComparison.Ordinal));
    }

    /// <summary>
    /// Checks the last column in docs/administering/routes.tsv: a published route reaches its service, every other one is 404.
    /// </summary>
    [Fact]
    public async Task What_the_table_of_routes_publishes_answers_and_nothing_else_does()
    {
        gateway.Handler = (_, _) => Task.CompletedTask;
        var rows = RouteTable.Read();
        Assert.NotEmpty(rows);
        List<RouteRow> seen = [];
        foreach (var row in rows)
        {
            using HttpRequestMessage request = new(
                row.Method == RouteTable.AnyMethod ? HttpMethod.Get : new(row.Method),
                Parameter().Replace(row.Path, Victim)
            );
            using var answer = await gateway.Http.SendAsync(request, Ct);
            var service = answer.Headers.TryGetValues("X-Service", out var names) ? names.Single() : null;
            Assert.True(service is not null || answer.StatusCode == HttpStatusCode.NotFound, $"{row}: {answer.StatusCode}");
            Assert.True(
                service is null
                    || rows.Any(other => Is(other, service) && Parameter().Replace(other.Path, "*") == Parameter().Replace(row.Path, "*")),
                $"{row} went to {service}, which has no such route"
            );
            seen.Add(row with { Published = Is(row, service) ? "yes" : "no" });
        }

        if (RouteTable.IsRenewed)
        {
            RouteTable.Write(seen);
        }

        Assert.Equal(seen, RouteTable.Read());

        static bool Is(RouteRow row, string? upstream) =>
            row.Service.Replace('.', '_').Equals(upstream, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task What_the_gateway_chooses_by_is_what_the_service_reads_however_it_is_spelled()
    {
        var targets = Amount.Of(usual: 4_000, full: 100_000);
        gateway.Handler = (_, context) =>
        {
            context.Response.Headers["X-Accel-Expires"] = "600"; // cached, so that a wrong cache key gives a wrong answer
            return context.Response.WriteAsync($"{context.Request.Path}", Ct);
        };
        var seed = Amount.IsFull ? RunOrder.NewRandom().Next() : 1;
        Random random = new(seed);
        using Connection direct = new(gateway.Replica);
        using Connection through = new(gateway.Http.BaseAddress!);
        var passed = 0;
        for (var i = 0; i < targets; i++)
        {
            var target = Spell(random);
            var answer = await through.GetAsync(target, Ct);
            if (answer.Status is 400 or 404)
            {
                continue;
            }

            passed++;
            Assert.True(answer.Status == 200, $"{target}: {answer.Status} (seed {seed})");
            var read = await direct.GetAsync(target, Ct);
            Assert.True(
                (read.Status, read.Body) == (200, answer.Body),
                $"{target}: the service reads {read.Status} {read.Body}, through the gateway comes {answer.Body} (seed {seed})"
            );
            var service = answer.Headers.GetValueOrDefault("x-service");
            Assert.True(
                service is null || read.Body == "ok" || service == ServiceOf(read.Body),
                $"{target} is {read.Body} and went to {service} (seed {seed})"
            );
        }

        Assert.InRange(passed, targets / 20, targets * 19 / 20);
    }

    /// <summary>Inserts up to three pieces into a route, some in place of a character.</summary>
    private static string Spell(Random random)
    {
        StringBuilder target = new(_routes[random.Next(_routes.Length)]);
        for (var change = random.Next(4); change > 0; change--)
        {
            var at = random.Next(1, target.Length + 1);
            if (at < target.Length && random.Next(2) == 0)
            {
                target.Remove(at, 1);
            }

            target.Insert(at, _pieces[random.Next(_pieces.Length)]);
        }

        if (random.Next(4) == 0)
        {
            target.Append(_routes[random.Next(_routes.Length)]);
        }

        return target.ToString();
    }

    [GeneratedRegex(@"\{[^}]+\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();

    private sealed record Answer(int Status, IReadOnlyDictionary<string, string> Headers, string Body);

    /// <summary>An HTTP/1.1 connection that sends targets unchanged. Client libraries would normalize them.</summary>
    private sealed class Connection(Uri server) : IDisposable
    {
        private TcpClient? _tcp;
        private StreamReader? _reader;

        public async Task<Answer> GetAsync(string target, CancellationToken ct)
        {
            // A server can close a kept-alive connection at any time. The request is then sent again on a new one (RFC 9112, 9.3.1).
            var isKept = _tcp is not null;
            var first = await AskAsync(target, ct)
                ?? (isKept ? await AskAsync(target, ct) : null)
                ?? throw new IOException($"No answer to {target}");
            var status = first.Split(' ')[1];
            Dictionary<string, string> headers = new(StringComparer.OrdinalIgnoreCase);
            while (await _reader!.ReadLineAsync(ct) is { Length: > 0 } line)
            {
                headers[line.Split(':')[0]] = line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim();
            }

            var body = headers.TryGetValue("Content-Length", out var length)
                ? await ReadAsync(int.Parse(length, CultureInfo.InvariantCulture), ct)
                : await ReadChunksAsync(ct);
            if (headers.GetValueOrDefault("Connection") == "close")
            {
                Dispose();
            }

            return new(int.Parse(status, CultureInfo.InvariantCulture), headers, Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(body)));
        }

        /// <returns>The status line, or <see langword="null"/> if the connection ended before it arrived.</returns>
        private async Task<string?> AskAsync(string target, CancellationToken ct)
        {
            if (_tcp is null)
            {
                _tcp = new();
                await _tcp.ConnectAsync(server.Host, server.Port, ct);
                _reader = new(_tcp.GetStream(), Encoding.Latin1); // one character per byte
            }

            try
            {
                await _tcp.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"GET {target} HTTP/1.1\r\nHost: {server.Authority}\r\n\r\n"), ct);
                if (await _reader!.ReadLineAsync(ct) is { } line)
                {
                    return line;
                }
            }
            catch (IOException)
            {
                // The connection was reset.
            }

            Dispose();
            return null;
        }

        public void Dispose()
        {
            _reader?.Dispose();
            _tcp?.Dispose();
            _tcp = null;
        }

        private async Task<string> ReadAsync(int bytes, CancellationToken ct)
        {
            var body = new char[bytes];
            await _reader!.ReadBlockAsync(body, ct);
            return new(body);
        }

        private async Task<string> ReadChunksAsync(CancellationToken ct)
        {
            StringBuilder body = new();
            while (
                int.Parse((await _reader!.ReadLineAsync(ct))!, NumberStyles.HexNumber, CultureInfo.InvariantCulture) is > 0 and var bytes
            )
            {
                body.Append(await ReadAsync(bytes, ct));
                await _reader.ReadLineAsync(ct);
            }

            await _reader.ReadLineAsync(ct);
            return body.ToString();
        }
    }
}
