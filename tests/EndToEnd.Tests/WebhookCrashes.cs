using System.Text.Json;
using Lifecycle.Store.Videos;
using VideoPlatform.Data;

namespace EndToEnd.Tests;

/// <summary>Kills Upload.Api right before and right after it sends a webhook.</summary>
public sealed class WebhookCrashes(Platform platform)
{
    private const int Videos = 5;

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(2);

    [Theory]
    [InlineData(FaultPoint.WebhookBeforeSend)]
    [InlineData(FaultPoint.WebhookAfterSend)]
    [Trait("Category", "Long")]
    public async Task Killed_while_it_sends_no_delivery_is_lost_and_a_second_one_has_the_first_one_s_id(FaultPoint point)
    {
        await platform.Store.ExecuteAsync("delete from webhooks"); // a retry for an earlier test would reach the point first
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        using var account = await Account.NewAsync(platform);
        List<Guid> videos = [];
        for (var i = 0; i < Videos; i++)
        {
            videos.Add(await account.Http.UploadAsync(Library.Text));
        }

        foreach (var video in videos)
        {
            await platform.EndsAsync(video, "FAILED");
        }

        var created = await account.PostAsync(
            "/api/v1/webhooks",
            new
            {
                url = receiver.Url(),
                events = new { video_deleted = true },
                secret = "s",
            }
        );
        var webhook = created.GetProperty("id").GetGuid();

        // The test deletes the videos itself, because a request could fail together with the killed dispatcher.
        platform.Arm(point, "kill");
        foreach (var video in videos)
        {
            await platform.Store.Get<VideoStore>().DeleteAsync(video, Ct);
        }

        await platform.HitAsync(point);
        await Poll.UntilAsync(
            () =>
                platform.Store.ScalarAsync<long>(
                    "select count(*) from webhook_deliveries where webhook_id = $1 and state = 'delivered'",
                    webhook
                ),
            delivered => delivered == Videos,
            _within,
            "all delivered"
        );

        var told = receiver.All.GroupBy(request => request.Id).ToList();
        Assert.Equal(
            videos.Order(),
            told.Select(group => JsonElement.Parse(group.First().Body).GetProperty("data").GetProperty("id").GetGuid()).Order()
        );
        Assert.All(told, group => Assert.Single(group.Select(request => request.Text).Distinct()));
        Assert.True(
            point == FaultPoint.WebhookBeforeSend || receiver.All.Count > Videos,
            "The one that was killed after it had sent sent nothing."
        );

        // Interrupted attempts are logged without a latency.
        var attempts = await platform.Store.ScalarAsync<long>(
            """
            select count(*) from webhook_attempts a join webhook_deliveries d on d.id = a.delivery_id
            where d.webhook_id = $1 and a.latency_ms is null
            """,
            webhook
        );
        Assert.NotEqual(0, attempts);
        await platform.HealthyAsync();
    }
}
