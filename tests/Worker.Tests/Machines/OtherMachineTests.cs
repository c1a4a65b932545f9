using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using VideoPlatform.Portability;

namespace Worker.Tests.Machines;

/// <summary>Runs the services as processes that use no Linux-only call, or that see other cores and memory.</summary>
public sealed class OtherMachineTests(Servers servers)
{
    private static readonly (string, string) _fallbacks = (HostSystem.FallbacksVariable, "1");
    private static readonly TimeSpan _patience = TimeSpan.FromMinutes(3);

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_upload_plays_with_the_fallbacks_and_has_the_same_bytes_with_three_slots_as_on_one_core()
    {
        var source = await Sources.GetAsync("23.976");
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var uploads = await Service.StartAsync(
            "Upload.Api",
            [
                .. store.SettingsOf("upload_api"),
                _fallbacks,
                ("Accounts:Secret", new('s', 48)),
                ("Access:OpenUpload", "true"),
                ("ratelimit:requestsPerSecond", "10000"),
            ]
        );
        await using var streaming = await Service.StartAsync("Streaming.Api", [.. store.SettingsOf("streaming_api"), _fallbacks]);

        HlsVideo portable;
        // The runtime reads a container's limits into the same two settings.
        await using (
            var large = await StartWorkerAsync(
                store,
                [],
                _fallbacks,
                ("DOTNET_PROCESSOR_COUNT", "16"),
                ("DOTNET_GCHeapHardLimit", "0xC0000000")
            )
        )
        {
            await HasSlotsAsync(store, 3);
            portable = await UploadAsync(uploads, streaming, source);
            Assert.Contains("resource limits False", large.Process.Output, StringComparison.Ordinal);
            await HlsChecks.CheckAsync(source, portable);
        }

        // ffmpeg inherits the affinity, and derives its automatic numbers of threads from it.
        await using var small = await StartWorkerAsync(store, ["taskset", "--cpu-list", $"{Thread.GetCurrentProcessorId()}"]);
        await HasSlotsAsync(store, 1);
        Assert.Equal(HashesOf(portable), HashesOf(await UploadAsync(uploads, streaming, source)));
    }

    [Fact]
    public async Task A_storage_node_with_the_fallbacks_still_has_a_chunk_after_a_kill()
    {
        var chunk = RandomNumberGenerator.GetBytes(1 << 20);
        (string, string)[] settings = [_fallbacks, ("DATA_DIR", Sources.NewFolder("node")), ("NODE_ID", "node-1")];
        await using (var node = await Service.StartAsync("Storage.Node", settings))
        {
            using var stored = await node.Http.PutAsync("/chunk/first", new ByteArrayContent(chunk), Ct);
            stored.EnsureSuccessStatusCode();
        }

        await using var restarted = await Service.StartAsync("Storage.Node", settings);
        Assert.Equal(chunk, await restarted.Http.GetByteArrayAsync("/chunk/first", Ct));
    }

    private static Task<Service> StartWorkerAsync(TestStore store, string[] launcher, params (string, string)[] machine) =>
        Service.StartAsync(
            "Processing.Worker",
            [
                .. store.SettingsOf("processing_worker"),
                .. machine,
                ("Worker:ScratchPath", Sources.NewFolder("scratch")),
                ("Worker:LivePixelsPerSecond", "40000000"),
            ],
            launcher
        );

    private static Task HasSlotsAsync(TestStore store, int slots) =>
        Poll.UntilAsync(
            () => store.ScalarAsync<bool>("select exists (select from workers where slots = $1)", slots),
            _patience,
            $"{slots} slots"
        );

    private static async Task<HlsVideo> UploadAsync(Service uploads, Service streaming, string source)
    {
        using MultipartFormDataContent form = new() { { new StreamContent(File.OpenRead(source)), "file", Path.GetFileName(source) } };
        using var uploaded = await uploads.Http.PostAsync("/upload", form, Ct);
        var id = (await uploaded.EnsureSuccessStatusCode().JsonAsync()).GetProperty("videoId").GetGuid();
        await Poll.UntilAsync(
            () => uploads.Http.GetFromJsonAsync<JsonElement>($"/video/{id}/status", Ct),
            video => video.GetProperty("state").GetString() == "READY",
            _patience,
            "the video"
        );
        return await HlsVideo.OpenAsync(new(streaming.Http.BaseAddress!, $"/stream/{id}/manifest"));
    }

    private static IEnumerable<string> HashesOf(HlsVideo video) =>
        video.Tracks.SelectMany(track => track.Segments).Select(segment => Convert.ToHexString(SHA256.HashData(segment.Content)));

    private sealed record Service(ProductProcess Process, HttpClient Http) : IAsyncDisposable
    {
        public static async Task<Service> StartAsync(string project, (string Name, string Value)[] settings, params string[] launcher)
        {
            var address = $"http://127.0.0.1:{FreePorts.Tcp()}";
            ProductProcess process = new(
                launcher,
                Repository.ProgramOf(project),
                [$"--urls={address}", "--environment=Development"],
                settings.Select(setting => (setting.Name.Replace(":", "__", StringComparison.Ordinal), setting.Value))
            );
            try
            {
                await Poll.UntilAsync(
                    () => process.HasExited || process.Output.Contains("Now listening", StringComparison.Ordinal),
                    _patience,
                    project
                );
                Assert.False(process.HasExited, process.Output);
                return new(process, LocalClient.Create(new(address)));
            }
            catch
            {
                await process.DisposeAsync();
                throw;
            }
        }

        public ValueTask DisposeAsync()
        {
            Http.Dispose();
            return Process.DisposeAsync();
        }
    }
}
