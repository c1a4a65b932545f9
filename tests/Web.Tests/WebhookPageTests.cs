using System.Net;

namespace Web.Tests;

public sealed class WebhookPageTests(Site site) : IClassFixture<Site>
{
    private const string Id = "00000000-0000-0000-0000-000000000001";
    private const string Route = $"/api/v1/webhooks/{Id}";
    private const string Delivery = $$"""
        {"id":"{{Id}}","event":"video.ready","status":"failed","payload":{"title":"<b>Talk"},"attempts":[{"error":"Refused."}]}
        """;

    [Fact]
    public async Task The_form_needs_an_event_and_shows_the_secret()
    {
        site.Answer("/api/v1/webhooks", 200, """{"webhooks":[],"secret":"whsec_abc"}""");
        using var empty = await site.PostAsync("/web/webhooks", "/webhooks", ("url", "http://localhost/a"));
        using var created = await site.PostAsync("/web/webhooks", "/webhooks", ("url", "http://localhost/a "), ("events", "video_ready"));

        Assert.Equal(HttpStatusCode.BadRequest, empty.StatusCode);
        Assert.Contains("whsec_abc", await created.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.Equal(
            """{"url":"http://localhost/a","events":{"video_ready":true}}""",
            site.Asked.Last(asked => asked.Method == "POST").Body
        );
    }

    [Theory]
    [InlineData("test", "test")]
    [InlineData($"replay/{Id}", $"deliveries/{Id}/replay")]
    public async Task Sending_leads_to_the_delivery_with_its_payload_and_attempts(string action, string route)
    {
        site.Answer(Route, 200, """{"url":"http://localhost/a","is_active":true}""");
        site.Answer($"{Route}/deliveries", 200, $$"""{"deliveries":[{{Delivery}}]}""");
        site.Answer($"{Route}/deliveries/{Id}", 200, Delivery);
        site.Answer($"{Route}/{route}", 202, Delivery);

        using var sent = await site.PostAsync($"/web/webhooks/{Id}/{action}", $"/webhooks/{Id}");
        var (_, html, _) = await site.OpenAsync((await sent.JsonAsync()).GetProperty("to").GetString()!);

        Assert.All((string[])["&lt;b&gt;Talk", "Refused.", "Send again"], text => Assert.Contains(text, html, StringComparison.Ordinal));
    }
}
