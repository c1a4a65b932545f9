using System.Text;
using System.Text.Json;
using Aspire.Hosting.Testing;
using Testing.Media;

namespace EndToEnd.Tests.ChunkStore;

/// <summary>
/// Runs the V-Stack API's Python examples as printed, except for host, port and two corrections: the session stays open, and the player is
/// this platform's command line.
/// </summary>
public sealed class VStackExamples(Platform platform)
{
    private const string UploadAndPlay = """
        import aiohttp
        import asyncio
        import sys

        async def upload_and_play():
            # 1. Upload video
            async with aiohttp.ClientSession() as session:
                data = aiohttp.FormData()
                data.add_field('video', open('video.mp4', 'rb'))
                data.add_field('title', 'My Video')

                async with session.post('http://localhost:8084/upload', data=data) as resp:
                    result = await resp.json()
                    video_id = result['video_id']
                    session_id = result['upload_session_id']

                # 2. Poll upload status
                while True:
                    async with session.get(f'http://localhost:8084/upload/status/{session_id}') as resp:
                        status = await resp.json()
                        print(status['status'], status['progress'], file=sys.stderr)
                        if status['status'] == 'completed':
                            break
                        elif status['status'] == 'failed':
                            raise Exception(status['error'])
                        await asyncio.sleep(2)

                # 3. Get manifest
                async with session.get(f'http://localhost:8080/manifest/{video_id}') as resp:
                    manifest = await resp.json()

            # 4. Play video with smart client
            player = await asyncio.create_subprocess_exec('dotnet', 'PLAYER', video_id, '--metadata', 'http://localhost:8080', '--fast', '--output', 'played.mp4', stdout=sys.stderr)
            if await player.wait() != 0:
                raise Exception('the player failed')
            print(video_id, manifest['total_chunks'], len(manifest['chunks']))

        asyncio.run(upload_and_play())
        """;

    private const string MonitorNodes = """
        import aiohttp
        import asyncio

        async def monitor_nodes():
            async with aiohttp.ClientSession() as session:
                # Get all nodes
                async with session.get('http://localhost:8080/nodes/all') as resp:
                    data = await resp.json()
                    nodes = data['nodes']

                # Check each node
                for node in nodes:
                    async with session.get(f"{node['node_url']}/health") as resp:
                        health = await resp.json()
                        print(f"{node['node_id']}: {health['status']} "
                              f"(disk: {health['disk_usage']:.1f}%, "
                              f"chunks: {health['chunk_count']})")

        asyncio.run(monitor_nodes())
        """;

    private static readonly string _player = Repository.ProgramOf("Smart.Client");

    [Fact]
    public async Task A_video_is_uploaded_watched_on_its_way_and_played_whole()
    {
        var folder = Sources.NewFolder("vstack");
        var source = await Sources.ClipAsync(
            "vstack",
            "mp4",
            Sources.Picture("25", 25),
            Sources.Sine(25),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );
        File.Copy(source, Path.Combine(folder, "video.mp4"));
        var printed = (await RunAsync(folder, UploadAndPlay)).Trim().Split(' ');
        Assert.Equal(["3", "3"], printed[1..]);

        var played = Path.Combine(folder, "played.mp4");
        Assert.Equal("", await Tool.CheckedAsync("ffmpeg", "-v", "error", "-i", played, "-f", "null", "-"));
        Assert.Equal(["625"], await Tool.ProbeAsync(["-count_frames", "-i", played], "v:0", "stream=nb_read_frames"));
        await platform.EndsAsync(Guid.Parse(printed[0]), "READY"); // it is available as HLS, too
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Every_node_is_listed_and_says_how_it_is()
    {
        var folder = Sources.NewFolder("vstack-nodes");
        var lines = (await RunAsync(folder, MonitorNodes)).Trim().Split('\n');
        Assert.Equal(
            Enumerable.Range(1, 5).Select(i => $"storage-node-{i}"),
            lines.Select(line => line[..line.IndexOf(':', StringComparison.Ordinal)]).Order(StringComparer.Ordinal)
        );
        Assert.All(lines, line => Assert.Matches(@"^storage-node-\d: (healthy|warning) \(disk: \d+\.\d%, chunks: \d+\)$", line));
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Sends the specification's requests with a body or a query through the gateway. The store requires a credential.</summary>
    [Fact]
    public async Task What_changes_the_store_is_refused_without_its_credential_and_answered_as_printed_with_it()
    {
        using var operators = await platform.StoreClientAsync("operator");
        async Task<(int Status, string Body)> SendAsync(HttpMethod method, string path, string? body, bool withCredential)
        {
            using HttpRequestMessage request = new(method, new Uri(platform.Address("gateway"), path))
            {
                Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json"),
            };
            request.Headers.Authorization = withCredential ? operators.DefaultRequestHeaders.Authorization : null;
            using var answer = await platform.Http.SendAsync(request, Ct);
            return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(Ct));
        }

        const string Video = """{"title":"My Video","duration_sec":600}""";
        Assert.Equal(401, (await SendAsync(HttpMethod.Post, "/video", Video, withCredential: false)).Status);
        var created = await SendAsync(HttpMethod.Post, "/video", Video, withCredential: true);
        var id = JsonElement.Parse(created.Body).GetProperty("video_id").GetString();
        Assert.Equal((200, $$"""{"video_id":"{{id}}","upload_url":"/upload/{{id}}"}"""), created);
        foreach (
            var (method, path, printed) in ((HttpMethod, string, string)[])
                [
                    (
                        HttpMethod.Post,
                        $"/redundancy/override/{id}?mode=replication",
                        $$"""{"status":"ok","video_id":"{{id}}","override_mode":"replication","message":"Manual override set to replication"}"""
                    ),
                    (
                        HttpMethod.Delete,
                        $"/redundancy/override/{id}",
                        $$"""{"status":"ok","video_id":"{{id}}","message":"Manual override cleared"}"""
                    ),
                ]
        )
        {
            Assert.Equal(401, (await SendAsync(method, path, null, withCredential: false)).Status);
            Assert.Equal((200, printed), await SendAsync(method, path, null, withCredential: true));
        }

        Assert.Equal(401, (await SendAsync(HttpMethod.Delete, $"/video/{id}", null, withCredential: false)).Status);
        Assert.Equal(204, (await SendAsync(HttpMethod.Delete, $"/video/{id}", null, withCredential: true)).Status);
    }

    private async Task<string> RunAsync(string folder, string script)
    {
        foreach (
            var (written, address) in (ReadOnlySpan<(string, Uri)>)
                [
                    ("localhost:8080", platform.Address("gateway")),
                    ("localhost:8084", platform.Application.GetEndpoint("gateway", "uploader")),
                ]
        )
        {
            script = script.Replace(written, $"{address.Host}:{address.Port}", StringComparison.Ordinal);
        }

        return await Scripts.RunAsync(folder, TestPrograms.Python, ["-c", script.Replace("PLAYER", _player, StringComparison.Ordinal)]);
    }
}
