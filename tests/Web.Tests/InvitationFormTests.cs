using System.Net;
using System.Text.Json.Nodes;
using VideoPlatform.Web.Actions;

namespace Web.Tests;

public sealed class InvitationFormTests(Site site) : IClassFixture<Site>
{
    private const string Batch = "/api/v1/invitations/batch";
    private const string Page = $"/watch/{Fixtures.Id}/report";
    private const string Invited = """{"email":"a@b.test","status":201,"url":"/web/join#a"}""";
    private const string Taken = """{"email":"c@b.test","status":409}""";

    [Fact]
    public void Addresses_are_found_however_they_were_pasted()
    {
        string[] forms = ["#", "\"Müller, Jo\" <#>", "Jo;\"#\";7b", "\uFEFF#\u200B", "mailto:#", "'#'", "Jo (#)", "# #."];
        string[] separators = ["\n", "\r\n;;\r\n", "\r", ", ", ";", "\t", "\u00A0"];
        Random random = new(1);
        for (var round = 0; round < 200; round++)
        {
            string[] addresses = [.. Enumerable.Range(0, random.Next(20)).Select(number => $"jo.o'neil+{number}@school.example")];
            var pasted = addresses.Select(each => random.GetItems(forms, 1)[0].Replace("#", each) + random.GetItems(separators, 1)[0]);
            Assert.Equal(addresses, InvitationForm.AddressesIn(string.Concat(pasted)));
        }
    }

    [Theory]
    [InlineData(Invited, "Invitation link for a@b.test", "^http://.*/web/join#a$")]
    [InlineData($"{Invited},{Taken}", "Invitation links for 1 of 2 addresses", "^c@b.test already has an account.\na@b.test\thttp://.*#a$")]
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

    [Fact]
    public async Task Too_long_a_list_sends_no_invitation()
    {
        var list = string.Join(',', Enumerable.Range(0, 201).Select(number => $"{number}@b.test"));
        using var response = await site.PostAsync("/web/invitations", Page, ("email", list), ("role", "viewer"));
        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        Assert.NotEqual(Batch, site.Asked.Last().Path);
    }
}
