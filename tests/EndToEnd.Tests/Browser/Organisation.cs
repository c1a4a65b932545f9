using System.Diagnostics;

namespace EndToEnd.Tests.Browser;

/// <summary>Gives the platform registration by invitation, a mail server and an OpenID provider, for the tests of one class.</summary>
public sealed class Organisation(Platform platform) : IAsyncLifetime
{
    private Process? _provider;

    public MailServer Mail { get; } = new();

    public async ValueTask InitializeAsync()
    {
        var (folder, port) = (Repository.PathOf("tests/EndToEnd.Tests/Browser"), FreePorts.Tcp());
        await NodePackages.InstallAsync(folder);
        _provider = Process.Start(
            new ProcessStartInfo("node", ["provider.mjs", $"{port}", $"{platform.Http.BaseAddress}web/sso/callback"])
            {
                WorkingDirectory = folder,
                RedirectStandardInput = true, // it ends with this pipe, also if the tests are killed
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        await new ProcessOutput(_provider).MatchAsync("^listening$", Timely.Within(20));
        await platform.RestartAccountServicesAsync([
            .. Mail.Settings,
            ("Accounts:Registration", "invite"),
            ("Oidc:Authority", $"http://127.0.0.1:{port}"),
            ("Oidc:ClientId", "videoplatform"),
            ("Oidc:ClientSecret", "the secret of the client"),
            ("Oidc:Name", "School login"),
            ("Oidc:RolesClaim", "groups"),
            ("Oidc:UserRoles", "staff"),
        ]);
    }

    public async ValueTask DisposeAsync()
    {
        _provider?.Kill();
        _provider?.Dispose();
        await platform.RestartAccountServicesAsync([]);
        await Mail.DisposeAsync();
    }
}
