using Lifecycle.Contracts.Access;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Access;

/// <summary>Runs the documented table against the function, and against routes.</summary>
public sealed class AccessRuleTests(SharedStore shared) : IClassFixture<SharedStore>
{
    public static TheoryData<Visibility> All => [.. Enum.GetValues<Visibility>()];

    [Theory]
    [MemberData(nameof(All))]
    public void The_function_decides_as_the_table_says(Visibility visibility)
    {
        var owner = Guid.NewGuid();
        Dictionary<string, Principal> callers = new(StringComparer.Ordinal)
        {
            ["anyone"] = Principal.Anonymous,
            ["API key"] = new(Guid.NewGuid()),
            ["signed in"] = new(Guid.NewGuid(), IsSignedIn: true),
            ["playback token"] = new() { Grant = new("token", null, MayDownload: false) },
            ["download token"] = new() { Grant = new("token", null, MayDownload: true) },
            ["viewer"] = new(Guid.NewGuid()) { Role = GrantRole.Viewer },
            ["editor"] = new(Guid.NewGuid()) { Role = GrantRole.Editor },
            ["owner"] = new(owner),
            ["admin"] = new(Guid.NewGuid(), IsAdmin: true),
        };
        Assert.Equal(AccessTable.Callers, callers.Keys);
        Assert.Empty(
            from caller in callers
            from action in Enum.GetValues<AccessAction>()
            from allows in (bool[])[false, true]
            where
                caller.Value.May(action, new(owner, visibility) { AllowsDownload = allows })
                != AccessTable.Allows(caller.Key, action, visibility, allows)
            select $"{caller.Key} {action} {allows}"
        );
        Assert.False(Principal.Anonymous.May(AccessAction.Manage, new(null, visibility)));
    }

    [Fact]
    public void A_stream_with_an_entitlement_is_not_listed_and_needs_it()
    {
        AccessResource stream = new(null, Visibility.Public) { Entitlement = "secret" };
        Principal entitled = new() { KnowsSecret = true };

        Assert.False(Principal.Anonymous.May(AccessAction.Watch, stream));
        Assert.True(entitled.May(AccessAction.Watch, stream));
        Assert.False(entitled.May(AccessAction.Find, stream));
    }

    [Theory]
    [MemberData(nameof(All))]
    public async Task The_routes_of_a_video_answer_as_the_table_says(Visibility visibility)
    {
        await shared.EmptyAsync();
        var (store, host) = (shared.Store, await shared.HostAsync());
        var owner = await TestAccount.RegisterAsync(host, Ct);
        var video = await store.UploadedAsync(owner.Id);
        await store.FinishAsync(await store.ClaimAsync());
        var path = $"/api/v1/videos/{video}";
        await owner.SendAsync(HttpMethod.Patch, path, new { visibility = visibility.Name() }, 200, Ct);
        (string Name, HttpClient Http, string Query)[] callers =
        [
            ("anyone", host.Client(), ""),
            ("API key", (await TestAccount.RegisterAsync(host, Ct)).Http, ""),
            ("signed in", host.Client((await host.RegisterAsync(Ct)).Token), ""),
            ("playback token", host.Client(), await TokenAsync(download: false)),
            ("download token", host.Client(), await TokenAsync(download: true)),
            ("viewer", await GranteeAsync("viewer"), ""),
            ("editor", await GranteeAsync("editor"), ""),
            ("admin", (await TestAccount.AdminAsync(host, Ct)).Http, ""),
            ("owner", owner.Http, ""),
        ];
        foreach (var (name, http, query) in callers)
        {
            var list = name switch
            {
                "owner" or "admin" => "/api/v1/videos",
                "viewer" or "editor" => "/api/v1/videos?scope=shared",
                _ => "/api/v1/public/videos",
            };
            using var download = await http.GetAsync($"{path}/download{query}", Ct); // the video has no tracks, which is found last
            (AccessAction Action, bool IsAllowed)[] seen =
            [
                (AccessAction.Find, (await http.GetStringAsync(list, Ct)).Contains($"{video}", StringComparison.Ordinal)),
                (AccessAction.Watch, await IsOkAsync(http, $"/video/{video}/status{query}")),
                (AccessAction.Watch, await IsOkAsync(http, name is "owner" or "admin" ? path : $"/api/v1/public/videos/{video}{query}")),
                (AccessAction.Download, (await download.Content.ReadAsStringAsync(Ct)).Contains("unknown-track", StringComparison.Ordinal)),
                (AccessAction.Edit, await IsOkAsync(http, path + query)),
                (AccessAction.Manage, await IsOkAsync(http, $"{path}/history{query}")),
            ];
            Assert.All(seen, each =>
                Assert.Equal(
                    (name, each.Action, AccessTable.Allows(name, each.Action, visibility, false)),
                    (name, each.Action, each.IsAllowed)
                )
            );
            http.Dispose();
        }

        async Task<HttpClient> GranteeAsync(string role)
        {
            var (id, token) = await host.RegisterAsync(Ct);
            await store.GrantAsync("video", video, id, role);
            return host.Client(token);
        }

        async Task<string> TokenAsync(bool download) =>
            $"?token={(await owner.SendAsync(HttpMethod.Post, $"{path}/playback-tokens", new { download }, 201, Ct)).GetProperty("token")}";
    }

    private static async Task<bool> IsOkAsync(HttpClient http, string path)
    {
        using var response = await http.GetAsync(path, Ct);
        return response.IsSuccessStatusCode;
    }
}
