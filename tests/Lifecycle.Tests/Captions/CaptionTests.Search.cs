using System.Text.Json;
using Lifecycle.Store.Live;
using Lifecycle.Tests.Access;
using VideoPlatform.Management.Moderation;

namespace Lifecycle.Tests.Captions;

public sealed partial class CaptionTests
{
    [Fact]
    public async Task Spoken_words_are_searched_like_titles()
    {
        await PutAsync("A <i>café</i> has cells", string.Concat(Enumerable.Repeat("and ", 60)) + "green", "plants grow", "光合作用");
        await _store.UploadedAsync(_ownerId, name: "cell.mp4");
        foreach (
            var (query, expected) in new[]
            {
                ("CAFE", "a@0"),
                ("cell", "cell a@0"),
                ("pla", "a@4"),
                ("grow cafe", "a@0@4"),
                ("absent or grow", "a@4"),
                ("\"green plants\"", "a@2@4"),
                ("作用", "a@6"),
                ("cell -grow", "cell"),
                ("grow -absent", "a@4"),
                ("\"plants green\"", ""),
                ("grow absent", ""),
                ("\"i\"", ""),
            }
        )
        {
            Assert.Equal((query, expected), (query, string.Join(' ', await FindAsync(query))));
        }
    }

    [Fact]
    public async Task Others_find_only_what_is_spoken_in_public_videos()
    {
        await PutAsync("first", "1 < 2 zebras");
        await PublishAsync(6);
        var (heir, token) = await apis.Host.RegisterAsync(Ct);
        using var other = apis.Host.Client(token);
        Assert.Equal("0", (await other.ExpectAsync("GET videos?q=zebra", null, "200")).Field("total"));
        Assert.Equal("[]", (await apis.Host.Http.ExpectAsync("GET public/videos?q=zebra", null, "200")).Field("videos"));

        await _owner.ExpectAsync($"PATCH videos/{_video}", new { visibility = "public" }, "200");
        var found = await apis.Host.Http.ExpectAsync("GET public/videos?q=zebra", null, "200");
        var moment = found.GetProperty("videos")[0].GetProperty("moments")[0];
        Assert.Equal("1 < 2 \u0002zebras\u0003", moment.Field("text"));
        Assert.EndsWith($"/watch/{_video}?t=2", moment.Field("url"));

        await new VideoTransfers(_store.Database, _store.Get<ChannelStore>()).MoveBatchAsync(_ownerId, heir, Ct);
        Assert.Empty(await FindAsync("zebra&scope=own"));
        Assert.Equal("1", (await other.ExpectAsync("GET videos?q=zebra&scope=own", null, "200")).Field("total"));
    }

    /// <summary>With more tracks than a search samples, the rare word takes the index and the frequent one does not.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task Pages_have_each_video_once_in_every_order()
    {
        List<string> names = [];
        for (var i = 10; i < 62; i++)
        {
            names.Add(i % 10 == 0 ? $"{i} often" : $"{i}");
            _video = await _store.UploadedAsync(_ownerId, name: $"{names[^1]}.mp4");
            await PutAsync(i == 11 ? "often said rare" : "often said");
        }

        var oldest = names.ConvertAll(name => $"{name}@0");
        var newest = Enumerable.Reverse(oldest).ToList();
        foreach (
            var (sort, expected) in new[]
            {
                ("created_at", oldest),
                ("title", oldest),
                ("-created_at", newest),
                ("-updated_at", newest),
                ("relevance", newest.OrderBy(name => !name.Contains("often")).ToList()),
            }
        )
        {
            Assert.Equal(expected, await FindAsync($"often&sort={sort}"));
            Assert.Equal(["11@0"], await FindAsync($"rare&sort={sort}"));
        }

        Assert.Equal(newest, await FindAsync("\"often said\"&status=pending"));
    }

    /// <summary>Reads all pages, and checks the total of each.</summary>
    /// <returns>Each title, with the seconds of its moments.</returns>
    private async Task<List<string>> FindAsync(string query)
    {
        List<JsonElement> pages = [];
        for (var after = ""; after is not null; after = pages[^1].TryGetProperty("next", out var next) ? $"&after={next}" : null)
        {
            pages.Add(await _owner.ExpectAsync($"GET videos?q={query.Replace(' ', '+')}{after}", null, "200"));
        }

        var videos = pages.SelectMany(page => page.GetProperty("videos").EnumerateArray()).ToList();
        Assert.All(pages, page => Assert.Equal(videos.Count, page.GetProperty("total").GetInt32()));
        return videos.ConvertAll(video =>
            video.Field("title")
            + (
                video.TryGetProperty("moments", out var moments)
                    ? string.Concat(moments.EnumerateArray().Select(each => $"@{each.Field("start")}"))
                    : ""
            )
        );
    }
}
