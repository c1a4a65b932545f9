using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Accounts;
using Lifecycle.Tests.Groups;
using Microsoft.AspNetCore.Identity;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

/// <summary>All spellings of an address are one person, and all forms of a password are one password.</summary>
public sealed class AddressTests(SharedStore shared, TokenIssuer provider) : IClassFixture<SharedStore>, IClassFixture<TokenIssuer>
{
    private readonly string _mark = $"{Guid.NewGuid():N}";

    public static TheoryData<string, string> Spellings =>
        new()
        {
            { "lea@schüle.example", "lea@xn--schle-mva.example" },
            { "lea@xn--schle-mva.example", "LEA@SCHU\u0308LE.example" },
            { "jürgen@school.example", "ju\u0308rgen@school.example" },
            { "mia@school.example", "mia@school.example\u200B" },
            { "o'neil@school.example", "o’neil@ｓｃｈｏｏｌ。example." },
        };

    [Theory]
    [MemberData(nameof(Spellings))]
    public async Task Another_spelling_is_the_same_person_wherever_it_enters(string invited, string typed)
    {
        (invited, typed) = (_mark + invited, _mark + typed);
        var group = await TestGroup.CreateAsync(await shared.HostAsync([.. provider.Settings]));
        var (http, other) = (group.Host.Http, await Person.UnverifiedAsync(group.Host));
        Assert.Equal(await group.OfferAsync(typed), await group.OfferAsync(invited));
        var replaced = await group.Admin.InviteAsync(typed, "admin");

        var pupil = await Person.InvitedAsync(group.Host, group.Admin, invited);

        Assert.NotNull(await group.MemberAsync(pupil));
        Assert.Equal("already_member", (await group.AddAsync(typed))[0].Outcome);
        Assert.Equal(pupil.Id, await SignInAsync(http, typed, ApiHost.Password));
        Assert.Equal($"user {pupil.Id}", await ShareAsync(other, typed));
        Assert.Equal(pupil.Id, (await group.Manager.Client.ListGroupMembersAsync(group.Id, typed, Ct).SingleAsync(Ct)).UserId);
        await http.ExpectAsync("POST auth/link", new { token = replaced }, "404 unknown-link");
        await http.ExpectAsync("POST auth/register", new { email = typed, ApiHost.Password }, "409 email-taken");
        await http.ExpectAsync("POST auth/sso", provider.Proof(typed), "409 email-taken");
        await group.Admin.ExpectAsync("POST invitations", new { email = typed }, "409 email-taken");
        await other.Http.ExpectAsync("PUT auth/email", new { email = typed, ApiHost.Password }, "409 email-taken");
    }

    [Theory]
    [InlineData("\uFEFFa\u00ADda@school.example\u200B ", "201")]
    [InlineData("ada\u00A0berg@school.example", "400 invalid-field")]
    [InlineData("•ada@school.example", "400 invalid-field")]
    public async Task A_new_address_has_nothing_that_cannot_be_seen_or_typed(string typed, string outcome)
    {
        var host = await shared.HostAsync();
        await host.Http.ExpectAsync("POST auth/register", new { email = _mark + typed, ApiHost.Password }, outcome);
        Assert.Equal(
            outcome == "201" ? $"{_mark}ada@school.example" : "",
            await shared.Store.ScalarAsync<string>("select concat(min(email)) from users where starts_with(email, $1)", _mark)
        );
    }

    [Theory]
    [MemberData(nameof(Spellings))]
    public async Task Two_older_accounts_with_one_address_stay_apart_and_admins_see_them(string first, string second)
    {
        (first, second) = (_mark + first, _mark + second);
        var group = await TestGroup.CreateAsync(await shared.HostAsync([.. provider.Settings]));
        var (http, owner) = (group.Host.Http, await Person.UnverifiedAsync(group.Host));
        var one = Person.Of(
            group.Host,
            await http.ExpectAsync("POST auth/sso", provider.Proof(first, """{"email_verified":false}"""), "200")
        );
        var two = await InsertAsInVersionOneAsync(second, "another password");

        Assert.Equal(two, await SignInAsync(http, second, "another password"));
        Assert.Equal(two, await SignInAsync(http, first, "another password")); // a browser may have rewritten what was typed
        Assert.StartsWith("offer", await ShareAsync(owner, first), StringComparison.Ordinal);
        Assert.StartsWith("offer", await ShareAsync(owner, second), StringComparison.Ordinal);
        await http.ExpectAsync("POST auth/sso", provider.Proof(first, """{"email_verified":true}"""), "200");

        Assert.Equal(1, await shared.Store.ScalarAsync<long>("select count(*) from grants where user_id = $1", one.Id));
        Assert.Equal(second, await shared.Store.ScalarAsync<string>("select email from offers where created_by = $1", owner.Id));
        Assert.Equal($"user {one.Id}", await ShareAsync(owner, first));
        Assert.StartsWith("offer", await ShareAsync(owner, second), StringComparison.Ordinal);
        var listed = await new Person(default, "", group.Admin).Client.ListDuplicateUsersAsync(Ct).Select(each => each.Id).ToListAsync(Ct);
        Assert.Equal([one.Id, two], listed.Intersect([owner.Id, one.Id, two]).Order());

        await group.Admin.ExpectAsync($"DELETE users/{two}", null, "204");
        Assert.Equal(0, await shared.Store.ScalarAsync<long>("select count(*) from offers where created_by = $1", owner.Id));
    }

