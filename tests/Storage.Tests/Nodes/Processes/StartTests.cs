using System.Diagnostics;
using Storage.Node.Log.Files;
using Storage.Tests.Nodes.Logs;

namespace Storage.Tests.Nodes.Processes;

public sealed class StartTests : IDisposable
{
    private const int Chunks = 50_000;
    private const long SuperblockBytes = 16 << 20;

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("storage-start-").FullName;

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Fifty_thousand_chunks_start_within_two_seconds_with_checkpoints_and_without()
    {
        await using (LogHost host = new(new FolderDisk(_folder), SuperblockBytes))
        {
            for (var from = 0; from < Chunks; from += 500)
            {
                await Task.WhenAll(
                    Enumerable
                        .Range(from, 500)
                        .Select(number => host.PutAsync($"{Guid.Empty}-chunk-{number:000}", LogHost.Bytes(number, 1024)))
                );
            }
        }

        await StartAsync("with checkpoints", () => { });
        await StartAsync("from the headers", DeleteCheckpoints);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private void DeleteCheckpoints()
    {
        foreach (var checkpoint in Directory.GetFiles(_folder, "*.checkpoint"))
        {
            File.Delete(checkpoint);
        }
    }

    /// <summary>The fastest of several starts counts: other tests use the processors too.</summary>
    private async Task StartAsync(string how, Action prepare)
    {
        var fastest = TimeSpan.MaxValue;
        for (var i = 0; i < 5 && fastest > _within; i++)
        {
            prepare();
            var started = Stopwatch.GetTimestamp();
            await using LogHost host = new(new FolderDisk(_folder), SuperblockBytes);
            fastest = TimeSpan.FromTicks(Math.Min(fastest.Ticks, Stopwatch.GetElapsedTime(started).Ticks));
            Assert.Equal(Chunks, host.Log.ChunkCount);
            Assert.Equal(LogHost.Bytes(40_000, 1024), host.Read($"{Guid.Empty}-chunk-40000"));
        }

        Assert.True(fastest < _within, $"{how}: {fastest.TotalMilliseconds:0} ms");
    }
}
