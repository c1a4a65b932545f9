using System.Text;
using System.Text.Json;
using Lifecycle.Tests.Access;
using VideoPlatform.Client;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Groups;

internal sealed record Person(Guid Id, string Email, HttpClient Http)
{
    public VideoPlatformClient Client => new(Http, new() { Endpoint = Http.BaseAddress!, RetryFor = TimeSpan.Zero });

    public static Person Of(ApiHost host, JsonElement login) =>
        new(Guid.Parse(login.Field("user_id")), login.Field("email"), host.Client(login.Field("token")));

    public static async Task<Person> UnverifiedAsync(ApiHost host)
    {
        var (id, token) = await host.RegisterAsync(Ct);
        var http = host.Client(token);
        return new(id, (await http.ExpectAsync("GET auth/me", null, "200")).Field("email"), http);
    }

    public static async Task<Person> InvitedAsync(ApiHost host, HttpClient admin, string? email = null) =>
        Of(
            host,
            await host.Http.ExpectAsync(
                "POST auth/join",
                new { token = await admin.InviteAsync(email ?? NewEmail(), "viewer"), ApiHost.Password },
                "200"
            )
        );

    public Task<JsonElement> AcceptAsync(string link, string expected) =>
        Http.ExpectAsync("POST auth/offer/accept", new { token = TokenOf(link) }, expected);
}

/// <summary>A new group whose manager has a viewer's account.</summary>
internal sealed record TestGroup(ApiHost Host, Guid Id, string Name, HttpClient Admin, Person Manager)
{
    public string Path => $"groups/{Id}";

    public static async Task<TestGroup> CreateAsync(ApiHost host)
    {
        var (admin, name) = (await host.AsAdminAsync(), $"Übung {Guid.NewGuid()}");
        var id = Guid.Parse((await admin.ExpectAsync("POST groups", new { name }, "201")).Field("id"));
        var manager = await Person.InvitedAsync(host, admin);
        await admin.ExpectAsync($"PUT groups/{id}/members/{manager.Id}", new { role = "manager" }, "204");
        return new(host, id, name, admin, manager);
    }

    public Task<IReadOnlyList<MemberLine>> AddAsync(params IEnumerable<string> lines) =>
        Manager.Client.AddGroupMembersAsync(Id, Encoding.UTF8.GetBytes(string.Join('\n', lines)), ct: Ct);

    public async Task<string> OfferAsync(string email) => (await AddAsync(email))[0].Url!;

    public Task<JsonElement> JoinAsync(string link, string expected) =>
        Host.Http.ExpectAsync("POST auth/offer/join", new { token = TokenOf(link), ApiHost.Password }, expected);

    public ValueTask<GroupMemberInfo?> MemberAsync(Person person) =>
        Manager.Client.ListGroupMembersAsync(Id, ct: Ct).FirstOrDefaultAsync(member => member.UserId == person.Id, Ct);
}
