using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Web;
using Microsoft.Extensions.DependencyInjection;
using Upload.Api.Imports;

namespace Lifecycle.Tests.Imports;

/// <summary>
/// A replica whose imports all connect to one loopback server, which responds as Dropbox or Google Drive by the Host header. No name is
/// resolved. docs/tested.md names the sources of the responses.
/// </summary>
public sealed class CloudHost(Servers servers) : IAsyncLifetime
{
    private const string DropboxFiles = "uc1.dl.dropboxusercontent.com";

    private const string Confirmation = """
        <form id="download-form" action="https://drive.usercontent.google.com/download" method="get">
        <input type="submit" value="Download anyway"/><input type="hidden" name="id" value="large">
        <input type="hidden" name="export" value="download"><input type="hidden" name="confirm" value="t">
        <input type="hidden" name="uuid" value="4f-1c"></form>
        """;

    private X509Certificate2 _certificate = null!;
    private FileServer _server = null!;

    public static byte[] Video { get; } = [.. Enumerable.Range(0, 20_000).Select(index => (byte)(index / 16))];

    public TestStore Store { get; private set; } = null!;

    public ApiHost Host { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        LoopbackCertificate files = new();
        _certificate = X509Certificate2.CreateFromPemFile(files.CertificateFile, files.KeyFile);
        _server = new(RespondAsync, _certificate);
        ImportConnector connect = (_, ct) => _server.ConnectTlsAsync(ct);
        Store = await servers.CreateStoreAsync(Ct);
        Host = await ApiHost.StartAsync(Store, builder => builder.Services.AddSingleton(connect), ImportHost.Settings);
        Assert.Same(connect, Host.Get<ImportConnector>());
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        await Store.DisposeAsync();
        await _server.DisposeAsync();
        _certificate.Dispose();
    }

    private static Task RespondAsync(Exchange request)
    {
        Uri url = new($"https://{request.Header("Host")}{request.Lines[0].Split(' ')[1]}");
        return url.Host switch
        {
            "www.dropbox.com" or DropboxFiles => DropboxAsync(request, url),
            "drive.usercontent.google.com" when url.AbsolutePath == "/download" => DriveAsync(request, url),
            _ => PageAsync(request, "A viewer or a sign-in"),
        };
    }

    private static Task DropboxAsync(Exchange request, Uri url)
    {
        var query = HttpUtility.ParseQueryString(url.Query);
        return url.AbsolutePath[1..].Split('/') switch
        {
            ["cd", _, "inline", ..] => request.SendAsync("302 Found|Location: /cd/0/inline2/b/file?dl=1"),
            ["cd", _, "inline2", ..] => DownloadAsync(request, "filename=\"Ubung 1.mp4\"; filename*=UTF-8''%C3%9Cbung%201.mp4", Video),
            [_, _, "deleted", ..] => request.SendAsync("404 Not Found|Content-Type: text/html"),
            [_, _, "banned", ..] => PageAsync(request, "Dropbox - Link temporarily disabled"),
            ["scl", ..] when query["rlkey"] != "k" => PageAsync(request, "Dropbox - Sign in"),
            _ when query["dl"] != "1" => PageAsync(request, "Dropbox - Preview"),
            ["scl", "fo", ..] => DownloadAsync(request, "filename=\"Talks.zip\"", [.. "PK\u0003\u0004"u8, .. Video]),
            _ => request.SendAsync($"302 Found|Location: https://{DropboxFiles}/cd/0/inline/a/file?dl=1#"),
        };
    }

    private static Task DriveAsync(Exchange request, Uri url)
    {
        var query = HttpUtility.ParseQueryString(url.Query);
        return (query["id"], query["uuid"]) switch
        {
            ("small", _) or ("large", "4f-1c") => DownloadAsync(request, "filename=\"Übung 1.mp4\"", Video),
            ("large", _) => PageAsync(request, "Google Drive - Virus scan warning", Confirmation),
            ("endless", _) => PageAsync(request, "Google Drive - Virus scan warning", Confirmation.Replace("large", "endless")),
            ("private", _) => request.SendAsync($"302 Found|Location: https://accounts.google.com/ServiceLogin?continue={url}"),
            ("popular", _) => PageAsync(request, "Google Drive - Quota exceeded", """<p class="uc-error-subcaption">Too many users</p>"""),
            ("refused", _) => PageAsync(request, "Google Drive", """<p class="uc-error-subcaption">Another reason</p>"""),
            _ => request.SendAsync("404 Not Found|Content-Type: text/html"),
        };
    }

    private static Task DownloadAsync(Exchange request, string name, byte[] bytes) =>
        request.SendRestAsync($"Content-Type: application/octet-stream|Content-Disposition: attachment; {name}", bytes);

    private static Task PageAsync(Exchange request, string title, string body = "")
    {
        var page = $"<!DOCTYPE html><html><head><title>{title}</title></head><body>{body}</body></html>";
        return request.SendRestAsync("Content-Type: text/html; charset=utf-8", Encoding.UTF8.GetBytes(page));
    }
}
