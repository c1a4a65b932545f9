using System.Security.Cryptography;
using VideoPlatform.Data;

namespace Backup.Tests;

/// <summary>The chunk store in backups, and compared with its database.</summary>
public sealed class ChunkStoreTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Chunks_are_restored_to_other_nodes()
    {
        var bytes = RandomNumberGenerator.GetBytes(100_000);
        await using var source = await TestPlatform.StartAsync(servers);
        var chunk = await source.ChunkAsync(bytes);
        await source.SucceedAsync("backup", source.Folder("backup"));

        await using (var without = await TestPlatform.StartAsync(servers, nodes: 0))
        {
            var (exitCode, output) = await without.RunAsync("restore", source.Folder("backup"));
            Assert.Equal(1, exitCode);
            Assert.Contains("no healthy storage node", output, StringComparison.Ordinal);
            Assert.Contains("CHUNK_STORE=true", output, StringComparison.Ordinal);
            Assert.DoesNotContain("restored beside", output, StringComparison.Ordinal);
        }

        await using var target = await TestPlatform.StartAsync(servers, nodes: 4);
        await target.SucceedAsync("restore", source.Folder("backup"));
        Assert.Equal(bytes, await target.ReadChunkAsync(chunk));
        await target.ChunkAsync(bytes); // commits go on
    }

    [Fact]
    public async Task Lost_copies_and_strays_on_nodes_are_named_and_repaired()
    {
        var bytes = RandomNumberGenerator.GetBytes(1000);
        await using var platform = await TestPlatform.StartAsync(servers);
        var lost = await platform.ChunkAsync(bytes);
        var stray = await platform.ChunkAsync(bytes);
        await platform.SucceedAsync("backup", platform.Folder("backup"));
        await platform.SucceedAsync("verify");
        await platform.Chunks.ExecuteAsync("delete from chunk_placements where chunk_id = $1", [stray], Ct);
        foreach (var node in platform.Nodes)
        {
            await TestPlatform.DropChunkAsync(node, lost);
        }

        var (exitCode, output) = await platform.RunAsync("verify");
        Assert.Equal(1, exitCode);
        Assert.All(platform.Nodes, node => Assert.Contains($"{node.Id} has lost {lost}", output, StringComparison.Ordinal));
        Assert.All(platform.Nodes, node => Assert.Contains($"{node.Id} has {stray}", output, StringComparison.Ordinal));
        Assert.Contains("cannot be read any more", output, StringComparison.Ordinal);

        await platform.SucceedAsync("verify", "--repair", "--from", platform.Folder("backup"));
        Assert.Equal(bytes, await platform.ReadChunkAsync(lost));
        await platform.SucceedAsync("verify");
    }
}
