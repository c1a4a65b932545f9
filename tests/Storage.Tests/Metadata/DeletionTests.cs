using Storage.Metadata.Videos;

namespace Storage.Tests.Metadata;

/// <summary>Additions to the V-Stack API for the rest of the platform: a list of deletions, and unlisted videos.</summary>
public sealed class DeletionTests(Servers servers)
{
    [Fact]
    public async Task A_deletion_is_told_until_it_is_taken_note_of_whatever_becomes_of_the_service()
    {
        string database,
            first,
            second;
        await using (var host = await MetadataHost.StartAsync(servers, Ct))
        {
            (database, first, second) = (host.Database, await host.CreateVideoAsync(), await host.CreateVideoAsync());
            Assert.Empty(await ToldAsync(host));
            Assert.Equal(204, (await host.SendAsync(HttpMethod.Delete, $"/video/{first}")).Status);
            Assert.Equal(200, (await host.SendAsync(HttpMethod.Patch, $"/video/{second}/status", new { status = "deleted" })).Status);
        }

        await using var restarted = await MetadataHost.StartAsync(database, Ct);
        Assert.Equal([first, second], await ToldAsync(restarted)); // in the order of deletion
        for (var i = 0; i < 2; i++)
        {
            Assert.Equal(204, (await restarted.SendAsync(HttpMethod.Delete, $"/deletions/{first}")).Status);
            Assert.Equal([second], await ToldAsync(restarted));
        }

        var living = await restarted.CreateVideoAsync();
        // Has no effect on a video that is not deleted.
        Assert.Equal(204, (await restarted.SendAsync(HttpMethod.Delete, $"/deletions/{living}")).Status);
        await restarted.SendAsync(HttpMethod.Delete, $"/video/{living}");
        Assert.Equal([second, living], await ToldAsync(restarted));
    }

    [Fact]
    public async Task An_unlisted_video_is_in_no_list_and_has_a_manifest()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var shown = (
            await host.PostAsync(
                "/video",
                new
                {
                    title = "Shown",
                    duration_sec = 1,
                    kind = 7,
                }
            )
        )["video_id"].GetString(); // unknown kinds are ignored
        var hidden = (
            await host.PostAsync(
                "/video",
                new
                {
                    title = "Hidden",
                    duration_sec = 1,
                    kind = "unlisted",
                }
            )
        )["video_id"].GetString();
        Assert.Equal(shown, Assert.Single((await host.GetAsync("/videos")).Body.EnumerateArray()).GetProperty("video_id").GetString());
        Assert.Equal(1, (await host.GetAsync("/stats"))["total_videos"].GetInt32());
        Assert.Equal("Hidden", (await host.GetAsync($"/manifest/{hidden}"))["title"].GetString());
        Assert.Equal(204, (await host.SendAsync(HttpMethod.Delete, $"/video/{hidden}")).Status);
    }

    [Fact]
    public async Task Chunks_whose_video_was_not_created_within_a_day_are_removed()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var owned = await host.StoreAsync(await host.CreateVideoAsync(), [1], nodes);
        var orphaned = await host.StoreAsync($"{Guid.NewGuid()}", [2], nodes);
        await host.ExecuteAsync("update chunk_decisions set decided_at = now() - interval '25 hours'");
        var recent = await host.StoreAsync($"{Guid.NewGuid()}", [3], nodes);

        await host.Get<VideoDeletion>().DeleteOrphansAsync(Ct);

        await Poll.UntilAsync(() => nodes.All(node => !node.Chunks.ContainsKey(orphaned)), TimeSpan.FromMinutes(1), "its removal");
        Assert.Equivalent(
            new[] { owned, recent },
            await host.QueryAsync("select chunk_id::text from chunk_placements", row => row.GetString(0)),
            strict: true
        );
    }

    private static async Task<List<string?>> ToldAsync(MetadataHost host) =>
        [.. (await host.GetAsync("/deletions"))["video_ids"].EnumerateArray().Select(id => id.GetString())];
}
