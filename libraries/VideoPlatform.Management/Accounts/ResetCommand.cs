using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Accounts.SecondFactors;

namespace VideoPlatform.Management.Accounts;

/// <summary><c>Upload.Api reset-password EMAIL</c>: prints a reset link. Needs only the database, and listens on no port.</summary>
public static class ResetCommand
{
    public const string Name = "reset-password";

    /// <summary>After the address, this also removes the account's second factor.</summary>
    private const string FactorFlag = "--second-factor";

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, CancellationToken ct)
    {
        using ConfigurationManager settings = new();
        settings.AddJsonFile("appsettings.json", optional: true).AddEnvironmentVariables();
        if (
            args is not [var email, .. [] or [FactorFlag]]
            || !EmailAddress.IsWellFormed(email)
            || settings.GetConnectionString("videodb") is not { } connection
        )
        {
            Console.Error.WriteLine(
                $"Usage: {Name} EMAIL [{FactorFlag}], with Upload.Api's ConnectionStrings__videodb in the environment."
            );
            return 2;
        }

        await using var source = new NpgsqlDataSourceBuilder(connection).BeginSessionsWith(DataFormat.SetSearchPath).Build();
        await using var services = new ServiceCollection().AddSingleton(source).AddLifecycleDatabase().BuildServiceProvider();
        var database = services.GetRequiredService<LifecycleDatabase>();
        try
        {
            if (await new UserStore(database).FindAsync(email, ct) is not { } user)
            {
                return await FailAsync($"No account has the address {email}.");
            }

            if (await new LinkStore(database).CreateResetAsync(null, user.Id, TimeSpan.FromHours(1), ct) is not { } issued)
            {
                return await FailAsync($"{email} is suspended. Reset the password of an admin who is not.");
            }

            SecondFactorStore factors = new(database);
            if (args is [_, FactorFlag] && await factors.RemoveAsync(user.Id, SecondFactorStore.Reset, ct))
            {
                Console.Error.WriteLine("The second factor was removed. Set it up again after the next sign-in.");
            }
            else if (await factors.FindAsync(user.Id, ct) is not null)
            {
                Console.Error.WriteLine($"The link asks for a code. If the app and the recovery codes are lost, add {FactorFlag}.");
            }

            Console.Error.WriteLine($"Open this link within an hour to choose a password for {user.Email} and sign in:");
            Console.Out.WriteLine(issued.UrlAt(settings[$"{AccountOptions.Section}:{nameof(AccountOptions.PublicUrl)}"] ?? ""));
            return 0;
        }
        catch (NpgsqlException exception)
        {
            return await FailAsync($"The database is unavailable: {exception.Message}");
        }
    }

    private static async Task<int> FailAsync(string message)
    {
        Console.Error.WriteLine(message);
        return 1;
    }
}
