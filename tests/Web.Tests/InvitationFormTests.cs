using System.Net;
using System.Text.Json.Nodes;

namespace Web.Tests;

public sealed class InvitationFormTests(Site site) : IClassFixture<Site>
{
    private const string Batch = "/api/v1/invitations/batch";
    private const string Page = $"/watch/{Fixtures.Id}/report";
    private const string Invited = """{"email":"a@b.test","status":201,"url":"/web/join#a"}""";
    private const string Taken = """{"email":"c@b.test","status":409}""";

    [Theory]
    [InlineData(Invited, "Invitation link for a@b.test", "^http://.*/web/join#a$")]
    [InlineData($"{Invited},{Taken}", "Invitation links for 1 of 2 addresses", "^c@b.test already has an account.\na@b.test\thttp://.*#a$")]
    [InlineData($$"""{{Invited}},{"email":"=1@b.test","status":201,"url":"/"}""", "Invitation links for 2 of 2 addresses", "\n'=1@")]
    [InlineData(Taken, null, "^c@b.test already has an account.$")]
    public async Task The_response_says_whose_links_it_has_and_who_got_none(string results, string? title, string message)
    {
        site.Answer(Batch, 200, $$"""{"results":[{{results}}]}""");
        using var response = await site.PostAsync("/web/invitations", Page, ("email", "a@b.test, c@b.test\nd.test"), ("role", "viewer"));
        var shown = JsonNode.Parse(await response.Content.ReadAsStringAsync(Ct))!;
        Assert.Equal("""{"emails":["a@b.test","c@b.test","d.test"],"role":"viewer"}""", site.Asked.Last().Body);
        Assert.Equal((title is not null, title), (response.IsSuccessStatusCode, (string?)shown["title"]));
        Assert.Matches(message, (string?)shown["message"]);
    }

    [Theory]
    [InlineData("ada berg@b.test", "Line 2: The text beside")]
    [InlineData("-ada@b.test", "Line 2: It has no valid")]
    public async Task An_ambiguous_line_sends_no_invitation(string line, string refusal)
    {
        using var response = await site.PostAsync("/web/invitations", Page, ("email", $"c@b.test\n{line}"), ("role", "viewer"));
        Assert.Contains(refusal, await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.NotEqual(Batch, site.Asked.Last().Path);
    }

    [Fact]
    public async Task Too_long_a_list_sends_no_invitation()
    {
        var list = string.Join(',', Enumerable.Range(0, 201).Select(number => $"{number}@b.test"));
        using var response = await site.PostAsync("/web/invitations", Page, ("email", list), ("role", "viewer"));
        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        Assert.NotEqual(Batch, site.Asked.Last().Path);
    }
}
