using System.Net.Http.Json;
using System.Text.Json;

namespace Worker.Tests.CommandLine;

/// <summary>Upload.Api in its own process, over its own database and bucket, and the tool as a user runs it.</summary>
internal sealed class ToolPlatform(TestStore store) : IAsyncDisposable
{
    public const string Password = "correct horse battery staple";

    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly List<ProductProcess> _services = [];

    public TestStore Store => store;

    public string Url { get; } = $"http://127.0.0.1:{FreePorts.Tcp()}";

    public string Home { get; } = Sources.NewFolder("tool-home");

    public string Key { get; set; } = "";

    public Task<ProductProcess> StartApiAsync() =>
        StartAsync(
            "Upload.Api",
            "upload_api",
            Url,
            "--Accounts:Secret=a secret for tests, as long as it has to be",
            "--Uploads:LookSeconds=0",
            "--ratelimit:requestsPerSecond=100",
            "--webhooks:allowedHosts:0=127.0.0.1"
        );

    public Task StartWorkerAsync() =>
        StartAsync(
            "Processing.Worker",
            "processing_worker",
            "http://127.0.0.1:0",
            $"--Worker:ScratchPath={Sources.NewFolder("tool-worker")}"
        );

    public async Task RegisterAsync(string email = "owner@example.com")
    {
        using var http = LocalClient.Create(new(Url));
        using var response = await http.PostAsJsonAsync("/api/v1/auth/register", new { email, password = Password });
        Key = (await response.JsonAsync()).GetProperty("api_key").ToString();
    }

    /// <summary>Leaves standard error in a file, so that the output can be parsed.</summary>
    public ProductProcess StartTool(params string[] arguments) =>
        new(
            ["bash", "-c", $"exec \"$@\" 2> \"$0\" <<< '{Password}'", Path.Combine(Home, "errors")],
            Path.Combine(Path.GetDirectoryName(Repository.ProgramOf("VideoPlatform.Cli"))!, "vp.dll"),
            arguments,
            [("VIDEOPLATFORM_URL", Url), ("VIDEOPLATFORM_API_KEY", Key), ("XDG_CONFIG_HOME", Home)]
        );

    public async Task<string> RunAsync(int exitCode, params string[] arguments)
    {
        await using var tool = StartTool(arguments);
        await tool.ExitedAsync().WaitAsync(Patience);
        var errors = await File.ReadAllTextAsync(Path.Combine(Home, "errors"));
        Assert.True(tool.ExitCode == exitCode, $"vp {arguments[0]} ended with {tool.ExitCode}: {errors}{tool.Output}");
        return tool.Output;
    }

    public async Task<JsonElement[]> ListAsync(int exitCode, params string[] arguments) =>
        JsonSerializer.Deserialize<JsonElement[]>(await RunAsync(exitCode, [.. arguments, "--json"]))!;

    /// <summary>Describes the account's library without ids and times, by plain HTTP.</summary>
    public async Task<List<string>> ReadLibraryAsync()
    {
        using var http = LocalClient.Create(new($"{Url}/api/v1/"));
        http.DefaultRequestHeaders.Add("X-API-Key", Key);
        List<string> facts = [];
        var videos = await EntriesAsync("videos?limit=100", "videos");
        foreach (var video in videos)
        {
            var path = $"videos/{video.GetProperty("id")}";
            facts.AddRange(
                Fields(video, "title description tags language metadata visibility allow_download filename custom_poster duration")
            );
            facts.Add(Convert.ToBase64String(await http.GetByteArrayAsync($"{path}/source")));
            facts.Add(await http.GetStringAsync($"{path}/chapters"));
            var descriptions = await EntriesAsync($"{path}/captions", "descriptions");
            foreach (var track in (await EntriesAsync($"{path}/captions", "captions")).Concat(descriptions))
            {
                facts.AddRange([
                    .. Fields(track, "language label origin"),
                    await http.GetStringAsync($"{path}/captions/{track.GetProperty("language")}"),
                ]);
            }
        }

        foreach (var playlist in await EntriesAsync("playlists", "playlists"))
        {
            var titles = playlist
                .GetProperty("video_ids")
                .EnumerateArray()
                .Select(id => videos.Single(video => video.GetProperty("id").ToString() == $"{id}").GetProperty("title").ToString());
            facts.AddRange([.. Fields(playlist, "title description visibility"), string.Join('|', titles)]);
        }

        return facts;

        async Task<JsonElement[]> EntriesAsync(string path, string name) =>
            [.. (await http.GetFromJsonAsync<JsonElement>(path)).GetProperty(name).EnumerateArray()];

        static IEnumerable<string> Fields(JsonElement body, string names) =>
            body.EnumerateObject().IntersectBy(names.Split(' '), each => each.Name).Select(each => $"{each.Name}={each.Value}");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var service in _services)
        {
            await service.DisposeAsync();
        }

        await store.DisposeAsync();
    }

    private async Task<ProductProcess> StartAsync(string project, string role, string url, params string[] settings)
    {
        ProductProcess service = new(
            Repository.ProgramOf(project),
            [$"--urls={url}", "--ChunkStore:MetadataUrl=http://127.0.0.1:0", "--ratelimit:burst=1000", .. settings],
            store.SettingsOf(role)
        );
        _services.Add(service);
        await Poll.UntilAsync(
            () => service.HasExited || service.Output.Contains("Now listening", StringComparison.Ordinal),
            Patience,
            project
        );
        Assert.False(service.HasExited, service.Output);
        return service;
    }
}
