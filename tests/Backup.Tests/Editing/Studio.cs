using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;

namespace Backup.Tests.Editing;

/// <summary>Upload.Api, Streaming.Api and an account. Tests play the worker, whose segments contain the names of their versions.</summary>
public sealed class Studio(Servers servers) : IAsyncLifetime
{
    internal TestPlatform Platform { get; private set; } = null!;

    public TestStore Store => Platform.Store;

    public HttpClient Owner { get; private set; } = null!;

    public HttpClient Viewer { get; private set; } = null!;

    public string ApiKey => Owner.DefaultRequestHeaders.GetValues("X-API-Key").Single();

    public async ValueTask InitializeAsync()
    {
        Platform = await TestPlatform.StartAsync(servers, nodes: 0);
        Owner = await SignUpAsync(await Platform.StartUploadsAsync());
        Viewer = LocalClient.Create(await Platform.StartStreamingAsync());
    }

    public ValueTask DisposeAsync()
    {
        Owner.Dispose();
        Viewer.Dispose();
        return Platform.DisposeAsync();
    }

    public static async Task<HttpClient> SignUpAsync(Uri host)
    {
        var http = LocalClient.Create(host);
        var login = new { email = $"{Guid.NewGuid():N}@example.com", password = "correct horse battery staple" };
        var account = await http.PostForJsonAsync("/api/v1/auth/register", login);
        http.DefaultRequestHeaders.Add("X-API-Key", account.GetProperty("api_key").GetString());
        return http;
    }

    /// <summary>Starts <c>vp</c> as the owner.</summary>
    public ProductProcess StartTool(string[] arguments) =>
        new(
            Path.Combine(Path.GetDirectoryName(Repository.ProgramOf("VideoPlatform.Cli"))!, "vp.dll"),
            arguments,
            [("VIDEOPLATFORM_URL", $"{Owner.BaseAddress}"), ("VIDEOPLATFORM_API_KEY", ApiKey)]
        );

    public async Task ChangeOwnerAsync()
    {
        using var former = Owner;
        Owner = await SignUpAsync(former.BaseAddress!);
    }

