using System.Text;
using Lifecycle.Tests.Access;
using VideoPlatform.Client;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Groups;

public sealed class ClassListTests(SharedStore shared, TokenIssuer provider) : IClassFixture<SharedStore>, IClassFixture<TokenIssuer>
{
    [Fact]
    public async Task A_preview_offers_the_columns_and_changes_and_reveals_nothing()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var known = await Person.InvitedAsync(group.Host, group.Admin);
        var list = Encoding.UTF8.GetBytes($"Name;Pupil;Parent\nAda;{known.Email};p@y.de\nBen;b@x.de;\nCy;cy dunn@x.de;");

        var unnamed = await group.Manager.Client.PreviewGroupMembersAsync(group.Id, list, new(), Ct);
        var named = await group.Manager.Client.PreviewGroupMembersAsync(group.Id, list, new() { Column = "pupil", NameColumn = "1" }, Ct);
        await group.Manager.Http.ExpectAsync($"POST {group.Path}/members?dry_run=true", null, "400 invalid-field");

        Assert.StartsWith("Line 2: Several columns", unnamed.Refusal, StringComparison.Ordinal);
        Assert.Equal(
            [new("Name", "Ada", false), new("Pupil", known.Email, true), new MemberListColumn("Parent", "p@y.de", true)],
            unnamed.Columns
        );
        Assert.Equal(["header ", "ready Ada", "ready Ben", "invalid "], named.Lines.Select(line => $"{line.Outcome} {line.Name}"));
        Assert.StartsWith("The text beside", named.Lines[3].Cause, StringComparison.Ordinal);
        Assert.Equal(1, (await group.Manager.Client.GetGroupAsync(group.Id, Ct)).MemberCount);
        Assert.False(await group.Manager.Client.ListGroupOffersAsync(group.Id, Ct).AnyAsync(Ct));
    }

    [Fact]
    public async Task Names_come_only_from_the_named_columns_and_reach_only_the_person_and_the_managers()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var (ada, invited) = (await Person.InvitedAsync(group.Host, group.Admin), NewEmail());
        var list = Spreadsheets.Xlsx(("7b", $"First\tLast\tEmail\nAda\tQuirin\t{ada.Email}\nBen\tQuast\t{invited}"));
        Task<IReadOnlyList<MemberLine>> AddAsync(MemberListOptions options) =>
            group.Manager.Client.ImportGroupMembersAsync(group.Id, list, options, Ct);

        await AddAsync(new());
        Assert.True(await group.MemberAsync(ada) is { ListedName: null });
        await AddAsync(new() { NameColumn = "First", SurnameColumn = "Last" });
        var link = (await AddAsync(new()))[2].Url!;
        var offered = await group.Host.Http.ExpectAsync("POST auth/offer", new { token = TokenOf(link) }, "200");
        var ben = Person.Of(group.Host, await group.JoinAsync(link, "200"));

        Assert.True(await group.MemberAsync(ada) is { ListedName: "Ada Quirin", DisplayName: null });
        Assert.True(
            await group.Manager.Client.ListGroupMembersAsync(group.Id, "quast", Ct).SingleAsync(Ct)
                is { ListedName: "Ben Quast", DisplayName: null }
        );
        Assert.Equal("Ben Quast", (await ben.Client.GetGroupAsync(group.Id, Ct)).ListedName);
        Assert.DoesNotContain(
            "Quast",
            $"{offered}{await ada.Http.ExpectAsync($"GET {group.Path}", null, "200")}",
            StringComparison.Ordinal
        );
        Assert.Equal(0, await shared.Store.ScalarAsync<long>("select count(*) from audit_log where details::text ~ 'Quast|Quirin'"));
    }

    [Theory]
    [InlineData("open", null, "user")]
    [InlineData("open", "user", "user")]
    [InlineData("open", "viewer", "viewer")]
    [InlineData("invite", "viewer", "viewer")]
    [InlineData("invite", "user", null)]
    public async Task A_list_can_lower_the_role_of_new_accounts_but_not_raise_it(string registration, string? asked, string? role)
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync([.. provider.Settings, ("Accounts:Registration", registration)]));
        string[] emails = [NewEmail(), NewEmail()];
        var adding = group.Manager.Client.ImportGroupMembersAsync(
            group.Id,
            Encoding.UTF8.GetBytes(string.Join('\n', emails)),
            new() { AccountRole = asked },
            Ct
        );
        if (role is null)
        {
            Assert.Equal("registration-closed", (await Assert.ThrowsAsync<VideoPlatformException>(() => adding)).Code);
            return;
        }

        await adding;
        var lines = await group.AddAsync(emails); // a list that says nothing keeps the choice
        var proof = provider.Proof(emails[1]);
        proof["invitation"] = TokenOf(lines[1].Url!);

        Assert.Equal(role, (await group.Host.MeAsync(await group.JoinAsync(lines[0].Url!, "200"))).Field("role"));
        Assert.Equal(role, (await group.Host.MeAsync(await group.Host.Http.ExpectAsync("POST auth/sso", proof, "200"))).Field("role"));
    }

    [Fact]
    public async Task A_workbook_needs_its_sheet_named_and_gives_no_hidden_person()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        var file = Spreadsheets.Xlsx(
            ("Notes", "Zoo"),
            ("7a", "k@x.de"),
            ("~Parents", "p@y.de"),
            ("7b", "Name\tEmail\n\nAda\ta@x.de\n~Ben\tb@x.de")
        );

        var unnamed = await group.Manager.Client.PreviewGroupMembersAsync(group.Id, file, new(), Ct);
        var lines = await group.Manager.Client.ImportGroupMembersAsync(group.Id, file, new() { Sheet = "7B" }, Ct);

        Assert.Equal(["7a", "7b"], unnamed.Sheets);
        Assert.StartsWith("Several sheets", unnamed.Refusal, StringComparison.Ordinal);
        Assert.Equal(["1 header", "3 offered", "4 invalid"], lines.Select(line => $"{line.Line} {line.Outcome}"));
    }

    [Fact]
    public async Task A_workbook_that_is_damaged_or_past_a_limit_is_refused()
    {
        var group = await TestGroup.CreateAsync(await shared.HostAsync());
        async Task<string?> RefusalAsync(byte[] file) =>
            (await group.Manager.Client.PreviewGroupMembersAsync(group.Id, file, new(), Ct)).Refusal;
        Task<string?> RefusalOfAsync(string rows) => RefusalAsync(Spreadsheets.Xlsx(("7b", rows)));

        Assert.Contains("too large", await RefusalOfAsync($"a@x.de\t{new string('a', 21 << 20)}"), StringComparison.Ordinal);
        Assert.Contains(
            "too large",
            await RefusalOfAsync($"a@x.de{new string('\t', 3000)}{new string('\n', 2000)}"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "at most 2000",
            await RefusalOfAsync(string.Join('\n', Enumerable.Repeat("a@x.de", 2001))),
            StringComparison.Ordinal
        );
        var (whole, random) = (Spreadsheets.Xlsx(("7b", "a@x.de")), RunOrder.NewRandom());
        Assert.Contains("cannot be read", await RefusalAsync(whole[..^40]), StringComparison.Ordinal);
        for (var damage = 0; damage < 20; damage++)
        {
            byte[] damaged = [.. whole];
            damaged[random.Next(4, damaged.Length)] ^= 0xFF;
            Assert.Null(await Record.ExceptionAsync(() => RefusalAsync(damaged)));
        }
    }
}
