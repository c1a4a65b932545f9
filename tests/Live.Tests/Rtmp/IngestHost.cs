using System.Collections.Concurrent;
using Live.Ingest;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Live.Tests.Rtmp;

/// <summary>The ingest in front of a simulated Live.Api that accepts one key. The ingest must log neither that key nor an error.</summary>
internal sealed class IngestHost : IAsyncDisposable
{
    public const string Key = "the-right-key";
    public const string Path = $"show?key={Key}";

    private readonly LogTap _log = new();

    public static TimeSpan Within { get; } = Timely.Within(20);

    public int Port { get; } = FreePorts.Tcp();

    public WebApplication Api { get; } = LocalServer.Create();

    public WebApplication Server { get; private set; } = null!;

    /// <summary>The URL and the form of each callback.</summary>
    public ConcurrentQueue<string> Callbacks { get; } = new();

    /// <summary>Can delay or change the response to a callback.</summary>
    public Func<HttpContext, Task> BeforeResponse { get; set; } = _ => Task.CompletedTask;

    /// <param name="settings">NAME=VALUE of the section Ingest, or arguments. Timeouts that are not set do not expire.</param>
    public static async Task<IngestHost> StartAsync(params string[] settings)
    {
        IngestHost host = new();
        host.Api.Run(host.RespondAsync);
        await host.Api.StartAsync(Ct);
        host.Server = Build([$"Port={host.Port}", $"LiveApi={new Uri(host.Api.Urls.Single()).Authority}", .. settings]);
        host.Server.Services.GetRequiredService<ILoggerFactory>().AddProvider(host._log);
        await host.Server.StartAsync(Ct);
        return host;
    }

    public static WebApplication Build(params string[] settings) =>
        IngestServer.Build([
            "--urls=http://127.0.0.1:0",
            "--Ingest:Address=127.0.0.1",
            "--Ingest:CheckSeconds=3600",
            "--Ingest:ReplaceAfterSeconds=3600",
            "--Logging:LogLevel:Default=Trace",
            "--Logging:Console:LogLevel:Default=None",
            .. "Start Callback Idle Ping".Split(' ').Select(name => $"--Ingest:{name}TimeoutSeconds=3600"),
            .. settings.Select(setting => setting.StartsWith('-') ? setting : $"--Ingest:{setting}"),
        ]);

    public string UrlOf(string path = Path) => $"rtmp://127.0.0.1:{Port}/live/{path}";

    public Task CalledAsync(string route) => ContainsAsync(Callbacks, $"/ingest/{route} ");

    public Task LoggedAsync(string text) => ContainsAsync(_log.Lines, text);

    public Task<RtmpClient> PublishAsync(string path = Path) => RequestAsync("publish", path, "NetStream.Publish.Start");

    public Task<RtmpClient> PlayAsync(string path = Path) => RequestAsync("play", path, "NetStream.Play.Start");

    /// <param name="code">The status to wait for, if any.</param>
    public async Task<RtmpClient> RequestAsync(string command, string path = Path, string? code = null)
    {
        var client = await RtmpClient.OpenAsync(Port);
        await client.SendAsync(Messages.Request(command, path));
        await client.ExpectAsync("NetConnection.Connect.Success");
        if (code is not null)
        {
            await client.ExpectAsync(code);
        }

        return client;
    }

    /// <returns>What an encoder shows about its refused push.</returns>
    public async Task<string> RefusalAsync(string path = Path)
    {
        using var client = await RequestAsync("publish", path);
        return await client.DescriptionAsync("NetStream.Publish.Denied");
    }

    public async ValueTask DisposeAsync()
    {
        await Server.StopAsync(Ct);
        await Server.DisposeAsync();
        await Api.DisposeAsync();
        _log.Dispose();
        Assert.All(_log.Lines, line => Assert.DoesNotMatch($"^Error|^Critical|{Key}", line));
    }

    private static Task<string> ContainsAsync(IEnumerable<string> lines, string text) =>
        Poll.UntilAsync(() => string.Join('\n', lines), all => all.Contains(text, StringComparison.Ordinal), Within, text);

    private async Task RespondAsync(HttpContext context)
    {
        if (context.Request.HasJsonContentType())
        {
            await context.Response.WriteAsync("[]", context.RequestAborted); // no restream targets
            return;
        }

        var form = await context.Request.ReadFormAsync(context.RequestAborted);
        var fields = form.Select(field => $"{field.Key}={field.Value}");
        Callbacks.Enqueue($"{context.Request.Path}{context.Request.QueryString} {string.Join(' ', fields)}");
        context.Response.StatusCode = form["key"] == Key ? 204 : 403;
        await BeforeResponse(context);
    }

    private sealed class LogTap : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Lines.Enqueue($"{logLevel} {formatter(state, exception)} {exception}");

        public void Dispose() { }
    }
}