    public static async Task<Guid> SendFormAsync(HttpClient http, byte[] file, string name)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent(file), "file", name } };
        using var response = await http.PostAsync("/upload", form, Ct);
        return (await response.EnsureSuccessStatusCode().JsonAsync()).GetProperty("videoId").GetGuid();
    }

    /// <summary>Sends a request such as <c>PUT /trim</c> as the owner.</summary>
    public async Task<JsonElement> CallAsync(Guid video, string route, int status, object? body = null)
    {
        using HttpRequestMessage request = new(new(route.Split(' ')[0]), $"/api/v1/videos/{video}{route.Split(' ').ElementAtOrDefault(1)}");
        request.Content =
            body is null ? null
            : body is byte[] bytes ? new ByteArrayContent(bytes)
            : JsonContent.Create(body);
        using var response = await Owner.SendAsync(request, Ct);
        var text = await response.Content.ReadAsStringAsync(Ct);
        Assert.True((int)response.StatusCode == status, $"{route}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <returns>For example <c>2 current, 1 replaced</c>.</returns>
    public async Task<string> VersionsAsync(Guid video) =>
        string.Join(
            ", ",
            (await CallAsync(video, "GET /versions", 200))
                .GetProperty("versions")
                .EnumerateArray()
                .Select(each => $"{each.GetProperty("version")} {each.GetProperty("status")}")
        );

    /// <summary>Makes a video of 12 seconds, after stopping the jobs of earlier tests.</summary>
    public async Task<Guid> ReadyAsync()
    {
        await Store.ExecuteAsync("update jobs set state = 'paused' where state in ('queued', 'processing')");
        var video = await SendFormAsync(Owner, SessionClient.Random(100), "first.mp4");
        await PublishAsync();
        return video;
    }

    public async Task<SessionClient> ReplacerAsync(Guid video, bool removesOlder = false)
    {
        var token = await Owner.PostForJsonAsync("/api/v1/upload-tokens", new { replaces = video, remove_older = removesOlder });
        return SessionClient.WithUploadToken(Owner.BaseAddress!, token.GetProperty("token").GetString()!);
    }

    public async Task ReplaceAsync(Guid video, byte[]? file = null)
    {
        using var client = await ReplacerAsync(video);
        Assert.Equal(video, await SendFormAsync(client.Http, file ?? SessionClient.Random(200), "second.mp4"));
    }

    public async Task<ClaimedTask> ClaimAsync() =>
        (await Store.Get<TaskQueue>().ClaimAsync("worker-0", new(1, 1, int.MaxValue) { FreeForIdleWork = 1 }, Ct)).Task!;

    /// <summary>Runs the next job to its end.</summary>
    /// <param name="beforeCommit">Runs when all objects are written.</param>
    public async Task<ClaimedTask> PublishAsync(Func<Task>? beforeCommit = null, string media = "{}", ClaimedTask? plan = null)
    {
        var outcomes = Store.Get<TaskOutcomes>();
        await outcomes.CompletePlanAsync(plan ?? await ClaimAsync(), "{}", new([], null), Ct);
        var task = await ClaimAsync();
        Catalogue catalogue = new()
        {
            Version = task.Version,
            DurationSeconds = 12,
            Video = [await RenditionAsync(task, 360), await RenditionAsync(task, 240)],
            Audio = [],
        };
        await (beforeCommit?.Invoke() ?? Task.CompletedTask);
        await outcomes.CompleteFinalAsync(task, new(JsonSerializer.Serialize(catalogue, MediaJson.Default.Catalogue), "{}", media), Ct);
        return task;
    }

    /// <summary>Makes the served version look like one of an earlier release.</summary>
    public Task AgeAsync(Guid video) =>
        Store.ExecuteAsync(
            "update video_versions set needs_repair = true, catalogue = catalogue #- '{video,0,delay}' where video_id = $1",
            video
        );

    /// <summary>Waits until a viewer gets a status for a path below the video.</summary>
    public Task StatusAsync(Guid video, string path, int expected) =>
        Poll.UntilAsync(
            async () =>
            {
                using var response = await Viewer.GetAsync($"/stream/{video}/{path}", Ct);
                return (int)response.StatusCode;
            },
            status => status == expected,
            Timely.Within(20),
            $"{expected} for {path}"
        );

    public Task ExpireAsync(TimeSpan grace) => new VersionStore(Store.Database).ExpireAsync(grace, Ct);

    /// <summary>Runs object cleanup now, if the platform has scheduled it.</summary>
    /// <returns>What the bucket still has, such as <c>v1 source</c>. A later file is <c>source-</c>.</returns>
    public async Task<string> SweepAsync(Guid video)
    {
        const string Hasten = """
            with due as (delete from sweeps where video_id = $1 returning purges)
            insert into sweeps select $1, now() - interval '1 day', bool_or(purges) from due having count(*) > 0
            """;
        await Store.ExecuteAsync(Hasten, video);
        await Store.Get<ObjectCleanup>().PassAsync(Ct);
        await Store.ExecuteAsync("select from sweeps where video_id = $1 for update", video); // waits for a worker that took it first
        var keys = await Platform.Objects.ListAsync(ObjectKeys.Video(video), Ct).Select(each => each.Key.Split('/')).ToListAsync(Ct);
        return string.Join(
            ' ',
            keys.DistinctBy(key => key.ElementAtOrDefault(3) ?? key[2])
                .Select(key => key[2] == "out" ? key[3] : string.Concat(key[2].Take(7)))
        );
    }

    private async Task<VideoRendition> RenditionAsync(ClaimedTask task, int height)
    {
        return new()
        {
            Name = $"{height}p",
            Codecs = "avc1.64001e",
            Timescale = 1,
            PeakBandwidth = height,
            AverageBandwidth = height,
            Width = height,
            Height = height,
            FrameRate = 1,
            Delay = 0,
            Init = await PutAsync("init"),
            Segments = [new(await PutAsync("0"), 0, 12, 12, 1)],
        };

        async Task<StoredObject> PutAsync(string name)
        {
            var key = ObjectKeys.Output(task.VideoId, task.Version, task.LeaseToken, $"{height}/{name}");
            var content = Encoding.ASCII.GetBytes($"v{task.Version}");
            await Platform.Objects.PutAsync(key, new MemoryStream(content), Ct);
            return new(key, content.Length, Convert.ToHexStringLower(SHA256.HashData(content)), "video/mp4");
        }
    }
}
