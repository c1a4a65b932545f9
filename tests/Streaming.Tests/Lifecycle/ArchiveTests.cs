using System.Net;
using Lifecycle.Contracts.Videos;
using Microsoft.Extensions.DependencyInjection;
using Streaming.Api.Videos;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Lifecycle;

/// <summary>Which requests for playlists end an archiving.</summary>
public sealed class ArchiveTests(Stack stack) : IClassFixture<Stack>
{
    [Theory]
    [InlineData("1080p", HttpStatusCode.NotFound, true)]
    [InlineData("1080p-iframes", HttpStatusCode.NotFound, true)]
    [InlineData("2160p", HttpStatusCode.NotFound, false)]
    [InlineData("no-such-track", HttpStatusCode.NotFound, false)]
    [InlineData("720p", HttpStatusCode.OK, false)]
    public async Task Only_the_playlist_of_a_removed_rendition_ends_an_archiving(string track, HttpStatusCode status, bool ends)
    {
        var id = await stack.Library.AddAsync(VideoState.Processing);
        var stored = await stack.Library.StoreAsync(id, 1, 1000);
        await stack.Library.CommitAsync(id, stored.Catalogue with { IsArchived = true, RemovedRenditions = ["1080p"] });

        Assert.Equal(status, await stack.Replica.StatusAsync($"/stream/{id}/manifest/{track}"));
        await stack.Replica.Services.GetRequiredService<UseRecorder>().FlushAsync(Ct);

        var noted = await Poll.UntilAsync(() => stack.Library.WakesAsync(id), uses => uses.Count > 0, Timely.Within(15), "the use");
        Assert.Equal([ends], noted);
    }
}
