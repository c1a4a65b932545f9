using Lifecycle.Store.Live;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Accounts;

internal static class AccountServices
{
    public static IServiceCollection AddAccounts(this IServiceCollection services)
    {
        services.AddSingleton<UserRights>().AddSingleton<LoginIssuer>().AddSecondFactors();
        services.AddMail().AddSingleton<LinkStore>().AddSingleton<LinkRedemption>().AddSingleton<MailedLinks>();
        services.AddPeriodicService<LinkStore>("cleanup of links", TimeSpan.FromMinutes(10), (links, ct) => links.DeleteExpiredAsync(ct));
        services.AddStreamStore().AddSingleton<BarredStreams>();
        services.AddPeriodicService<BarredStreams>("end of barred streams", TimeSpan.FromSeconds(5), (streams, ct) =>
            streams.PassAsync(ct)
        );
        return services
            .AddAccountAuthentication()
            .AddSingleton<IPasswordHasher<User>, NormalizingHasher>()
            .AddSingleton<PasswordRules>()
            .AddSingleton<GuessLimit>()
            .AddSingleton<PasswordCheck>()
            .AddSingleton<RegistrationGuard>()
            .AddSingleton<ClosedAccounts>()
            .AddPeriodicService<ClosedAccounts>("removal of closed accounts", TimeSpan.FromSeconds(2), (accounts, ct) =>
                accounts.PassAsync(ct)
            )
            .AddHostedService<AdminAccount>();
    }
}

/// <summary>
/// Creates the configured admin, or makes the account with that address the admin. All replicas try; one succeeds. Warns if everyone or no
/// one can get in, or if accounts share an address.
/// </summary>
internal sealed partial class AdminAccount(
    UserStore users,
    UserRights rights,
    IPasswordHasher<User> hasher,
    IOptions<AccountOptions> options,
    RegistrationRule registration,
    IHostEnvironment environment,
    TimeProvider time,
    ILogger<AdminAccount> logger
) : BackgroundService
{
    private static readonly TimeSpan _retryEvery = TimeSpan.FromSeconds(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var isOpen = await registration.IsOpenToAllAsync(stoppingToken);
                if (
                    options.Value is { AdminEmail: { Length: > 0 } email, AdminPassword: { Length: > 0 } password }
                    && await rights.ClaimAdminAsync(email, hasher.HashPassword(null!, password), stoppingToken)
                )
                {
                    Log.Made(logger, email);
                }
                else if (!isOpen && !await rights.HasAdminAsync(stoppingToken))
                {
                    Log.NoAdmin(logger);
                }

                if (await users.ListAsync("", onlyDuplicates: true, null, 1, stoppingToken) is [_])
                {
                    Log.Duplicates(logger);
                }

                if (!isOpen)
                {
                    Log.Restricted(logger);
                }
                else if (!environment.IsDevelopment())
                {
                    Log.Open(logger);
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

        [LoggerMessage(LogLevel.Warning, "Registration is open: anyone can create an account and upload. See Accounts:Registration")]
        public static partial void Open(ILogger logger);

        [LoggerMessage(LogLevel.Information, "Registration is restricted, so Access:OpenUpload and Access:OpenStreams have no effect")]
        public static partial void Restricted(ILogger logger);

        [LoggerMessage(LogLevel.Warning, "There is no admin who could invite anyone. Set Accounts:AdminEmail and Accounts:AdminPassword")]
        public static partial void NoAdmin(ILogger logger);

        [LoggerMessage(LogLevel.Warning, "Some accounts have the same email address in different spellings. The page Users lists them")]
        public static partial void Duplicates(ILogger logger);
    }
}
