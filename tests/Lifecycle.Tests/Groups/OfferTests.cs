using System.Text.Json;
using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Database;
using Lifecycle.Tests.Access;
using VideoPlatform.Data;
using VideoPlatform.Management.Offers;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Groups;

public sealed class OfferTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Unknown = "404 unknown-link";

    [Fact]
    public async Task A_link_that_was_passed_on_works_once_and_neither_verifies_nor_takes_over_an_account()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var pupil = await Person.UnverifiedAsync(group.Host);
        var link = await group.OfferAsync(pupil.Email);
        await group.JoinAsync(link, "409 email-taken");
        await group.Manager.AcceptAsync(link, "403 forbidden");
        await pupil.AcceptAsync(link[..^8] + "00000000", Unknown);

        var uses = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => pupil.Http.TryAsync("POST auth/offer/accept", new { token = TokenOf(link) }))
        );

        Assert.Equal(["200", Unknown, Unknown, Unknown], uses.Select(use => use.Outcome).Order());
        Assert.True(await group.MemberAsync(pupil) is { EmailVerified: false, Role: "member" });
    }

    [Theory]
    [InlineData(null, "Ada Quirin")]
    [InlineData("Quirin, Ada", "Quirin, Ada")]
    public async Task A_new_member_gives_a_name_that_is_not_public_unless_the_class_list_has_one(string? listed, string expected)
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var email = NewEmail();
        var token = TokenOf(await group.OfferAsync(email));
        if (listed is not null)
        {
            await shared.Store.ExecuteAsync("update offers set listed_name = $2 where email = $1", email, listed);
        }

        var offered = await group.Host.Http.ExpectAsync("POST auth/offer", new { token }, "200");
        var login = await JoinAsync(group, token, " Ada Quirin ", "200");

        var member = await group.MemberAsync(Person.Of(group.Host, login));
        Assert.Equal(listed is null, offered.GetProperty("takes_name").GetBoolean());
        Assert.Equal(expected, member!.ListedName);
        Assert.Null(member.DisplayName);
    }

    [Fact]
    public async Task A_name_that_is_too_long_or_has_a_control_character_is_refused_and_the_link_still_works()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var token = TokenOf(await group.OfferAsync(NewEmail()));
        await JoinAsync(group, token, new string('a', AddressList.MaxTextLength + 1), "400 invalid-field");
        await JoinAsync(group, token, "Ada\nQuirin", "400 invalid-field");

        var login = await JoinAsync(group, token, "", "200");

        Assert.True(await group.MemberAsync(Person.Of(group.Host, login)) is { ListedName: null });
    }

    [Fact]
    public async Task A_link_ends_when_it_expires_is_withdrawn_or_a_manager_leaves()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var email = NewEmail();
        var expired = await group.OfferAsync(email);
        await shared.Store.ExecuteAsync("update offers set expires_at = now() where email = $1", email);
        await group.JoinAsync(expired, Unknown);
        var withdrawn = await group.OfferAsync(email);
        await group.JoinAsync(expired, Unknown);
        var offer = await group.Manager.Client.ListGroupOffersAsync(group.Id, Ct).SingleAsync(Ct);
        await group.Manager.Client.WithdrawGroupOfferAsync(group.Id, offer.Id, Ct);
        await group.JoinAsync(withdrawn, Unknown);

        var seen = await group.OfferAsync(email);
        await shared.Store.ExecuteAsync("update offers set created_by = $2 where email = $1", email, (await group.Host.AdminAsync(Ct)).Id);
        await group.OfferAsync(NewEmail());
        await group.Admin.ExpectAsync($"DELETE {group.Path}/members/{group.Manager.Id}", null, "204");
        await group.JoinAsync(seen, Unknown);
        var login = await group.JoinAsync(
            (await group.Admin.ExpectAsync($"GET {group.Path}/offers", null, "200"))
                .GetProperty("offers")
                .EnumerateArray()
                .Single()
                .Field("url"),
            "200"
        );
        Assert.Equal("user", (await group.Host.MeAsync(login)).Field("role"));
    }

    [Fact]
    public async Task Restricted_registration_lets_a_manager_bring_in_only_viewers_and_an_owner_no_one()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var (link, foreign) = (await group.OfferAsync(NewEmail()), await group.OfferAsync(NewEmail("other.example")));
        var closed = group with { Host = await shared.HostAsync(("Accounts:Registration", "closed")) };
        var inviting = group with
        {
            Host = await shared.HostAsync(("Accounts:Registration", "invite"), ("Accounts:EmailDomains", "example.com")),
        };

        await closed.JoinAsync(link, "403 registration-closed");
        await inviting.JoinAsync(foreign, "403 registration-closed");
        await inviting.JoinAsync(await MailGrantAsync(await Person.UnverifiedAsync(group.Host), NewEmail()), "403 registration-closed");
        var login = await inviting.JoinAsync(link, "200");
        Assert.Equal("viewer", (await group.Host.MeAsync(login)).Field("role"));
        Assert.True(await group.MemberAsync(Person.Of(group.Host, login)) is { EmailVerified: false });
    }

    [Fact]
    public async Task Only_the_mailed_link_verifies_an_address_which_gets_five_mails_a_day()
    {
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example"), ("Accounts:EmailDomains", "example.com")]
        );
        var (group, email) = (await TestGroup.CreateAsync(host), NewEmail());
        await group.JoinAsync(await group.OfferAsync(email), "403 registration-closed");
        for (var more = 0; more < 5; more++)
        {
            var id = (await group.Admin.ExpectAsync("POST groups", new { name = $"Club {more}" }, "201")).Field("id");
            await group.Admin.ExpectAsync($"PUT groups/{id}/members/{group.Manager.Id}", new { role = "manager" }, "204");
            await (group with { Id = Guid.Parse(id) }).OfferAsync(email);
        }

        var last = NewEmail();
        await group.OfferAsync(last);
        await mail.LinkAsync(last);
        Assert.Equal(5, await shared.Store.ScalarAsync<long>("select count(*) from offers where email = $1 and mail = 'sent'", email));

        var pupil = Person.Of(host, await group.JoinAsync(await mail.LinkAsync(email), "200"));
        Assert.True(await group.MemberAsync(pupil) is { EmailVerified: true });
        Assert.Equal(6, await pupil.Client.ListAllGroupsAsync(ct: Ct).CountAsync(Ct));
    }

    [Fact]
    public async Task An_offer_gives_a_grant_until_the_owner_changes_and_closing_an_account_removes_its_roles()
    {
        const string Held = """
            select concat_ws(' ', (select role from grants where user_id = $1), (select role from group_members where user_id = $1),
                (select role from offers where email = $2))
            """;
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var (owner, pupil) = (await Person.UnverifiedAsync(group.Host), await Person.UnverifiedAsync(group.Host));
        Assert.Equal("Zoo", (await pupil.AcceptAsync(await MailGrantAsync(owner, NewEmail()), "200")).Field("title"));
        await pupil.AcceptAsync(await group.OfferAsync(pupil.Email), "200"); // a mail to another address has verified nothing
        var lapsed = await MailGrantAsync(owner, pupil.Email);
        await shared.Store.ExecuteAsync("update playlists set owner_id = $2 where owner_id = $1", owner.Id, group.Manager.Id);
        await pupil.AcceptAsync(lapsed, Unknown);
        Assert.Equal("editor member editor", await shared.Store.ScalarAsync<string>(Held, pupil.Id, pupil.Email));

        await group.Admin.ExpectAsync($"DELETE users/{pupil.Id}", null, "204");
        Assert.Equal("editor", await shared.Store.ScalarAsync<string>(Held, pupil.Id, pupil.Email)); // the address may be another person's
    }

    [Fact]
    public async Task A_repeated_list_goes_by_the_accepted_offer_and_not_by_a_member_s_unverified_address()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var (pupil, invited) = (await Person.UnverifiedAsync(group.Host), NewEmail());
        await pupil.AcceptAsync(await group.OfferAsync(invited), "200");
        Assert.Equal(["already_member", "offered"], (await group.AddAsync(invited, pupil.Email)).Select(line => line.Outcome));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_new_address_brings_its_offers_only_if_the_account_itself_confirms_it(bool isSignedIn)
    {
        var (group, email) = (await TestGroup.CreateAsync(await shared.HostAsync()), NewEmail());
        await group.OfferAsync(email);
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example"), ("Accounts:EmailDomains", "example.com")]
        );
        var pupil = await Person.InvitedAsync(host, group.Admin);
        await pupil.Http.ExpectAsync("PUT auth/email", new { email, ApiHost.Password }, "202");

        await (isSignedIn ? pupil.Http : host.Http).ExpectAsync(
            "POST auth/email/confirm",
            new { token = TokenOf(await mail.LinkAsync(email)) },
            "204"
        );
        Assert.Equal(isSignedIn, await group.MemberAsync(pupil) is not null);
    }

    /// <returns>The link of the mail that offers a new playlist.</returns>
    private async Task<string> MailGrantAsync(Person owner, string email)
    {
        var host = await shared.HostAsync();
        var playlist = Guid.Parse((await owner.Http.ExpectAsync("POST playlists", new { title = "Zoo" }, "201")).Field("id"));
        await using var transaction = await host.Get<LifecycleDatabase>().BeginAsync(Ct);
        await OfferStore.CreateAsync(transaction, OfferTarget.Playlist(playlist), email, "editor", owner.Id, sendsMail: true, null, Ct);
        await transaction.CommitAsync(Ct);
        var claimed = (await host.Get<OfferOutbox>().ClaimAsync(Ct))!;
        await host.Get<OfferOutbox>().FinishAsync(claimed, new(AttemptEnd.Done), Ct);
        var token = claimed.Token;
        return $"#{token}";
    }

    private static Task<JsonElement> JoinAsync(TestGroup group, string token, string name, string expected) =>
        group.Host.Http.ExpectAsync(
            "POST auth/offer/join",
            new
            {
                token,
                ApiHost.Password,
                name,
            },
            expected
        );
}
