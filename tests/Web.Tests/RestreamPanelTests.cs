using System.Net;

namespace Web.Tests;

public sealed class RestreamPanelTests(Site site) : IClassFixture<Site>
{
    [Theory]
    [InlineData("streams", "/streams/talk/restreams")]
    [InlineData("channels", "/api/v1/channels/talk/restreams")]
    public async Task The_form_adds_a_target_without_the_spaces_of_pasted_text(string kind, string route)
    {
        site.Answer(route, 201, "{}");
        using var answer = await site.PostAsync($"/web/restreams/{kind}/talk", "/upload", ("url", "rtmp://localhost/a "), ("key", " k"));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal("""{"url":"rtmp://localhost/a","key":"k","name":""}""", site.Asked.Last(asked => asked.Method == "POST").Body);
    }
}
