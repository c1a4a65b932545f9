using VideoPlatform.ServiceDefaults.Languages;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class MailLanguageTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Choose = "PUT profile/language";

    [Fact]
    public async Task A_mail_has_the_language_of_its_recipient_or_else_its_request_or_else_its_sender()
    {
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(shared.Store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example/")]);
        var (id, email, _) = await host.SignUpAsync(Ct);
        await shared.Store.ExecuteAsync("update users set role = 'admin' where id = $1", id);
        using var own = host.Client((await host.LoginAsync(email, Ct)).Token);
        host.Http.DefaultRequestHeaders.Add("Accept-Language", "fr-CH");

        await host.Http.ExpectAsync("POST auth/password-reset", new { email }, "202");
        await ExpectMailAsync(email, "fr");

        await own.ExpectAsync(Choose, new { language = "DE" }, "200");
        await own.ExpectAsync(Choose, new { language = "tlh" }, "400 invalid-field");
        Assert.Contains("\"de\"", $"{await own.ExpectAsync("GET profile/language", null, "200")}");
        await host.Http.ExpectAsync("POST auth/password-reset", new { email }, "202");
        await ExpectMailAsync(email, "de");

        var (first, second) = (NewEmail(), NewEmail());
        await own.ExpectAsync("POST invitations", new { email = first }, "201");
        await ExpectMailAsync(first, "de");

        await own.ExpectAsync(Choose, new { }, "200");
        own.DefaultRequestHeaders.Add("Accept-Language", "es");
        await own.ExpectAsync("POST invitations", new { email = second }, "201");
        await ExpectMailAsync(second, "es");

        var group = (await own.ExpectAsync("POST groups", new { name = "7b" }, "201")).GetProperty("id");
        var pupil = NewEmail();
        using StringContent list = new(pupil);
        using var added = await own.PostAsync($"/api/v1/groups/{group}/members", list, Ct);
        added.EnsureSuccessStatusCode();
        await ExpectMailAsync(pupil, "es");

        async Task ExpectMailAsync(string to, string tag)
        {
            await host.RunDueAsync();
            await mail.LinkAsync(to);
            Assert.Contains(SiteLanguages.Find(tag)!.Texts["If you did not expect this mail, you can ignore it."][0], mail.Last);
        }
    }
}
