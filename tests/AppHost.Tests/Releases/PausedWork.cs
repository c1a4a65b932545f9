using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using AppHost.Tests.Deployments;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace AppHost.Tests.Releases;

/// <summary>What format 3 stores in disguise: an internal video with a paused caption job and a paused optimisation.</summary>
internal sealed class PausedWork : IAsyncDisposable
{
    private readonly WebApplication _transcriber = LocalServer.Create();
    private readonly Dictionary<string, Guid> _jobs = new(StringComparer.Ordinal);
    private Guid _video;

    public (string Name, string Value) Setting => ("Transcription__Url", _transcriber.Urls.Single());

    public static async Task<PausedWork> StartAsync()
    {
        PausedWork work = new();
        work._transcriber.MapPost("/v1/audio/transcriptions", async (CancellationToken ct) =>
        {
            await Task.Delay(work._video == default ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, TimeProvider.System, ct); // until the pause
            return Results.Text("""{"segments":[{"id":0,"start":1,"end":2,"text":"Good morning"}]}""", "application/json");
        });
        await work._transcriber.StartAsync(Ct);
        return work;
    }

    /// <param name="video">A READY video with audio.</param>
    public async Task WriteAsync(PlatformAccount owner, Guid video)
    {
        using var changed = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "internal" }, Ct);
        changed.EnsureSuccessStatusCode();
        await PauseAsync(await owner.PostAsync($"/api/v1/videos/{video}/captions/en/transcribe", new { }));
        await PauseAsync((await owner.PostAsync($"/api/v1/videos/{video}/optimization", new { })).GetProperty("job"));
        _video = video;

        async Task PauseAsync(JsonElement job)
        {
            _jobs.Add($"{job.GetProperty("kind")}", job.GetProperty("id").GetGuid());
            await owner.PostAsync($"/api/v1/jobs/{job.GetProperty("id")}/pause", new { });
        }
    }

    /// <summary>Checks that the video is still internal, and that its jobs finish. Does nothing if the release has written none.</summary>
    public async Task CheckAsync(IReadOnlyDictionary<string, string> endpoints, string apiKey)
    {
        if (_video == default)
        {
            return;
        }

        using PlatformAccount owner = new(new(endpoints["gateway"]), apiKey);
        using var member = await PlatformAccount.RegisterAsync(owner.Http.BaseAddress!);
        using var stranger = LocalClient.Create(owner.Http.BaseAddress!);
        Assert.Equal(["transcribe", "optimize"], _jobs.Keys);
        foreach (var (kind, id) in _jobs)
        {
            var job = await ReadAsync(owner, $"jobs/{id}");
            Assert.Equal($"{kind} paused", $"{job.GetProperty("kind")} {job.GetProperty("status")}");
            await owner.PostAsync($"/api/v1/jobs/{id}/resume", new { });
            job = await Poll.UntilAsync(
                () => ReadAsync(owner, $"jobs/{id}"),
                now => $"{now.GetProperty("status")}" is "completed" or "failed",
                Smoke.Within,
                kind
            );
            Assert.True($"{job.GetProperty("status")}" == "completed", $"{job}");
        }

        Assert.Equal("optimized", $"{(await ReadAsync(owner, $"videos/{_video}/optimization")).GetProperty("status")}");
        Assert.Contains(
            "Good morning",
            await owner.Http.GetStringAsync($"/api/v1/videos/{_video}/captions/en", Ct),
            StringComparison.Ordinal
        );
        Assert.Equal("internal", $"{(await ReadAsync(owner, $"videos/{_video}")).GetProperty("visibility")}");
        Uri manifest = new($"{(await ReadAsync(member, $"public/videos/{_video}")).GetProperty("playback").GetProperty("hls")}");
        Assert.StartsWith("#EXTM3U", await stranger.GetStringAsync(manifest.PathAndQuery, Ct), StringComparison.Ordinal);
        using var refused = await stranger.GetAsync(manifest.AbsolutePath, Ct);
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
    }

    public ValueTask DisposeAsync() => _transcriber.DisposeAsync();

    private static Task<JsonElement> ReadAsync(PlatformAccount account, string path) =>
        account.Http.GetFromJsonAsync<JsonElement>($"/api/v1/{path}", Ct);
}
