using Lifecycle.Tests.Access;
using VideoPlatform.Client;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Groups;

public sealed class GroupTests(SharedStore shared, TokenIssuer provider) : IClassFixture<SharedStore>, IClassFixture<TokenIssuer>
{
    [Fact]
    public async Task Admins_name_groups_uniquely_and_members_see_only_the_name()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        await group.Admin.ExpectAsync("POST groups", new { name = $" {group.Name.ToUpperInvariant()}" }, "409 group-name-taken");
        await group.Admin.ExpectAsync("POST groups", new { name = "a@b" }, "400 invalid-field");
        await group.Admin.ExpectAsync($"PATCH {group.Path}", new { name = "Class  7b" }, "200");
        var pupil = await Person.UnverifiedAsync(group.Host);
        var membership = $"{group.Path}/members/{pupil.Id}";
        string[] routes =
        [
            $"GET {group.Path}/members",
            $"POST {group.Path}/members",
            $"POST {group.Path}/members/preview",
            $"PUT {membership}",
            $"DELETE {membership}",
            $"GET {group.Path}/offers",
            $"DELETE {group.Path}/offers/{pupil.Id}",
        ];
        await Task.WhenAll(routes.Append($"GET {group.Path}").Select(route => pupil.Http.ExpectAsync(route, null, "404 unknown-group")));
        Assert.Empty((await pupil.Client.ListGroupsAsync(ct: Ct)).Groups);

        await group.Admin.ExpectAsync($"PUT {membership}", new { role = "member" }, "204");
        await Task.WhenAll(routes.Select(route => pupil.Http.ExpectAsync(route, null, "403 forbidden")));
        Assert.True(
            await pupil.Client.ListAllGroupsAsync("7B", Ct).SingleAsync(Ct) is { Name: "Class 7b", Role: "member", MemberCount: null }
        );
        Assert.Equal(2, (await group.Manager.Client.GetGroupAsync(group.Id, Ct)).MemberCount);

        await group.Admin.ExpectAsync($"PUT {group.Path}/members/{group.Manager.Id}", null, "204"); // keeps the role
        await group.Manager.Http.ExpectAsync($"DELETE {membership}", null, "204");
        Assert.Null(await group.MemberAsync(pupil));
        await group.Admin.ExpectAsync($"DELETE {group.Path}", null, "204");
        Assert.Equal(
            "group.create group.set_member group.update group.set_member group.set_member group.remove_member group.delete",
            await shared.Store.ActionsOfAsync(group.Id)
        );
    }

    [Fact]
    public async Task Each_line_has_an_outcome_and_only_a_verified_address_becomes_a_member()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var (verified, moved, taken) = (
            await Person.InvitedAsync(group.Host, group.Admin),
            await Person.InvitedAsync(group.Host, group.Admin),
            NewEmail()
        );
        await moved.Http.ExpectAsync("PUT auth/email", new { email = taken, ApiHost.Password }, "204");

        var lines = await group.AddAsync("E-Mail", verified.Email.ToUpperInvariant(), taken, NewEmail(), taken, group.Manager.Email, "Bob");

        Assert.Equal("header added offered offered duplicate already_member invalid", string.Join(' ', lines.Select(line => line.Outcome)));
        Assert.Equal(verified.Email, (await group.MemberAsync(verified))?.Email);
        Assert.Null(await group.MemberAsync(moved));
        Assert.Equal(lines[2].Url, await group.OfferAsync(taken));
        Assert.NotNull(await group.MemberAsync(await Person.InvitedAsync(group.Host, group.Admin, lines[3].Text)));
    }

    [Fact]
    public async Task A_manager_who_names_an_id_never_learns_the_address()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var pupil = await Person.UnverifiedAsync(group.Host);
        await group.Manager.Client.SetGroupMemberAsync(group.Id, pupil.Id, ct: Ct);
        Assert.True(await group.MemberAsync(pupil) is { Email: null });
        Assert.False(await group.Manager.Client.ListGroupMembersAsync(group.Id, pupil.Email, Ct).AnyAsync(Ct));
    }

    [Fact]
    public async Task Long_lists_are_paged_and_both_a_group_and_a_manager_s_day_are_bounded()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var lines = await group.AddAsync(Enumerable.Range(0, 120).Select(_ => NewEmail()));
        var offers = await group.Manager.Client.ListGroupOffersAsync(group.Id, Ct).ToListAsync(Ct);
        Assert.Equal(lines.Select(line => line.Url).Order(), offers.Select(offer => offer.Url).Order());

        await shared.Store.ExecuteAsync(
            """
            insert into offers (id, group_id, email, role, created_by, mail, expires_at)
            select gen_random_uuid(), $1, n, 'member', $2, 'none', now() + interval '1 day' from generate_series(122, 20000) n
            """,
            group.Id,
            group.Manager.Id
        );
        Assert.Equal("group-full", (await Assert.ThrowsAsync<VideoPlatformException>(() => group.AddAsync(NewEmail()))).Code);
        await shared.Store.ExecuteAsync(
            "update rate_buckets set full_at = full_at + interval '1 day' where key = $1",
            $"members {group.Manager.Id}"
        );
        Assert.Equal(429, (int)(await Assert.ThrowsAsync<VideoPlatformException>(() => group.AddAsync(NewEmail()))).Status);
    }

    [Fact]
    public async Task A_claim_adds_and_removes_members_but_not_those_added_by_hand()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync([.. provider.Settings, ("Oidc:GroupsClaim", "classes")]));
        var (email, claim) = (NewEmail(), $$"""{"classes":["unknown","/{{group.Name.ToUpperInvariant()}}"]}""");
        async Task<GroupMemberInfo?> SignInAsync(string claims) =>
            await group.MemberAsync(
                Person.Of(group.Host, await group.Host.Http.ExpectAsync("POST auth/sso", provider.Proof(email, claims), "200"))
            );

        Assert.True(await SignInAsync(claim) is { BySso: true });
        Assert.NotNull(await SignInAsync("""{"_claim_names":{"classes":"src1"}}"""));
        Assert.Null(await SignInAsync("{}"));
        await group.OfferAsync(email);
        Assert.Null(await SignInAsync("""{"email_verified":false}"""));
        Assert.NotNull(await SignInAsync("""{"email_verified":true}"""));
        await SignInAsync(claim);
        Assert.True(await SignInAsync("{}") is { BySso: false });
    }

    [Fact]
    public async Task An_offer_admits_a_viewer_through_single_sign_on_once()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync([.. provider.Settings, ("Accounts:Registration", "invite")]));
        var (first, second, token) = (provider.Proof(NewEmail()), provider.Proof(NewEmail()), TokenOf(await group.OfferAsync(NewEmail())));
        (first["invitation"], second["invitation"]) = (token, token);
        var login = await group.Host.Http.ExpectAsync("POST auth/sso", first, "200");
        Assert.Equal("viewer", (await group.Host.MeAsync(login)).Field("role"));
        Assert.True(await group.MemberAsync(Person.Of(group.Host, login)) is { EmailVerified: false });
        await group.Host.Http.ExpectAsync("POST auth/sso", second, "404 unknown-link");
    }
}
