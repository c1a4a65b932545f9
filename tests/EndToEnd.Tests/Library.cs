using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Aspire.Hosting.Testing;
using Lifecycle.Store.Objects;
using Testing.Media;

namespace EndToEnd.Tests;

/// <summary>Sources, uploads and checks that many tests share.</summary>
internal static class Library
{
    public static readonly TimeSpan EndsWithin = TimeSpan.FromMinutes(3);

    private const string Encode = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac";

    private static readonly SemaphoreSlim _once = new(1);

    private static Guid? _ready;

    public static byte[] Text => "this is no video, whatever its name says"u8.ToArray();

    /// <summary>Becomes two segments in two renditions, with sound.</summary>
    public static Task<byte[]> ClipAsync() => MakeAsync("clip", Sources.Picture("25", 8, size: "640x360"), 8, Encode);

    /// <summary>8 s at 180p: two segments, about a second of work.</summary>
    public static Task<byte[]> ShortClipAsync() => MakeAsync("short", Sources.Picture("25", 8), 8, Encode);

    /// <summary>7 s of noise at 720p. The first segment is larger than a megabyte.</summary>
    public static Task<byte[]> NoisyClipAsync() =>
        MakeAsync("noisy", Sources.Picture("25", 7, ",noise=alls=60:allf=t", "1280x720"), 7, $"{Encode} -b:v 9M -maxrate 9M -bufsize 9M");

    private static async Task<byte[]> MakeAsync(string name, string picture, double seconds, string encode) =>
        await File.ReadAllBytesAsync(await Sources.ClipAsync(name, "mp4", picture, Sources.Sine(seconds), encode), Ct);

    /// <summary>A READY video that all tests share. Tests must not delete it.</summary>
    public static async Task<Guid> ReadyAsync(Platform platform)
    {
        await _once.WaitAsync(Ct);
        try
        {
            return _ready ??= await platform.NewReadyAsync(await ClipAsync());
        }
        finally
        {
            _once.Release();
        }
    }

    public static async Task<Guid> NewReadyAsync(this Platform platform, byte[] source)
    {
        var video = await platform.Http.UploadAsync(source);
        await platform.EndsAsync(video, "READY");
        return video;
    }

    public static async Task<Guid> UploadAsync(this HttpClient client, string path) =>
        await client.UploadAsync(await File.ReadAllBytesAsync(path, Ct));

    public static async Task<Guid> UploadAsync(this HttpClient client, byte[] file)
    {
        using var answer = await client.PostAsync("/upload", Platform.Form(file), Ct);
        Assert.Equal(201, (int)answer.StatusCode);
        return await Platform.VideoIdAsync(answer);
    }

    public static HttpClient Client(this Platform platform, string replica) => platform.Application.CreateHttpClient(replica, "http");

    public static Uri Address(this Platform platform, string replica) => platform.Application.GetEndpoint(replica, "http");

    /// <summary>Creates an account with a client of a replica or the gateway.</summary>
    public static async Task<SessionClient> AccountAsync(this Platform platform, string replica)
    {
        using var registered = await platform.Http.PostAsJsonAsync(
            "/api/v1/auth/register",
            new { email = Account.NewEmail(), password = Account.Password },
            Ct
        );
        var account = await registered.JsonAsync();
        return new(platform.Address(replica), account.GetProperty("api_key").GetString()!, account.GetProperty("id").GetGuid());
    }

    public static async Task<JsonElement> StatusAsync(this Platform platform, Guid video)
    {
        using var answer = await platform.Http.GetAsync($"/video/{video}/status", Ct);
        return await answer.JsonAsync();
    }

    /// <summary>Waits until a video is READY or FAILED.</summary>
    public static Task<string> EndStateAsync(this Platform platform, Guid video, TimeSpan? within = null, HttpClient? viewer = null) =>
        Poll.UntilAsync(
            async () =>
            {
                using var answer = await (viewer ?? platform.Http).GetAsync($"/video/{video}/status", Ct);
                return answer.IsSuccessStatusCode
                    ? (await answer.JsonAsync()).GetProperty("state").GetString()!
                    : $"{(int)answer.StatusCode}"; // part of the platform is temporarily unavailable
            },
            state => state is "READY" or "FAILED",
            within ?? EndsWithin,
            $"the end of video {video}"
        );

    public static async Task EndsAsync(this Platform platform, Guid video, string state, TimeSpan? within = null)
    {
        var ended = await platform.EndStateAsync(video, within);
        Assert.True(ended == state, $"{ended}: {await platform.StatusAsync(video)}");
    }

    /// <summary>Waits until a video is READY, then plays it through the gateway with every check.</summary>
    public static async Task<HlsVideo> PlayAsync(this Platform platform, string source, Guid video, TimeSpan within)
    {
        await platform.EndsAsync(video, "READY", within);
        var report = await platform.Http.GetFromJsonAsync<JsonElement>($"/stream/{video}/conformance", Ct);
        Assert.All(report.GetProperty("checks").EnumerateArray(), check =>
            Assert.True(check.GetProperty("passed").GetBoolean(), $"{check}")
        );
        var played = await HlsVideo.OpenAsync(platform.ManifestOf(video));
        var isCopied = report.GetProperty("source").GetRawText().Contains("frames were copied", StringComparison.Ordinal);
        await HlsChecks.CheckAsync(source, played, isCopied);
        return played;
    }

    /// <summary>Returns the address of a video's or a live stream's manifest at the gateway.</summary>
    public static Uri ManifestOf(this Platform platform, object id) => new(platform.Address("gateway"), $"/stream/{id}/manifest");

    /// <summary>Returns a video's manifest, its first media playlist, and that one's first segments, found as a player does.</summary>
    public static async Task<(string Manifest, string Media, string Init, string Segment)> PathsAsync(this HttpClient client, Guid video)
    {
        var manifest = $"/stream/{video}/manifest";
        var track = (await client.GetStringAsync(manifest, Ct))
            .Split('\n')
            .First(line => line.StartsWith("manifest/", StringComparison.Ordinal));
        var media = $"/stream/{video}/{track}";
        var lines = (await client.GetStringAsync(media, Ct)).Split('\n');
        string Under(string start) =>
            $"/stream/{video}/{lines.First(line => line.StartsWith(start, StringComparison.Ordinal)).Split("../")[1].TrimEnd('"')}";
        return (manifest, media, Under("#EXT-X-MAP"), Under("../"));
    }

    /// <summary>Waits until an address is 404.</summary>
    public static Task GoneAsync(this Platform platform, string address, TimeSpan within) =>
        Poll.UntilAsync(
            async () =>
            {
                using var answer = await platform.Http.GetAsync(address, Ct);
                return answer.StatusCode;
            },
            status => status == HttpStatusCode.NotFound,
            within,
            $"the end of {address}"
        );

    /// <summary>Counts the stored objects whose keys have this prefix.</summary>
    public static Task<int> ObjectsAsync(this Platform platform, string prefix) =>
        platform.Store.Get<ObjectStore>().ListAsync(prefix, Ct).CountAsync(Ct).AsTask();
}
