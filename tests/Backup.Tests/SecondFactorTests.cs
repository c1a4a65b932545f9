using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using OtpNet;

namespace Backup.Tests;

public sealed class SecondFactorTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_restored_account_needs_a_code_and_vp_gives_it()
    {
        const string Email = "teacher@example.com";
        const string Password = "correct horse battery staple";
        await using var platform = await TestPlatform.StartAsync(servers, nodes: 0);
        using var http = LocalClient.Create(await platform.StartUploadsAsync());
        await PostAsync("register", new { Email, Password });
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            $"{(await PostAsync("login", new { Email, Password })).GetProperty("token")}"
        );
        var setup = await PostAsync("totp", new { Password });
        var finished = await PostAsync("totp/confirm", new { challenge = setup.GetProperty("challenge"), code = CodeIn(0) });
        await using var target = await TestPlatform.StartAsync(servers, nodes: 0);

        await platform.SucceedAsync("backup", platform.Folder("backup"));
        await target.SucceedAsync("restore", platform.Folder("backup"));

        target.Store.Database.Source.Clear();
        var restored = await target.StartUploadsAsync();
        using var other = LocalClient.Create(restored);
        using var refused = await other.PostAsJsonAsync("/api/v1/auth/login", new { Email, Password }, Ct);
        Assert.Equal(HttpStatusCode.Unauthorized, refused.StatusCode);
        Assert.Contains("Code of the second factor expected", await LogInAsync(""), StringComparison.Ordinal);
        Assert.Contains("Logged in", await LogInAsync("", "--code", CodeIn(30)), StringComparison.Ordinal);
        Assert.Contains("Logged in", await LogInAsync($"{finished.GetProperty("recovery_codes")[0]}"), StringComparison.Ordinal);

        string CodeIn(int seconds) =>
            new Totp(Base32Encoding.ToBytes($"{setup.GetProperty("secret")}")).ComputeTotp(
                TimeProvider.System.GetUtcNow().UtcDateTime.AddSeconds(seconds)
            );

        async Task<JsonElement> PostAsync(string route, object body)
        {
            using var response = await http.PostAsJsonAsync($"/api/v1/auth/{route}", body, Ct);
            return await response.EnsureSuccessStatusCode().JsonAsync();
        }

        async Task<string> LogInAsync(string typed, params string[] flags)
        {
            await using ProductProcess vp = new(
                ["bash", "-c", "exec \"$@\" <<< \"$0\"", $"{Password}\n{typed}"],
                Path.Combine(Path.GetDirectoryName(Repository.ProgramOf("VideoPlatform.Cli"))!, "vp.dll"),
                ["login", $"{restored}", "--email", Email, .. flags],
                [("XDG_CONFIG_HOME", target.Folder("home"))]
            );
            await vp.ExitedAsync();
            return vp.Output;
        }
    }
}
