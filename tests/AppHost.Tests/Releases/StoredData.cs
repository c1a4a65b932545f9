using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using AppHost.Tests.Deployments;
using Testing.Media;

namespace AppHost.Tests.Releases;

/// <summary>What a user has stored in a release and was issued by it, and the bytes that it played.</summary>
internal sealed class StoredData(PausedWork paused)
{
    private static readonly object _login = new { email = "owner@example.com", password = "correct horse battery staple" };

    private readonly List<(string Name, string Value)> _credentials = [];
    private readonly List<string> _manifests = [];
    private List<string> _played = [];
    private string _apiKey = "";
    private Guid _video;
    private Guid _compressible;
    private Guid _chunked;
    private Guid? _private;

    public OldTiming Timing { get; } = new();

    public static async Task<StoredData> WriteAsync(IReadOnlyDictionary<string, string> endpoints, string commit, PausedWork paused)
    {
        using var http = LocalClient.Create(new(endpoints["gateway"]));
        StoredData data = new(paused)
        {
            _apiKey = $"{(await http.PostForJsonAsync("/api/v1/auth/register", _login)).GetProperty("api_key")}",
        };
        using PlatformAccount owner = new(http.BaseAddress!, data._apiKey);
        var second = await owner.PostAsync("/api/v1/api-keys", new { name = "second" });
        data._credentials.Add(("X-API-Key", data._apiKey));
        data._credentials.Add(("X-API-Key", $"{second.GetProperty("key")}"));
        data._credentials.Add(await LogInAsync(http));
        data._video = await UploadAsync(owner);
        data._manifests.Add($"/stream/{data._video}/manifest");
        var frames = "mandelbrot=s=160x96:r=12:maxiter=64,trim=duration=9,gblur=sigma=1";
        var compressible = await Sources.ClipAsync("optimize", "mkv", frames, Sources.Sine(9), "-c:v ffv1 -c:a flac");
        data._compressible = await UploadAsync(owner, compressible);
        data._chunked = await owner.UploadChunksAsync(await Smoke.ClipAsync());
        if (commit != "3dc216e") // it has no private videos
        {
            data._private = await UploadAsync(owner);
            using var hidden = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{data._private}", new { visibility = "private" }, Ct);
            hidden.EnsureSuccessStatusCode();
            var issued = await owner.PostAsync($"/api/v1/videos/{data._private}/playback-tokens", new { expires_in = 7200 });
            data._manifests.Add($"/stream/{data._private}/manifest?token={issued.GetProperty("token")}");
        }

        if (commit is not ("3dc216e" or "09ba5978"))
        {
            await paused.WriteAsync(owner, await UploadAsync(owner, compressible));
        }

        if (!ReleaseRecords.IsNumbered(commit))
        {
            await data.Timing.WriteAsync(http.BaseAddress!, clip => UploadAsync(owner, clip));
            await data.Timing.AddAsync(http.BaseAddress!, data._compressible);
            await data.Timing.AddAsync(http.BaseAddress!, data._chunked);
        }

        data._played = await data.PlayAsync(http, endpoints);
        return data;
    }

