using System.Net;
using Spectre.Console;

namespace VideoPlatform.Cli.Commands;

internal static class LoginCommands
{
    public static Command LogIn()
    {
        Argument<string?> address = new("url") { Description = "Such as https://video.example.com", Arity = ArgumentArity.ZeroOrOne };
        Option<string> email = new("--email") { Description = "Read this account's password instead, and create a key" };
        Option<string> code = new("--code") { Description = "With --email, the second factor's code. Default: asked for if needed" };
        return CommandCall.Define("login", "Store an API key, from a prompt or standard input", [address, email, code], async (call, ct) =>
        {
            var url = SavedLogin.ParseUrl(
                call.Get(address) ?? SavedLogin.Variable("VIDEOPLATFORM_URL") ?? SavedLogin.Read()?.Url.AbsoluteUri
            );
            var login = call.Get(email) is { } name
                ? await CreateKeyAsync(call, url, name, call.Get(code), ct)
                : new(url, (await ReadSecretAsync("API key", ct)).Trim());
            var account = await call.Connect(login).GetAccountAsync(ct);
            var earlier = SavedLogin.Read();
            login.Save();
            if (earlier?.Url == url && earlier.ApiKey != login.ApiKey)
            {
                await RevokeAsync(call, earlier, ct);
            }

            call.Print.Result(new { url, account.Email }, $"Logged in to {url} as {account.Email}.");
        });
    }

    public static Command LogOut() =>
        CommandCall.Define("logout", "Remove the stored key, and revoke it if 'vp login' has created it", [], async (call, ct) =>
        {
            var login = SavedLogin.Read();
            await RevokeAsync(call, login, ct);
            if (File.Exists(SavedLogin.FilePath))
            {
                File.Delete(SavedLogin.FilePath);
            }

            call.Print.Result(new { login?.Url }, "Logged out.");
        });

    private static async Task RevokeAsync(CommandCall call, SavedLogin? login, CancellationToken ct)
    {
        if (login?.KeyId is { } id)
        {
            PlatformRequest revoke = new(HttpMethod.Delete, $"/api/v1/api-keys/{id}") { Accepts = HttpStatusCode.Unauthorized };
            (await call.Connect(login).SendAsync(revoke, ct)).Dispose();
        }
    }

    private static async Task<SavedLogin> CreateKeyAsync(CommandCall call, Uri url, string email, string? code, CancellationToken ct)
    {
        var login = await LogInAsync(call.Connect(url), email, code, ct);
        var client = call.Connect(url, token: login.Token);
        var key = await client.CreateApiKeyAsync($"vp on {Environment.MachineName}", ct);
        await client.LogOutAsync(ct);
        return new(url, key.Key!, key.Id);
    }

    private static async Task<LoginAnswer> LogInAsync(VideoPlatformClient client, string email, string? code, CancellationToken ct)
    {
        try
        {
            return await client.LogInWithCodeAsync(email, await ReadSecretAsync("Password", ct), code, ct);
        }
        catch (VideoPlatformException refusal) when (refusal is { Code: "code-required", Challenge: { } challenge })
        {
            return await client.FinishLoginAsync(challenge, await ReadSecretAsync("Code of the second factor", ct), ct: ct);
        }
        catch (VideoPlatformException refusal) when (refusal.Code == "second-factor-required")
        {
            throw new VideoPlatformException(refusal.Status, $"{refusal.Message} Sign in to the site and set it up.")
            {
                Code = refusal.Code,
            };
        }
    }

    /// <summary>Secrets are not arguments, which other users and the shell's history would see.</summary>
    private static async Task<string> ReadSecretAsync(string name, CancellationToken ct)
    {
        var secret =
            Console.IsInputRedirected ? await Console.In.ReadLineAsync(ct)
            : Printer.Screen.Profile.Capabilities.Interactive
                ? await new TextPrompt<string>($"{name}:").Secret().ShowAsync(Printer.Screen, ct)
            : null;
        return secret is { Length: > 0 } ? secret : throw new ExitException(ExitStatus.Usage, $"{name} expected on standard input.");
    }
}
