using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Web.Tests;

/// <summary>What an outdated form sends the API. <c>TwoTabsTests</c> try every such form in a browser, with the real API.</summary>
public sealed class EditingFormTests(Site site) : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Playlist = $"/api/v1/playlists/{Id}";
    private const string Stored = """{"title":"New","description":"One\nTwo","visibility":"private"}""";

    /// <summary>Fields that the page fills in, but that edit nothing stored.</summary>
    private static readonly string[] _suggestions =
    [
        "AccountPage username",
        "ImportPage visibility",
        "InvitationsTab role",
        "LanguageChoice language",
        "LeaveChoice keep",
        "Library @name",
        "Live source",
        "LtiPicker graded",
        "MailPanel to",
        "Upload visibility",
        "WebhooksPage events",
        "PlaylistOrder place", // it moves one video
    ];

    /// <summary>Fields that are outside the markup of their form.</summary>
    private static readonly string[] _apart = ["ChannelDetails title", "ChannelDetails next", "UsersPage role"];

    [Theory]
    [InlineData("title=Mine&was.title=New&visibility=public&was.visibility=public", """{"title":"Mine"}""")]
    [InlineData("title=Old&was.title=Old&visibility=public&was.visibility=private", """{"visibility":"public"}""")]
    [InlineData("description=&was.description=One\r\nTwo", """{"description":""}""")]
    [InlineData("description=A\r\nB&was.description=\nA\nB", null)] // untouched
    [InlineData("title=New&was.title=Old", null)] // both made the same change
    [InlineData("title=Mine&visibility=private", """{"title":"Mine","visibility":"private"}""")] // a page of 1.0.0
    public async Task Only_what_the_visitor_changed_is_sent(string fields, string? patch)
    {
        using var response = await PostAsync($"playlists/{Id}", fields);
        Assert.Equal((HttpStatusCode.OK, patch), (response.StatusCode, Writes().SingleOrDefault()));
    }

    [Theory]
    [InlineData("title=Mine&was.title=Old&description=Mine&was.description=One\nTwo", "\"Mine\"},\"theirs\":{\"value\":\"New\"")]
    [InlineData("visibility=unlisted&was.visibility=public", "\"text\":\"Private\"")]
    [InlineData("title=Mine&visibility=public", "The page is too old.")]
    public async Task Nothing_is_saved_over_another_change(string fields, string said)
    {
        using var response = await PostAsync($"playlists/{Id}", fields);
        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        Assert.Contains(said, await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.Empty(Writes());
    }

    [Fact]
    public async Task Without_the_script_a_page_has_both_texts_and_saves_the_chosen_one()
    {
        const string Fields =
            "title=<Mine>&was.title=Old&description=Mine&was.description=One\nTwo&visibility=public&was.visibility=public";
        using var refused = await PostAsync($"playlists/{Id}", Fields, "text/html");
        using var page = new HtmlParser().ParseDocument(await refused.Content.ReadAsStringAsync(Ct));
        Assert.Equal(["<Mine>", "New"], page.QuerySelectorAll(".choice span span").Select(text => text.TextContent));
        using var styles = await site.Http.GetAsync(page.QuerySelector("link")!.GetAttribute("href"), Ct);
        Assert.True(styles.IsSuccessStatusCode);

        var again = page.QuerySelectorAll("input")
            .OfType<IHtmlInputElement>()
            .Where(input => input.Name != "__RequestVerificationToken" && (input.Type == "hidden" || input.Value == "<Mine>"))
            .Select(input => (input.Name!, input.Value));
        using var saved = await site.PostAsync($"/web/playlists/{Id}", "/sign-in", "text/html", [.. again]);

        Assert.Equal("/upload", saved.Headers.Location?.OriginalString);
        Assert.Equal(["""{"title":"\u003CMine\u003E","description":"Mine"}"""], Writes());
    }

    [Theory]
    [InlineData($"playlists/{Id}/move/{Id}", "place=1", Playlist, """{"videos":[]}""")]
    [InlineData($"videos/{Id}/access/{Id}", "role=viewer", $"/api/v1/videos/{Id}/access", """{"grants":[]}""")]
    [InlineData($"groups/{Id}/members/{Id}", "role=member", $"/api/v1/groups/{Id}/members", """{"members":[]}""")]
    public async Task A_change_of_a_row_does_not_bring_back_what_was_removed(string action, string fields, string list, string json)
    {
        site.Asked.Clear();
        site.Answer(list, 200, json);
        using var response = await site.PostAsync($"/web/{action}", "/upload", Split(fields));
        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
        Assert.Empty(Writes());
    }

    [Fact]
    public async Task An_arrow_moves_a_video_one_step_from_where_it_is_now()
    {
        site.Asked.Clear();
        site.Answer(Playlist, 200, $$"""{"videos":[{},{},{},{"id":"{{Id}}"}]}""");
        site.Answer($"{Playlist}/videos", 200, "{}");
        using var response = await site.PostAsync($"/web/playlists/{Id}/move/{Id}", "/upload", Split("from=2&place=1"));
        Assert.Equal([$$"""{"video_ids":["{{Id}}"],"position":2}"""], Writes());
    }

    /// <summary>A new form that shows stored values needs <c>Edits</c>. <c>TwoTabsTests</c> then ask for a case.</summary>
    [Fact]
    public void Every_form_that_shows_stored_values_says_which()
    {
        const string Handled = """(?s)<ActionForm [^\n]*Edits=.*?</ActionForm>|<form [^\n]*(method="get"|role="search").*?</form>""";
        const string Fields = """(?s)<input (?![^>]*type="hidden").*?/>|<textarea.*?</textarea>|<select.*?</select>""";
        var filled =
            from file in Repository.Files(".razor")
            where file.StartsWith("VideoPlatform.Web/", StringComparison.Ordinal) && Path.GetFileName(file) != "ConflictPage.razor"
            from field in Regex.Matches(Regex.Replace(File.ReadAllText(Repository.PathOf(file)), Handled, ""), Fields)
            let name = Regex.Match(field.Value, " name=\"([^\"]+)").Groups[1].Value
            let isChoice = Regex.IsMatch(field.Value, "^<select|type=\"(radio|checkbox)\"")
            where name != "" && Regex.IsMatch(field.Value, isChoice ? "(?i)(checked|selected)=\"@" : " value=\"@|>@")
            select $"{Path.GetFileNameWithoutExtension(file)} {name}";

        var unknown = string.Join(", ", filled.Except([.. _suggestions, .. _apart]));
        Assert.True(unknown == "", $"Give their forms Edits, or list them in {nameof(_suggestions)} if they edit nothing: {unknown}");
    }

    private IEnumerable<string> Writes() => site.Asked.Where(asked => asked.Method != "GET").Select(asked => asked.Body);

    private Task<HttpResponseMessage> PostAsync(string action, string fields, string accept = "application/json")
    {
        site.Asked.Clear();
        site.Answer(Playlist, 200, Stored);
        return site.PostAsync($"/web/{action}", "/upload", accept, Split(fields));
    }

    private static (string, string)[] Split(string fields) =>
        [.. fields.Split('&').Select(field => (field.Split('=')[0], field.Split('=')[1]))];
}