    /// <summary>Checks that a platform accepts the credentials, plays the same bytes, and processes new uploads of both kinds.</summary>
    /// <param name="repairs">Whether the manifests can name other segments by now. The old ones must keep their bytes.</param>
    public async Task CheckAsync(IReadOnlyDictionary<string, string> endpoints, bool repairs = false)
    {
        using var http = LocalClient.Create(new(endpoints["gateway"]));
        foreach (var header in _credentials)
        {
            Assert.Equal((header, HttpStatusCode.OK), (header, await StatusAsync(http, $"/api/v1/videos/{_video}", header)));
        }

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, $"/api/v1/videos/{_video}", await LogInAsync(http)));
        var played = await PlayAsync(http, endpoints);
        foreach (var line in _played.Where(line => repairs && line.Contains("/segment/")))
        {
            var path = line.Split(' ')[0];
            played.Add($"{path} {Convert.ToHexString(SHA256.HashData(await http.GetByteArrayAsync(path, Ct)))}");
        }

        Assert.Equal(_played, repairs ? _played.Intersect(played) : played);
        if (_private is not null)
        {
            Assert.InRange((int)await StatusAsync(http, $"/stream/{_private}/manifest"), 401, 404);
        }

        await paused.CheckAsync(endpoints, _apiKey);
        using PlatformAccount owner = new(http.BaseAddress!, _apiKey);
        Assert.NotEmpty((await owner.PlayAsync(await UploadAsync(owner), Smoke.Within)).Video);
        Assert.NotEmpty(
            await Smoke.PlayChunksAsync(new(endpoints["smart-client"]), await owner.UploadChunksAsync(await Smoke.ClipAsync()))
        );
    }

    /// <summary>Checks that a video of the release gets a smaller version that plays.</summary>
    public async Task OptimizeAsync(IReadOnlyDictionary<string, string> endpoints)
    {
        using PlatformAccount owner = new(new(endpoints["gateway"]), _apiKey);
        var path = $"/api/v1/videos/{_compressible}/optimization";
        await owner.PostAsync(path, new { normalize_loudness = true });
        var ended = await Poll.UntilAsync(
            () => owner.Http.GetFromJsonAsync<JsonElement>(path, Ct),
            seen => seen.GetProperty("status").GetString() is not ("queued" or "processing"),
            Smoke.Within,
            "the optimised version"
        );
        Assert.True(ended.GetProperty("status").GetString() == "optimized", $"{ended}");
        Assert.All(ended.GetProperty("result").GetProperty("renditions").EnumerateArray(), each =>
            Assert.InRange(each.GetProperty("ssim").GetDouble(), 0.9, 1)
        );
        Assert.NotEmpty(ended.GetProperty("result").GetProperty("renditions").EnumerateArray());
        var video = await HlsVideo.OpenAsync(new(owner.Http.BaseAddress!, $"/stream/{_compressible}/manifest"));
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", "-xerror", .. video.Input, "-map", "0", "-f", "null", "-"]);
    }

    public static async Task<Guid> UploadAsync(PlatformAccount owner, string? path = null)
    {
        var video = await owner.UploadAsync(
            new ByteArrayContent(await (path is null ? Smoke.ClipAsync() : File.ReadAllBytesAsync(path, Ct)))
        );
        Assert.Equal(
            "READY",
            await Poll.UntilAsync(() => owner.StateAsync(video), state => state is "READY" or "FAILED", Smoke.Within, "its end")
        );
        return video;
    }

    private static async Task<(string Name, string Value)> LogInAsync(HttpClient http) =>
        ("Authorization", $"Bearer {(await http.PostForJsonAsync("/api/v1/auth/login", _login)).GetProperty("token")}");

    /// <summary>Repeats a request that gets 503: after a restore, the services have to connect again.</summary>
    private static Task<HttpStatusCode> StatusAsync(HttpClient http, string path, params (string Name, string Value)[] headers) =>
        Poll.UntilAsync(
            async () =>
            {
                using var response = await http.SendAsync(HttpMethod.Get, path, headers);
                return response.StatusCode;
            },
            status => status != HttpStatusCode.ServiceUnavailable,
            Smoke.Within,
            path
        );

    /// <returns>The hash of each segment, of the frames that ffmpeg decodes from the playlists, and of the chunk store's video.</returns>
    private async Task<List<string>> PlayAsync(HttpClient http, IReadOnlyDictionary<string, string> endpoints)
    {
        SortedSet<string> hashes = new(StringComparer.Ordinal);
        foreach (var manifest in _manifests)
        {
            await Poll.UntilAsync(() => StatusAsync(http, manifest), status => status == HttpStatusCode.OK, Smoke.Within, manifest);
            var video = await HlsVideo.OpenAsync(new(http.BaseAddress!, manifest), isOfRelease: _played.Count == 0);
            Assert.NotEmpty(video.Video);
            await ReadAsync(video.Manifest);
            hashes.Add(
                await Scripts.RunAsync(
                    ".",
                    "ffmpeg",
                    ["-nostdin", "-v", "error", "-xerror", .. video.Input, "-an", "-fps_mode", "passthrough", "-f", "hash", "-"],
                    Smoke.Within
                )
            );
        }

        await ReadAsync(new(http.BaseAddress!, $"/stream/{_video}/poster"));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, $"/manifest/{_chunked}"));
        await ReadAsync(new(new(endpoints["smart-client"]), $"/api/stream/{_chunked}"));
        return [.. hashes];

        async Task ReadAsync(Uri address)
        {
            var content = await http.GetByteArrayAsync(address, Ct);
            Assert.NotEmpty(content);
            if (!content.AsSpan().StartsWith("#EXTM3U"u8))
            {
                hashes.Add($"{address.PathAndQuery} {Convert.ToHexString(SHA256.HashData(content))}");
                return;
            }

            foreach (var listed in Surface.Find("URI=\"(?<it>[^\"]+)|^(?<it>[^#\n].*)", Encoding.UTF8.GetString(content)))
            {
                await ReadAsync(new(address, listed));
            }
        }
    }
}
