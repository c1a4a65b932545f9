using System.Collections.Concurrent;
using System.Diagnostics;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Testing.Media;

namespace AppHost.Tests;

/// <summary>Tests VideoPlatform.AppHost/ingest.conf.template in a real nginx, with real encoders and players and a fake Live API.</summary>
public sealed class IngestTests : IAsyncLifetime
{
    private const int Refused = 1;

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(20);

    private readonly ConcurrentQueue<string> _asked = new();
    private readonly List<Process> _started = [];
    private readonly WebApplication _api = LocalServer.Create();
    private AppHostRun? _run;
    private string _url = "";

    public async ValueTask InitializeAsync()
    {
        _api.Run(async context =>
        {
            var form = await context.Request.ReadFormAsync(Ct);
            _asked.Enqueue($"{context.Request.Path} {form["call"]} {form["app"]} {form["name"]}");
            context.Response.StatusCode = form["key"] == "right" ? 204 : 403;
        });
        await _api.StartAsync(Ct);

        var liveApi = new Uri(_api.Urls.Single()).Authority;
        _run = await AppHostRun.CreateAsync(
            [],
            builder =>
            {
                builder.KeepOnly("ingest");
                builder.CreateResourceBuilder((IResourceWithEnvironment)builder.Resources.Single()).WithEnvironment("LIVE_API", liveApi);
            },
            Ct
        );
        await _run.StartAsync(Ct);
        _url = $"{_run.Application.GetEndpoint("ingest", "rtmp").AbsoluteUri.TrimEnd('/')}/live";
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _started)
        {
            if (!process.HasExited)
            {
                process.Kill();
            }

            process.Dispose();
        }

        if (_run is not null)
        {
            await _run.DisposeAsync();
        }

        await _api.DisposeAsync();
    }

    [Fact]
    public async Task A_player_that_came_first_gets_the_broadcast_and_ends_with_it()
    {
        var player = Play("one", "right");
        await AskedAsync("/ingest/play play live one");
        var publisher = Publish("one", "right", seconds: 3);
        Assert.Equal(0, await ExitAsync(publisher));
        Assert.Equal(0, await ExitAsync(player)); // immediately, not after a timeout
        Assert.Contains("/ingest/publish publish live one", _asked);
        await AskedAsync("/ingest/publish-done publish_done live one");
    }

    [Fact]
    public async Task Without_the_right_answer_nobody_publishes_and_nobody_plays()
    {
        Assert.Equal(Refused, await ExitAsync(Publish("two", "wrong", seconds: 10)));
        Assert.Equal(Refused, await ExitAsync(Play("two", "wrong")));
        await _api.StopAsync(Ct);
        Assert.Equal(Refused, await ExitAsync(Publish("two", "right", seconds: 10)));
    }

    [Fact]
    public async Task A_stream_has_one_publisher_and_the_next_one_when_that_has_gone()
    {
        var first = Publish("three", "right", seconds: 60);
        await AskedAsync("/ingest/publish publish live three");
        Assert.Equal(Refused, await ExitAsync(Publish("three", "right", seconds: 10)));
        first.Kill();
        await Poll.UntilAsync(() => ExitAsync(Publish("three", "right", seconds: 1)), code => code == 0, _within, "the next publisher");
    }

    private Task<string> AskedAsync(string question) =>
        Poll.UntilAsync(() => string.Join('\n', _asked), asked => asked.Contains(question, StringComparison.Ordinal), _within, question);

    private Process Publish(string stream, string key, int seconds) =>
        Start([
            "-re",
            .. Sources.Inputs(Sources.Picture("10", seconds, size: "160x90"), Sources.Sine(seconds)),
            .. "-c:v libx264 -preset ultrafast -g 10 -c:a aac -f flv".Split(' '),
            $"{_url}/{stream}?key={key}",
        ]);

    private Process Play(string stream, string key) => Start("-i", $"{_url}/{stream}?key={key}", "-c", "copy", "-f", "null", "-");

    private Process Start(params string[] arguments)
    {
        var process = Process.Start("ffmpeg", ["-nostdin", "-v", "quiet", .. arguments]);
        _started.Add(process);
        return process;
    }

    private static async Task<int> ExitAsync(Process process)
    {
        await process.WaitForExitAsync(Ct).WaitAsync(_within, Ct);
        return process.ExitCode;
    }
}