    [Theory]
    [InlineData("grüne Äpfel 한글")]
    [InlineData("gru\u0308ne A\u0308pfel 12")]
    [InlineData("grüne A\u0308pfel 12")]
    public async Task A_password_works_composed_or_not_also_with_an_older_hash(string password)
    {
        var http = (await shared.HostAsync()).Http;
        var (newer, older) = (NewEmail(), $"{_mark}@school.example\u200B");
        await http.ExpectAsync("POST auth/register", new { email = newer, password }, "201");
        var id = await InsertAsInVersionOneAsync(older, password);

        await SignInAsync(http, newer, password.Replace("u\u0308", "ü").Replace("A\u0308", "Ä"));
        await SignInAsync(http, newer, password.Replace("ü", "u\u0308").Replace("한", "\u1112\u1161\u11AB"));
        Assert.Equal(id, await SignInAsync(http, older, password));
        await http.ExpectAsync("POST auth/login", new { email = newer, password = "grune Apfel 12" }, "401 wrong-login");
    }

    [Theory]
    [InlineData("lea@schüle.example", "lea@xn--schle-mva.example")]
    [InlineData("lea@xn--schle-mva.example", "lea@schüle.example")]
    public async Task An_allowed_domain_and_its_mail_work_in_both_spellings(string allowed, string typed)
    {
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example"), ("Accounts:EmailDomains", allowed[4..])]
        );
        await host.Http.ExpectAsync("POST auth/register", new { email = $"{_mark}@schule.example" }, "403 registration-closed");
        await host.Http.ExpectAsync("POST auth/register", new { email = _mark + typed }, "202");
        var token = TokenOf(await mail.LinkAsync($"{_mark}lea@xn--schle-mva.example"));
        await host.Http.ExpectAsync("POST auth/join", new { token, ApiHost.Password }, "200");
    }

    [Fact]
    public async Task The_database_and_the_services_agree_on_what_one_address_is()
    {
        string[] pieces =
        [
            "a",
            "Z",
            "7",
            "ü",
            "Ü",
            "u\u0308",
            "ß",
            "é",
            "ж",
            "Ж",
            "学",
            "한",
            "\u1112\u1161",
            "Ａ",
            "’",
            "a\u2011b",
            "\u200B",
            "\u00AD",
        ];
        var random = RunOrder.NewRandom();
        string Word() => $"{string.Concat(random.GetItems(pieces, random.Next(1, 7)))}x";
        string[] addresses =
        [
            .. Enumerable.Range(0, 500).Select(n => $"{Word()}@{Word()}{(n % 2 == 0 ? '.' : '。')}{Word()}{(n % 5 == 0 ? ". " : "")}"),
        ];

        var computed = await shared.Store.ScalarAsync<string[]>("select array(select mailbox_of(unnest($1::text[])))", [addresses]);

        Assert.Equal(addresses.Select(EmailAddress.MailboxOf), computed);
    }

    private static async Task<Guid> SignInAsync(HttpClient http, string email, string password) =>
        Guid.Parse((await http.ExpectAsync("POST auth/login", new { email, password }, "200")).Field("user_id"));

    /// <returns>The kind and the id of those who get a new playlist.</returns>
    private static async Task<string> ShareAsync(Person owner, string to)
    {
        var playlist = (await owner.Http.ExpectAsync("POST playlists", new { title = "Zoo" }, "201")).Field("id");
        var grant = await owner.Http.ExpectAsync($"POST playlists/{playlist}/access", new { to }, "200");
        return $"{grant.Field("kind")} {grant.Field("id")}";
    }

    private async Task<Guid> InsertAsInVersionOneAsync(string email, string password)
    {
        var id = Guid.CreateVersion7();
        await shared.Store.ExecuteAsync("alter table users disable trigger keep_mailboxes_unique");
        await shared.Store.ExecuteAsync(
            "insert into users (id, email, password_hash, role) values ($1, $2, $3, 'user')",
            id,
            email,
            new PasswordHasher<User>().HashPassword(null!, password)
        );
        await shared.Store.ExecuteAsync("alter table users enable trigger keep_mailboxes_unique");
        return id;
    }
}
