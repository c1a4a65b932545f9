using Lifecycle.Tests.Access;
using Microsoft.Extensions.Hosting;
using VideoPlatform.Management.Lti;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task The_owner_gets_one_mail_a_day_about_waiting_courses_also_after_a_refusal()
    {
        const string Hasten = "update lti_uses set mail_due = now() where mail_due is not null";
        const string Unsent = "select count(*) from lti_uses where mail_due is not null and not is_decided";
        var link = await LinkAsync();
        Assert.Equal("active", await StateAsync("copy", link, "a"));
        await shared.Store.ExecuteAsync(Hasten);
        Assert.Null(await _host.Get<LtiApprovalOutbox>().ClaimAsync(Ct));
        await using MailServer mail = new() { Defers = true };
        await using var host = await ApiHost.StartAsync(shared.Store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example")]);
        var email = (await _admin.ExpectAsync($"GET users/{_ownerId}", null, "200")).Field("email");

        await Task.WhenAll(StateAsync("b", link), StateAsync("c", link));

        Assert.Equal(2, await UnsentAfterPassAsync());
        Assert.Equal("https://video.example/account/courses", await mail.LinkAsync(email));
        Assert.DoesNotContain("Biology", mail.Last);
        mail.Defers = false;
        await Poll.UntilAsync(UnsentAfterPassAsync, count => count == 0, Timely.Within(10), "the retry");
        await StateAsync("d", link);
        Assert.Equal(1, await UnsentAfterPassAsync());

        async Task<long> UnsentAfterPassAsync()
        {
            await shared.Store.ExecuteAsync(Hasten);
            await host.Get<IEnumerable<IHostedService>>().OfType<LtiApprovalMailer>().Single().PassAsync(Ct);
            return await shared.Store.ScalarAsync<long>(Unsent);
        }
    }
}
