using Lifecycle.Store.Accounts;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts;

internal static class AccountServices
{
    public static IServiceCollection AddAccounts(this IServiceCollection services) =>
        services
            .AddAccountAuthentication()
            .AddSingleton<IPasswordHasher<User>, PasswordHasher<User>>()
            .AddSingleton<PasswordRules>()
            .AddSingleton<PasswordCheck>()
            .AddSingleton<RegistrationGuard>()
            .AddSingleton<ClosedAccounts>()
            .AddPeriodicService<ClosedAccounts>("removal of closed accounts", TimeSpan.FromSeconds(2), (accounts, ct) =>
                accounts.PassAsync(ct)
            )
            .AddHostedService<AdminAccount>();
}

/// <summary>Creates the configured admin, or makes the account with that address the admin. All replicas try; one succeeds.</summary>
internal sealed partial class AdminAccount(
    UserStore users,
    IPasswordHasher<User> hasher,
    IOptions<AccountOptions> options,
    TimeProvider time,
    ILogger<AdminAccount> logger
) : BackgroundService
{
    private static readonly TimeSpan _retryEvery = TimeSpan.FromSeconds(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value is not { AdminEmail: { Length: > 0 } email, AdminPassword: { Length: > 0 } password })
        {
            return;
        }

        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (await users.ClaimAdminAsync(email, hasher.HashPassword(null!, password), stoppingToken) is not null)
                {
                    Log.Made(logger, email);
                }

                return;
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                await Task.Delay(_retryEvery, time, stoppingToken);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "{Email} is now an admin with the configured password")]
        public static partial void Made(ILogger logger, string email);
    }
}
