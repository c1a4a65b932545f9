using System.Net;
using System.Text.RegularExpressions;
using VideoPlatform.Web.Components;

namespace Web.Tests;

public sealed partial class AuditPageTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public void Every_documented_action_has_a_sentence()
    {
        string[] actions =
        [
            .. from row in File.ReadLines(Repository.PathOf("docs/administering/audit.md")).SkipWhile(row => row != "| kind | actions |")
            let cells = row.Split('|')
            where cells.Length > 2
            from kind in Word().Matches(cells[1])
            from verb in Word().Matches(cells[2].Split('.')[0])
            select $"{kind.Value}.{verb.Value}",
        ];
        Assert.Contains("share_link.revoke", actions);
        Assert.All(actions, action =>
            Assert.NotNull(AuditSentences.Of(new(1, default, null, null, null, action, "id", new Dictionary<string, string>())))
        );
    }

    [Theory]
    [InlineData("video.update", "'actor_name':'Ada','resource_name':'<b>{0}'", "Ada changed the video “<b>{0}”.")]
    [InlineData("video.report", "'address':'127.0.0.1'", "A visitor reported the video “r1”.")]
    [InlineData("video.grant", "'details':{'group_id':'g'},'detail_names':{'group_id':'7b'}", "shared the video “r1” with 7b.")]
    [InlineData("user.delete", "'actor_email':'a@b.test','details':{'email':'c@b.test'}", "a@b.test deleted the account c@b.test.")]
    [InlineData("offer.create", "'details':{'email':'c@b.test','to':'g'},'detail_names':{'to':'7b'}", "invited c@b.test to “7b”.")]
    [InlineData("storage_quota.set", "'resource_id':'default'", "The platform set the default storage quota.")]
    [InlineData("video.polish", "'resource_name':'Cells'", "The platform performed the action video.polish on “Cells”.")]
    public async Task An_entry_is_a_sentence_with_names(string action, string fields, string sentence)
    {
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", "\"admin\""));
        var entry = $"{{'id':1,'action':'{action}','resource_id':'r1','details':{{}},{fields}}}";
        site.Answer("/api/v1/audit", 200, $"{{'entries':[{entry}]}}".Replace('\'', '"'));
        var (_, html, _) = await site.OpenAsync("/admin/audit");
        Assert.Contains(sentence, WebUtility.HtmlDecode(html));
        Assert.DoesNotContain("<b>", html);
    }

    /// <summary>A word in backticks that is not inside parentheses.</summary>
    [GeneratedRegex("(?<=`)[a-z_]+(?=`)(?![^(]*[)])", RegexOptions.None, 1000)]
    private static partial Regex Word();
}
