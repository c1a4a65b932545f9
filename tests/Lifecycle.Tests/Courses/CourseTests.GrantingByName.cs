using System.Text.Json;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Theory]
    [InlineData("video")]
    [InlineData("playlist")]
    [InlineData("channel")]
    public async Task Granting_to_an_unverified_address_needs_its_link_and_looks_like_an_unknown_one(string kind)
    {
        var (access, email) = (await AccessPathAsync(kind), At(await SendAsync(_member, "GET auth/me"), "email"));
        var offer = await SendAsync(_owner, $"POST {access}", 200, new { to = email });
        var unknown = await SendAsync(_owner, $"POST {access}", 200, new { to = AccessSteps.NewEmail() });
        await SendAsync(_owner, $"PUT {access}/{At(offer, "id")}", 200, new { role = "editor" });

        Assert.Equal(["offer", "offer"], (await GrantsOfAsync(access)).Select(each => At(each, "kind")));
        Assert.Equal(unknown.EnumerateObject().Select(field => field.Name), offer.EnumerateObject().Select(field => field.Name));
        Assert.DoesNotContain($"{_member.Id}", $"{offer}");
        await SendAsync(_member, $"GET {access}", 404);

        var elsewhere = $"{await AccessPathAsync("playlist")}/{At(offer, "id")}";
        await SendAsync(_owner, $"PUT {elsewhere}", 404, new { role = "viewer" });
        await SendAsync(_owner, $"DELETE {elsewhere}", 404);
        await SendAsync(_owner, $"DELETE {access}/{At(unknown, "id")}", 204);
        await AcceptAsync(unknown, 404);
        await AcceptAsync(offer, 200);
        var grant = Assert.Single(await GrantsOfAsync(access));
        Assert.Equal(($"{_member.Id}", email, "editor"), (At(grant, "id"), At(grant, "email"), At(grant, "role")));
        Assert.Equal("user", At(await SendAsync(_owner, $"POST {access}", 200, new { to = email }), "kind"));

        Task AcceptAsync(JsonElement entry, int status) =>
            SendAsync(_member, "POST auth/offer/accept", status, new { token = AccessSteps.TokenOf(At(entry, "url")) });
    }

    [Fact]
    public async Task Granting_by_an_admin_does_not_give_the_owner_the_admin_s_link()
    {
        var access = await AccessPathAsync("playlist");
        using var admin = await _host.AsAdminAsync();
        Assert.StartsWith("http", At(await admin.ExpectAsync($"POST {access}", new { to = AccessSteps.NewEmail() }, "200"), "url"));
        Assert.False(Assert.Single(await GrantsOfAsync(access)).TryGetProperty("url", out _));
    }

    [Fact]
    public async Task Granting_to_a_verified_address_or_a_group_is_immediate_and_counts_editors_who_cannot_edit()
    {
        var video = await ReadyAsync();
        var email = await _store.ScalarAsync<string>(
            "update users set verified_email = lower(email), role = 'viewer' where id = $1 returning email",
            _member.Id
        );
        foreach (var (name, kind) in ((string, string)[])[(email, "user"), (await ClassOfMemberAsync(), "group")])
        {
            var grant = await SendAsync(
                _owner,
                $"POST videos/{video}/access",
                200,
                new { to = $" {name.ToUpperInvariant()} ", role = "editor" }
            );
            Assert.Equal((kind, "1"), (At(grant, "kind"), At(grant, "viewer_accounts")));
            await SendAsync(_member, $"GET public/videos/{video}");
            await SendAsync(_owner, $"DELETE videos/{video}/access/{At(grant, "id")}", 204);
            await SendAsync(_member, $"GET public/videos/{video}", 404);
        }
    }

    [Fact]
    public async Task Granting_matches_only_whole_names_and_limits_guesses()
    {
        var (access, group) = (await AccessPathAsync("playlist"), await ClassOfMemberAsync());
        string?[] malformed = [null, " ", "@example.com", "a@example.com, b@example.com", "a\0b", new('a', 255)];
        await Assert.AllAsync(malformed, to => SendAsync(_owner, $"POST {access}", 400, new { to }));
        await SendAsync(_owner, $"POST {access}", 200, new { to = group });
        for (var guess = 0; guess < 100; guess++)
        {
            await SendAsync(_owner, $"POST {access}", 404, new { to = guess % 2 == 0 ? "Class" : "%" });
        }

        await SendAsync(_owner, $"POST {access}", 429, new { to = AccessSteps.NewEmail() });
        await SendAsync(_owner, $"PUT {access}/{_member.Id}", 200, new { role = "viewer" });
    }
}
