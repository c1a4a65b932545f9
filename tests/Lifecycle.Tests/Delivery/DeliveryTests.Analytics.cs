using System.Text;
using System.Text.Json;
using Lifecycle.Store.Analytics;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Delivery;

public sealed partial class DeliveryTests
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_class_behind_one_address_is_counted_exactly_by_two_replicas_of_which_one_stops()
    {
        var id = await PublishAsync("private", version: 2);
        var route = $"POST /stream/{id}/beacon?token={await TokenAsync(id, new { })}";
        await using var second = Streaming.Api.StreamingApi.Build([
            "--urls=http://127.0.0.1:0",
            "--Logging:LogLevel:Default=None",
            .. apis.Store.SettingsOf("streaming_api").Select(setting => $"--{setting.Name}={setting.Value}"),
        ]);
        await second.StartAsync(CancellationToken.None);
        using HttpClient one = LocalClient.Create(_streaming),
            other = LocalClient.Create(new(second.Urls.Single()));

        await one.ExpectAsync($"POST /stream/{id}/beacon", new { startupMs = 1 }, "404 unknown-video");
        await one.ExpectAsync(route, new { watchedMs = 120_001 }, "400 invalid-field");
        await one.ExpectAsync(route, new { rebuffers = -1 }, "400 invalid-field");
        await one.ExpectAsync(route, new { parts = (int[])[100] }, "400 invalid-field");
        await one.ExpectAsync(route, new { startupMs = "soon" }, "400 malformed-body");
        await one.ExpectAsync(route, new { parts = new int[2000] }, "413 too-large");
        await one.ExpectAsync(route, new { version = 1, parts = (int[])[7] }, "204");
        await one.ExpectAsync(route, new { version = 99, parts = (int[])[8] }, "204");
        await Parallel.ForAsync(0, 100, Ct, async (viewer, _) =>
        {
            await one.ExpectAsync(route, new { startupMs = viewer < 90 ? 250 : 6000, embedded = viewer < 30 }, "204");
            await other.ExpectAsync(
                route,
                new
                {
                    watchedMs = 900,
                    rebuffers = 2,
                    rebufferMs = 100,
                    parts = (int[])[0, viewer < 40 ? 99 : 0],
                },
                "204"
            );
        });
        await second.StopAsync(Ct);

        var figures = await Poll.UntilAsync(
            () => _owner.GetAsync($"/api/v1/videos/{id}/analytics", Ct),
            body => body.GetProperty("total").Field("views") == "100",
            TimeSpan.FromSeconds(60),
            "a flush"
        );
        Assert.Equal(
            "views=100 embedded_views=30 watch_seconds=90 average_startup_ms=825 rebuffers=200 rebuffer_seconds=10 rebuffer_ratio=0.1",
            string.Join(' ', figures.GetProperty("total").EnumerateObject().Select(figure => $"{figure.Name}={figure.Value}"))
        );
        Assert.Equal(
            "90 0 0 0 0 10",
            string.Join(' ', figures.GetProperty("startup").EnumerateArray().Select(each => each.Field("views")))
        );
        Assert.Equal((30, "[1,2]"), (figures.GetProperty("days").GetArrayLength(), figures.Field("versions")));
        Assert.Equal([(0, 100), (99, 40)], PartsOf(figures));
        Assert.Equal([(7, 1)], PartsOf(await _owner.GetAsync($"/api/v1/videos/{id}/analytics?version=1", Ct)));
        await (await TestAccount.RegisterAsync(apis.Host, Ct)).Http.ExpectAsync($"GET videos/{id}/analytics", null, "404 unknown-video");

        static IEnumerable<(int, int)> PartsOf(JsonElement body) =>
            body.GetProperty("retention")
                .GetProperty("parts")
                .EnumerateArray()
                .Select(views => views.GetInt32())
                .Index()
                .Where(part => part.Item > 0);
    }

    [Fact]
    public async Task A_repeated_batch_counts_once_and_figures_end_with_their_video_or_by_age()
    {
        var (restorable, permanent) = (await apis.Store.UploadedAsync(_owner.Id), await apis.Store.UploadedAsync(_owner.Id));
        var (viewing, videos, process) = (apis.Host.Get<ViewingStore>(), apis.Host.Get<VideoStore>(), Guid.NewGuid());
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        ViewingKey[] keys =
        [
            new(restorable, today, 1),
            new(permanent, today, 1),
            new(permanent, today.AddYears(-3), 1),
            new(process, today, 1),
        ];
        foreach (var number in (int[])[1, 1, 2, 1])
        {
            await AddAsync(number);
        }

        Assert.Equal(6, await ViewsAsync());
        await viewing.ForgetOldAsync(Ct);
        Assert.Equal(4, await ViewsAsync());
        await videos.DeleteAsync(restorable, TimeSpan.FromHours(1), Ct);
        await videos.DeleteAsync(permanent, Ct);
        await AddAsync(3);
        Assert.Equal(2, await ViewsAsync());
        await apis.Store.ExecuteAsync("delete from restorable_videos where video_id = $1", restorable);
        Assert.Equal(0, await ViewsAsync());

        Task AddAsync(int number) =>
            viewing.AddAsync(process, number, keys.ToDictionary(key => key, _ => new ViewingCounts { Views = 1 }), Ct);

        Task<int> ViewsAsync() =>
            apis.Store.ScalarAsync<int>(
                "select coalesce(sum(counts[1]), 0)::int from viewing_days where video_id in ($1, $2)",
                restorable,
                permanent
            );
    }

    [Theory]
    [InlineData("=1+1", "'=1+1")]
    [InlineData(" @a;-1; \"+2", "' @a;'-1;' \"\"+2")]
    [InlineData("Größe, 1-2", "Größe, 1-2")]
    public async Task The_CSV_has_no_cell_that_a_spreadsheet_would_compute(string title, string cell)
    {
        var id = await apis.Store.UploadedAsync(_owner.Id);
        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { title }, "200");
        var path = $"/api/v1/videos/{id}/analytics?format=csv&from=2025-01-17";

        Assert.Equal(
            "\uFEFFdate,views,embedded_views,watch_seconds,average_startup_ms,rebuffers,rebuffer_seconds,title\r\n"
                + $"2025-01-17,0,0,0,,0,0,\"{cell}\"\r\n",
            Encoding.UTF8.GetString(await _owner.Http.GetByteArrayAsync($"{path}&to=2025-01-17", Ct))
        );
        Assert.EndsWith(
            $"\r\n1,99,,0,\"{cell}\"\r\n",
            await _owner.Http.GetStringAsync($"{path}&to=2025-01-17&table=retention", Ct),
            StringComparison.Ordinal
        );
        foreach (var to in (string[])["2025-01-16", "9999-12-31", "today"])
        {
            await _owner.Http.ExpectAsync($"GET {path}&to={to}", null, "400 invalid-field");
        }
    }
}
