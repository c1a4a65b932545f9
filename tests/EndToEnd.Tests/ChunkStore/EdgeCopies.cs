using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Aspire.Hosting.ApplicationModel;
using Lifecycle.Contracts.Media;
using Testing.Media;
using VideoPlatform.Data;

namespace EndToEnd.Tests.ChunkStore;

/// <summary>Tests an edge copy, from the owner's request to the deletion of its last chunk.</summary>
public sealed class EdgeCopies(Platform platform)
{
    private static readonly TimeSpan _within = TimeSpan.FromMinutes(4);

    private static readonly string[] _chunkStore = ["storage-metadata", .. Enumerable.Range(1, 5).Select(i => $"storage-node-{i}")];

    [Fact]
    public async Task Its_chunks_are_the_video_s_segments()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        using var asked = await account.Http.PutAsync($"/api/v1/videos/{video}/edge", null, Ct);
        Assert.Equal(HttpStatusCode.Accepted, asked.StatusCode);

        List<string> placed = [];
        foreach (var chunk in await platform.ChunksAsync(await PlacedAsync(account, video)))
        {
            placed.Add(Convert.ToHexStringLower(SHA256.HashData(await platform.ChunkAsync(chunk, StoredChunks.AddressesOf(chunk)[0]))));
        }

        Assert.Equal(EdgeLayout.Of(await CatalogueAsync(video)).Select(place => place.Object.Sha256), placed);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Placed_by_a_worker_that_dies_it_plays_without_S3_and_S3_plays_without_it_and_its_deletion_leaves_no_chunk()
    {
        using var account = await Account.NewAsync(platform);
        var source = await Sources.ClipAsync(
            "edge",
            "mp4",
            Sources.Picture("25", 7, ",noise=alls=60:allf=t", "1920x1080"),
            Sources.Sine(7),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -b:v 12M -maxrate 12M -bufsize 12M -c:a aac"
        );
        var video = await account.Http.UploadAsync(source);
        await platform.EndsAsync(video, "READY", _within);
        var catalogue = await CatalogueAsync(video);
        Assert.Contains(catalogue.Objects, stored => stored.Bytes > EdgeLayout.PieceBytes); // is stored as several chunks

        platform.Arm(FaultPoint.EdgeObjectPlaced, "kill");
        using var asked = await account.Http.PutAsync($"/api/v1/videos/{video}/edge", null, Ct);
        Assert.Equal((HttpStatusCode.Accepted, "placing"), (asked.StatusCode, (await asked.JsonAsync()).GetProperty("edge").GetString()));
        await platform.HitAsync(FaultPoint.EdgeObjectPlaced);
        var copy = await PlacedAsync(account, video);
        var chunks = (await platform.ChunksAsync(copy)).ConvertAll(chunk => StoredChunks.AddressesOf(chunk)[0]);
        Assert.Equal(EdgeLayout.Of(catalogue).Sum(place => place.Count), chunks.Count);
        var listed = await platform.Http.GetStringAsync("/videos?limit=1000", Ct);
        Assert.DoesNotContain($"{copy}", listed, StringComparison.Ordinal);

        await platform.CommandAsync("minio", KnownResourceCommands.StopCommand);
        try
        {
            await PlayAsync("streaming-api-1", video, catalogue);
        }
        finally
        {
            await platform.CommandAsync("minio", KnownResourceCommands.StartCommand);
            await platform.HealthyAsync("minio");
        }

        foreach (var part in _chunkStore)
        {
            await platform.CommandAsync(part, KnownResourceCommands.StopCommand);
        }

        try
        {
            await PlayAsync("streaming-api-2", video, catalogue);
        }
        finally
        {
            foreach (var part in _chunkStore)
            {
                await platform.CommandAsync(part, KnownResourceCommands.StartCommand);
                await platform.HealthyAsync(part);
            }
        }

        using var deleted = await account.Http.DeleteAsync($"/api/v1/videos/{video}", Ct);
        Assert.True(deleted.IsSuccessStatusCode);
        foreach (var address in chunks)
        {
            await platform.GoneAsync(address, _within);
        }

        await Poll.UntilAsync(
            () => platform.Store.ScalarAsync<long>("select count(*) from edge_copies where video_id = $1", video),
            left => left == 0,
            _within,
            "the end of the copy"
        );
    }

    private async Task<Catalogue> CatalogueAsync(Guid video) =>
        JsonSerializer.Deserialize(
            await platform.Store.ScalarAsync<string>("select catalogue::text from video_versions where video_id = $1", video),
            MediaJson.Default.Catalogue
        )!;

    /// <returns>The copy's id, once it is ready.</returns>
    private async Task<Guid> PlacedAsync(Account account, Guid video)
    {
        await Poll.UntilAsync(
            async () => (await account.GetAsync($"/api/v1/videos/{video}")).GetProperty("edge").GetString(),
            edge => edge == "ready",
            _within,
            "the edge copy"
        );
        return await platform.Store.ScalarAsync<Guid>("select id from edge_copies where video_id = $1", video);
    }

    /// <summary>Checks every segment from a replica that has none of them cached.</summary>
    private async Task PlayAsync(string replica, Guid video, Catalogue catalogue)
    {
        using var http = platform.Client(replica);
        foreach (var track in catalogue.Tracks)
        {
            for (var index = -1; index < track.Segments.Count; index++)
            {
                SegmentId segment = new(catalogue.Version, track.Name, index < 0 ? null : index);
                Assert.Equal(
                    catalogue.Find(segment)!.Sha256,
                    Convert.ToHexStringLower(SHA256.HashData(await http.GetByteArrayAsync($"/stream/{video}/segment/{segment}", Ct)))
                );
            }
        }
    }
}
